package io.hotshot4j.core.rules;

import io.hotshot4j.api.types.BlockLimits;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Leaf;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.message.Proposal;
import io.hotshot4j.core.safety.SafetyRecord;

/**
 * The inputs to the voting rules. The proposal's signature and certificates are already verified.
 *
 * @param proposal the proposal, signed by the leader of its view
 * @param parent the parent leaf of its block
 * @param currentView the replica's view
 * @param currentEpoch the epoch of that view
 * @param record the replica's safety record
 * @param limits the limits of that epoch's blocks
 */
public record Ballot(
    Proposal proposal,
    Leaf parent,
    View currentView,
    Epoch currentEpoch,
    SafetyRecord record,
    BlockLimits limits) {
  /** Returns the proposed leaf. */
  public Leaf leaf() {
    return proposal.block().leaf();
  }
}
