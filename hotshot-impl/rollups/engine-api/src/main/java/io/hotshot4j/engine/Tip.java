package io.hotshot4j.engine;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.View;

/**
 * The latest execution block of a chain, and the HotShot block that carries it.
 *
 * @param timestamp the execution block's time in seconds
 * @param proposedMillis the timestamp of the HotShot block
 * @param hasSecondRules whether the block's leader may choose the fee recipient; see {@link Fees}
 */
record Tip(
    BlockId id,
    long timestamp,
    BlockHeight height,
    View view,
    long proposedMillis,
    boolean hasSecondRules) {
  static Tip of(ExecutionBlock block, Block carrier) {
    return new Tip(
        block.id(),
        block.timestamp(),
        carrier.height(),
        carrier.view(),
        carrier.header().timestampMillis(),
        block.fields().attributes().hasSecondRules(carrier.view()));
  }

  Tip withSecondRules(boolean isSecond) {
    return new Tip(id, timestamp, height, view, proposedMillis, isSecond);
  }

  /**
   * Returns whether the HotShot block that carries this one is known. That is false for the block
   * on which the network starts, and for a block that is known only from the execution client.
   */
  boolean isCarried() {
    return height.value() > 0;
  }

  static Tip genesis(BlockId id, long timestamp) {
    return new Tip(id, timestamp, BlockHeight.GENESIS, View.GENESIS, 1000 * timestamp, false);
  }
}
