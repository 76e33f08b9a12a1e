package io.hotshot4j.engine;

import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.DecodeException;
import java.util.Optional;
import java.util.function.Function;

/** Finds execution blocks among the node's decided blocks. */
record DecidedChain(Function<BlockHeight, Optional<DecidedBlock>> blocks) {
  /**
   * Returns the execution block in a decided HotShot block's payload; empty if the payload is
   * empty.
   */
  static Optional<EmbeddedExecutionBlock> carried(DecidedBlock decided) {
    try {
      return ExecutionBlock.of(decided.payload())
          .map(block -> new EmbeddedExecutionBlock(block, decided.block()));
    } catch (DecodeException e) {
      throw new EngineException(
          "the network is not an EVM chain, or needs a newer release: block %s cannot be read: %s"
              .formatted(decided.height(), e.getMessage()),
          e);
    }
  }

  /**
   * Returns the latest execution block at or below a HotShot height, unless there is none or it is
   * pruned.
   */
  Optional<EmbeddedExecutionBlock> upTo(BlockHeight height) {
    for (long at = height.value(); at > 0 && has(at); at--) {
      Optional<EmbeddedExecutionBlock> found = carried(block(at));
      if (found.isPresent()) {
        return found;
      }
    }
    return Optional.empty();
  }

  /** Returns whether the node has the block at a height. */
  boolean has(long height) {
    return blocks.apply(new BlockHeight(height)).isPresent();
  }

  /** Returns the execution block that follows {@code previous}, which must not be the latest. */
  EmbeddedExecutionBlock after(EmbeddedExecutionBlock previous) {
    return from(previous.carrier().height().value() + 1);
  }

  /**
   * Returns the lowest stored execution block that has at least this number.
   *
   * @param tip a stored block with at least that number
   */
  EmbeddedExecutionBlock numbered(long number, Tip tip) {
    // Start at the tip, where most searches end and where nothing is pruned.
    long high = tip.height().value();
    long low = high;
    for (long step = 1; low > 1 && has(low) && from(low).number() > number; step *= 2) {
      high = low;
      low = Math.max(1, low - step);
    }
    while (low < high) {
      long middle = (low + high) >>> 1;
      if (has(middle) && from(middle).number() >= number) {
        high = middle;
      } else {
        low = middle + 1;
      }
    }
    return from(low);
  }

  private EmbeddedExecutionBlock from(long height) {
    for (long at = height; ; at++) {
      Optional<EmbeddedExecutionBlock> found = carried(block(at));
      if (found.isPresent()) {
        return found.get();
      }
    }
  }

  DecidedBlock block(long height) {
    return blocks
        .apply(new BlockHeight(height))
        .orElseThrow(
            () -> new EngineException("the node has pruned the block at height " + height));
  }
}
