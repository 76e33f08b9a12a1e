package io.hotshot4j.examples.sequencer.http;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.examples.common.http.ApiError;
import io.hotshot4j.examples.sequencer.members.HeaderPosition;
import io.hotshot4j.l1.L1Position;
import io.hotshot4j.query.ChainReader;
import java.util.Optional;

/** Reads the L1 position of stored blocks. It depends only on the chain, so it never changes. */
record L1Positions(ChainReader reader) {
  /** Returns the position that a header itself names. */
  static Optional<L1Position> namedBy(Block block) {
    return HeaderPosition.of(block.header());
  }

  /**
   * Returns the position after a block. After activation, only blocks that end an epoch of an EVM
   * chain or keep the state commitment name none, and they inherit it. So the search stops at the
   * first other block.
   *
   * @throws ApiError if that block is pruned, on a chain that follows L1
   */
  Optional<L1Position> after(Block block) {
    Optional<Block> source = source(block);
    if (source.isEmpty() && latest().flatMap(L1Positions::namedBy).isPresent()) {
      throw ApiError.notFound(
          "pruned",
          "block %s inherits its L1 position from a block that has been pruned; try another node"
              .formatted(block.height()));
    }
    return source.flatMap(L1Positions::namedBy);
  }

  private Optional<Block> latest() {
    return reader.headerAt(reader.height()).flatMap(this::source);
  }

  /** Returns the block whose header gives a block's position, or shows that it has none. */
  private Optional<Block> source(Block block) {
    Block at = block;
    while (at.height().value() > 0 && namedBy(at).isEmpty()) {
      boolean ends = at.header().end().isPresent();
      if (!ends && at.header().payloadLength() > 0) {
        break;
      }
      Optional<Block> parent = reader.headerAt(at.height().value() - 1);
      if (parent.isEmpty()) {
        return parent;
      }
      if (hasSameState(at, parent.get())) {
        at = firstWithState(parent.get());
      } else if (ends) {
        at = parent.get();
      } else {
        break;
      }
    }
    return Optional.of(at);
  }

  /** An idle EVM chain keeps its state for any number of blocks, and no state ever recurs. */
  private Block firstWithState(Block block) {
    Block first = block;
    long step = 1;
    while (step > 0) {
      long height = first.height().value() - step;
      Optional<Block> lower = height < 0 ? Optional.empty() : reader.headerAt(height);
      if (lower.isPresent() && hasSameState(block, lower.get())) {
        first = lower.get();
        step *= 2;
      } else {
        step /= 2;
      }
    }
    return first;
  }

  private static boolean hasSameState(Block one, Block other) {
    return one.header().stateCommitment().equals(other.header().stateCommitment());
  }
}
