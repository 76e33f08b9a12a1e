package io.hotshot4j.core;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.core.message.Proposal;
import io.hotshot4j.core.rules.AvailabilityRule;
import io.hotshot4j.core.rules.Ballot;
import io.hotshot4j.core.rules.VoteRule;
import io.hotshot4j.core.safety.Unsigned.UnsignedVote;
import io.hotshot4j.core.tree.Entry;
import java.util.Optional;

/**
 * Votes once for the current view's proposal, as soon as every rule allows it. The consensus rules
 * V1 to V4 and the size limit are in {@link VoteRule}, the rest of V5 is the application's verdict,
 * and V6 (data availability) is in {@link AvailabilityRule}.
 */
final class Voter {
  private final ReplicaState state;
  private final BlockSynchronizer synchronizer;
  private final ViewTimeoutSchedule schedule;
  private final DataAvailability availability;
  private final MisbehaviourReporter misbehaviour;
  private Optional<Proposal> candidate = Optional.empty();

  Voter(
      ReplicaState state,
      BlockSynchronizer synchronizer,
      ViewTimeoutSchedule schedule,
      DataAvailability availability,
      MisbehaviourReporter misbehaviour) {
    this.state = state;
    this.synchronizer = synchronizer;
    this.schedule = schedule;
    this.availability = availability;
    this.misbehaviour = misbehaviour;
  }

  void onViewEntered() {
    candidate = Optional.empty();
  }

  /**
   * Records the current view's proposal, or a copy of it with a timeout certificate that permits a
   * lower parent QC.
   */
  void onProposal(Proposal proposal) {
    candidate = Optional.of(proposal);
  }

  /** Whether the vote in the current view waits for the application. */
  boolean isValidating() {
    return candidate.isPresent() && synchronizer.isValidating(candidate.get().block().commitment());
  }

  /** Votes if it can, and returns whether it has. Called after every change that may allow it. */
  boolean consider() {
    if (candidate.isEmpty() || state.self.isEmpty()) {
      return false;
    }
    Proposal proposal = candidate.get();
    Optional<Block> parent = state.tree.block(proposal.justify().leaf());
    Optional<Entry> entry = state.tree.find(proposal.block().commitment());
    if (parent.isEmpty() || entry.isEmpty()) {
      synchronizer.judged(proposal.justify()); // Asks for the parent if that is missing.
      return false;
    }
    Optional<String> objection =
        state
            .config
            .rules()
            .objectionToVote(
                new Ballot(
                    proposal,
                    parent.get().leaf(),
                    state.view(),
                    state.epoch(),
                    state.record,
                    state.membership.limits()))
            .or(() -> state.ending.objectionToVote(proposal.block().header(), parent.get()));
    if (objection.isEmpty() && isBelowRegainedLock(proposal)) {
      objection = Optional.of("it lacks blocks that this member has found since it rejoined");
    }
    if (objection.isPresent()) {
      candidate = Optional.empty();
      misbehaviour.notVoted(proposal, objection.get());
    } else if (synchronizer.isJudged(entry.get(), true) // V5
        && availability.allowsVote(proposal, entry.get())) { // V6
      candidate = Optional.empty();
      state.attest(
          state.record.withVote(proposal.view(), entry.get().commitment()),
          new UnsignedVote(
              proposal.view(), state.epoch(), entry.get().commitment(), state.self.getAsInt()),
          state.votesGoTo(proposal.view()));
      return true;
    } else if (entry.get().verdict() == Entry.Verdict.REJECTED) {
      candidate = Optional.empty();
      schedule.onRejected(entry.get().commitment());
      misbehaviour.notVoted(proposal, "V5: the application rejects the block");
    }
    return false;
  }

  /**
   * Returns whether the proposal extends a QC below this member's highest one, while the member is
   * relearning the lock that it lost with its safety record. The normal locking rule (V4) does not
   * cover this: it relies on timeouts to report the locks, and such a member's timeout may have
   * reported too low a QC.
   */
  private boolean isBelowRegainedLock(Proposal proposal) {
    return state.record.highQc().view().isAfter(proposal.justify().view())
        && state.isRegainingLock();
  }
}
