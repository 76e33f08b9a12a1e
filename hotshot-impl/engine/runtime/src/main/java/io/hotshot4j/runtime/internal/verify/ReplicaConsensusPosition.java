package io.hotshot4j.runtime.internal.verify;

import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.Limits;

/**
 * The replica's position. Older messages need no verification, and those too far ahead are dropped.
 *
 * @param view the current view
 * @param highQc view of the highest quorum certificate
 * @param decided view of the last decided block
 * @param decidedHeight its height
 */
public record ReplicaConsensusPosition(
    View view, View highQc, View decided, BlockHeight decidedHeight) {
  /** The position at the genesis. */
  public static final ReplicaConsensusPosition START =
      new ReplicaConsensusPosition(View.GENESIS, View.GENESIS, View.GENESIS, BlockHeight.GENESIS);

  /**
   * Returns whether a view's payload may still be needed. That includes certified, undecided views:
   * votes can overtake a payload, and the node must validate that block before it can continue.
   */
  public boolean wantsPayloadOf(View other) {
    return other.isAfter(decided)
        && other.value() >= view.value() - Limits.PAYLOAD_MEMORY
        && !other.isAfter(view.plus(Limits.PAYLOAD_WINDOW));
  }
}
