package io.hotshot4j.ethereum.internal.shared;

import io.hotshot4j.api.types.Block;
import java.util.Optional;

/**
 * Finds the block header that records how far the chain had read L1 (its {@code L1Position}) at a
 * given block of a sequencer or an EVM chain. A block may inherit that position from an ancestor.
 */
public final class L1PositionSearch {
  /** Looks up the ancestors of a block. */
  public interface Ancestors<E extends Exception> {
    /**
     * Returns a block's parent, or a lower block with the parent's state commitment. Empty ends the
     * search at the given block.
     */
    Optional<Block> below(Block block) throws E;
  }

  private L1PositionSearch() {}

  /**
   * Returns the latest block, at or below {@code top}, whose header starts with the chain's {@code
   * L1Position} (how far it has read L1), if there is one. Blocks that end an epoch or leave the
   * state commitment unchanged inherit their position, and are skipped.
   */
  public static <E extends Exception> Block from(Block top, Ancestors<E> chain) throws E {
    Block at = top;
    while (at.height().value() > 1 && !showsPosition(at)) {
      Optional<Block> lower = chain.below(at);
      if (lower.isEmpty() || at.header().end().isEmpty() && !hasSameState(at, lower.get())) {
        break;
      }
      at = lower.get();
    }
    return at;
  }

  /**
   * Returns whether a block's header alone shows that the block records its own {@code L1Position}
   * instead of inheriting an ancestor's: it has a payload and does not end an epoch.
   */
  public static boolean showsPosition(Block block) {
    return block.header().payloadLength() > 0 && block.header().end().isEmpty();
  }

  /** Returns whether two blocks have the same state commitment. */
  public static boolean hasSameState(Block one, Block other) {
    return one.header().stateCommitment().equals(other.header().stateCommitment());
  }
}
