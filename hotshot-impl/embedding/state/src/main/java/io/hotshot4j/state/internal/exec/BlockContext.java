package io.hotshot4j.state.internal.exec;

import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.EpochHistory;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Leaf;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.Proposer;
import io.hotshot4j.api.types.View;
import java.util.List;

/** A block's place in the chain: everything beside its payload that its execution depends on. */
public record BlockContext(
    Hash parent, BlockHeight height, long millis, Membership epoch, View view) {
  /** Returns the leader of the view. */
  public Proposer proposer() {
    return epoch.leader(view);
  }

  /**
   * Returns the leaders of the views between the parent and this block. The result does not depend
   * on the block's header.
   */
  public List<Proposer> missedLeaders(EpochHistory history) {
    return history.missedLeaders(new Leaf(view, epoch.epoch(), height, parent, Hash.ZERO));
  }
}
