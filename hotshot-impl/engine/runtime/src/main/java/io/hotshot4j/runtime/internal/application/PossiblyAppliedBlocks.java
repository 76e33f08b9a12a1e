package io.hotshot4j.runtime.internal.application;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeight;

/**
 * Describes which blocks the application's state may already include at startup. The state may be
 * ahead of the height that {@code onStart} returned: by one block after a crash (A4), and by any
 * number if the application skips the blocks that it already has. Validating such a block against
 * that state proves nothing.
 *
 * @param repeatsUpTo the state may include the blocks up to this height
 * @param repeatsBeforeMillis it may also include blocks with an earlier timestamp than this
 * @param verified whether the application has reported a commitment that matches the chain
 */
public record PossiblyAppliedBlocks(
    BlockHeight repeatsUpTo, long repeatsBeforeMillis, boolean verified) {

  /**
   * Returns the bounds for a state that matches the chain and includes no block above this height.
   */
  public static PossiblyAppliedBlocks verified(BlockHeight highest) {
    return new PossiblyAppliedBlocks(highest, Long.MIN_VALUE, true);
  }

  /**
   * Returns the bounds for a node whose storage has recorded every block that the application was
   * ever given.
   */
  public static PossiblyAppliedBlocks onIntactStorage(BlockHeight lastDecided) {
    return new PossiblyAppliedBlocks(lastDecided, Long.MIN_VALUE, false);
  }

  /**
   * Returns the bounds for a node with an empty or restored storage: the state may include any
   * block from before the start.
   */
  public static PossiblyAppliedBlocks onReplacedStorage(BlockHeight lastDecided, long startMillis) {
    return new PossiblyAppliedBlocks(lastDecided, startMillis, false);
  }

  boolean mayInclude(Block block) {
    return !block.height().isAfter(repeatsUpTo)
        || block.header().timestampMillis() < repeatsBeforeMillis;
  }
}
