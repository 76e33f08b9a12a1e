package io.hotshot4j.examples.sequencer.http;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.ethereum.internal.shared.L1PositionSearch;
import io.hotshot4j.l1.L1Position;
import io.hotshot4j.node.members.ChainFormat;
import io.hotshot4j.program.internal.http.ApiError;
import io.hotshot4j.query.ChainReader;
import java.util.Optional;

/**
 * Reads the {@link L1Position} of stored blocks: how far the chain had consumed L1 messages at
 * each. It depends only on the chain, so it never changes.
 */
record L1Positions(ChainReader reader) {
  /** Returns the L1 block and message index recorded in this block's own header, if any. */
  static Optional<L1Position> namedBy(Block block) {
    return ChainFormat.l1Position(block.header());
  }

  /**
   * Returns how far the chain has consumed L1 messages after a block. If the block's header does
   * not record that, it comes from the nearest ancestor that does.
   *
   * @throws ApiError if that ancestor is pruned, on a chain that follows L1
   */
  Optional<L1Position> after(Block block) {
    try {
      return inherited(block);
    } catch (ApiError pruned) {
      if (followsL1()) {
        throw pruned;
      }
      return Optional.empty();
    }
  }

  private boolean followsL1() {
    try {
      return reader.headerAt(reader.height()).flatMap(this::inherited).isPresent();
    } catch (ApiError _) {
      return false;
    }
  }

  private Optional<L1Position> inherited(Block block) {
    return namedBy(
        L1PositionSearch.from(
            block,
            at -> namedBy(at).isPresent() ? Optional.empty() : Optional.of(below(at, block))));
  }

  private Block below(Block at, Block asked) {
    Optional<Block> parent = reader.headerAt(at.height().value() - 1);
    if (parent.isEmpty()) {
      throw ApiError.notFound(
          "pruned",
          "block %s inherits its L1 position from a block that has been pruned; try another node"
              .formatted(asked.height()));
    }
    return firstWithState(parent.get());
  }

  /**
   * Returns the earliest stored block with the same state commitment as {@code block}. It searches
   * in doubling steps, because an idle EVM chain keeps its state for any number of blocks, and no
   * state ever recurs.
   */
  private Block firstWithState(Block block) {
    Block first = block;
    long step = 1;
    while (step > 0) {
      long height = first.height().value() - step;
      Optional<Block> lower = height < 0 ? Optional.empty() : reader.headerAt(height);
      if (lower.isPresent() && L1PositionSearch.hasSameState(block, lower.get())) {
        first = lower.get();
        step *= 2;
      } else {
        step /= 2;
      }
    }
    return first;
  }
}
