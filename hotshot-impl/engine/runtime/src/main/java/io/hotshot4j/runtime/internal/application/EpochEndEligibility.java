package io.hotshot4j.runtime.internal.application;

import io.hotshot4j.api.app.StateRef;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.NextEpoch;
import java.util.Optional;

/** Decides whether a block may end its epoch. On the application lane. */
public interface EpochEndEligibility {

  /** Returns the membership of the epoch that a child of this block belongs to. */
  Membership after(Block parent);

  /**
   * Returns the next epoch that this node's next block should declare, or empty if that block
   * should not end the epoch.
   */
  Optional<NextEpoch> endToPropose(Epoch epoch, StateRef parentState);

  /**
   * Returns why this node must not vote for a block that ends the epoch, or empty if it may. The
   * block must name the committee, and any raised limits, that the application names (rule V5), and
   * the members must be ready for the change (V7).
   */
  Optional<Objection> objectionToEnd(Block ending, StateRef parentState);

  /** A reason not to vote. Unless the block is invalid, honest members may differ on it. */
  record Objection(String reason, boolean isInvalid) {}
}
