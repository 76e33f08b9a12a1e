package io.hotshot4j.ethereum.internal.shared;

import io.hotshot4j.api.types.Block;
import java.util.Optional;

/**
 * Finds the header that records the L1 position in effect at a block of a sequencer or an EVM
 * chain. A block may inherit its position from an ancestor.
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
   * Returns the latest block, at or below {@code top}, whose header starts with the L1 position, if
   * the chain has one. Blocks that end an epoch or leave the state commitment unchanged inherit
   * their position, and are skipped.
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
   * Returns whether a block is known from its header alone not to inherit its L1 position: it has a
   * payload and does not end an epoch.
   */
  public static boolean showsPosition(Block block) {
    return block.header().payloadLength() > 0 && block.header().end().isEmpty();
  }

  /** Returns whether two blocks have the same state commitment. */
  public static boolean hasSameState(Block one, Block other) {
    return one.header().stateCommitment().equals(other.header().stateCommitment());
  }
}
