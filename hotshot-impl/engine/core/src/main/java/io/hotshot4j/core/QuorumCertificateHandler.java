package io.hotshot4j.core;

import io.hotshot4j.api.types.QuorumCertificate;
import io.hotshot4j.api.types.TimeoutCertificate;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.MisbehaviourReporter.Kind;
import io.hotshot4j.core.TraceEvent.EntryReason;
import io.hotshot4j.core.message.Certificates;
import io.hotshot4j.core.message.Vote;
import io.hotshot4j.core.votes.VoteCollector;
import io.hotshot4j.transport.PeerId;
import java.util.Optional;
import java.util.function.BiConsumer;

/**
 * Collects votes into quorum certificates and processes all learned certificates, each of which can
 * raise the lock and advance the view.
 */
final class QuorumCertificateHandler {
  private final ReplicaState state;
  private final BlockSynchronizer synchronizer;
  private final ViewTimeoutSchedule schedule;
  private final VoteCollectorSelector routing;
  private final MisbehaviourReporter misbehaviour;
  private final BiConsumer<View, EntryReason> enter;
  private final VoteCollector votes;
  private boolean collected;

  QuorumCertificateHandler(
      ReplicaState state,
      BlockSynchronizer synchronizer,
      ViewTimeoutSchedule schedule,
      VoteCollectorSelector routing,
      MisbehaviourReporter misbehaviour,
      BiConsumer<View, EntryReason> enter) {
    this.state = state;
    this.synchronizer = synchronizer;
    this.schedule = schedule;
    this.routing = routing;
    this.misbehaviour = misbehaviour;
    this.enter = enter;
    ReplicaConfig config = state.config;
    votes =
        new VoteCollector(state.membership, config.quorums(), config.rules().thresholds().quorum());
  }

  /** Counts a vote, and learns the certificate that it completes, if that is a new highest one. */
  void onVote(Vote vote) {
    state.own.check(vote);
    if (!vote.view().isAfter(state.record.highQc().view())
        || state.isForgotten(vote.view())
        || state.isBeyondWindow(vote.view())) {
      return;
    }
    votes
        .add(vote)
        .ifPresent(
            first -> misbehaviour.equivocation(Kind.VOTE, vote.signer(), vote.view(), first, vote));
    Optional<QuorumCertificate> formed = votes.certificate(vote.view(), vote.leaf());
    if (formed.isPresent()) {
      state.emit(new Effect.TrustQc(formed.get()));
      state.trace(new TraceEvent.QcFormed(formed.get()));
      collected = mustBroadcast(formed.get());
      learn(formed.get());
    }
  }

  private boolean mustBroadcast(QuorumCertificate qc) {
    return !state.votesGoToEveryone() && routing.collects(qc.view());
  }

  /**
   * Learns a peer's highest certificates, and reports them to the view schedule as a sign that the
   * peer can lead. The exception is a leader whose certificates move this replica into that
   * leader's view: they do not show that it can propose.
   */
  void onCertificates(PeerId from, Certificates pair) {
    View before = state.view();
    learn(pair.highQc(), pair.highTc());
    if (state.view().equals(before) || !from.equals(state.peer(state.leader()))) {
      state.member(from).ifPresent(schedule::onCertificates);
    }
  }

  /**
   * Returns whether this replica, as the vote collector, has obtained a certificate since the last
   * call, and clears that flag. A received certificate counts if it ends the current view, because
   * its sender may have shown it to nobody else.
   */
  boolean takeCollected() {
    boolean taken = collected;
    collected = false;
    return taken;
  }

  /**
   * Learns a verified quorum certificate, whatever its view, and enters the following view unless
   * the replica is already past it. The highest certificate is the lock, which {@link
   * io.hotshot4j.core.rules.VoteRule V4} enforces.
   */
  void learn(QuorumCertificate qc) {
    if (qc.view().equals(state.membership.root().view())) {
      return;
    }
    state.witness(qc);
    state.record = state.record.learning(qc);
    state.tree.certify(qc);
    synchronizer.expect(qc);
    schedule.onBlock(qc.leaf());
    if (!state.view().isAfter(qc.view())) {
      collected = mustBroadcast(qc);
      schedule.onCertified(qc.view());
      enter.accept(qc.view().next(), EntryReason.QC);
    }
  }

  /** Learns a verified timeout certificate and its quorum certificate, whatever their views. */
  void learn(TimeoutCertificate tc) {
    learn(tc.highQc());
    state.witness(tc);
    state.record = state.record.learning(tc);
    schedule.onSkipped(tc.highQc().view(), tc.view().next());
    if (!state.view().isAfter(tc.view())) {
      state.pacemaker.failed();
      schedule.onTimedOut(tc.view());
      enter.accept(tc.view().next(), EntryReason.TC);
    }
  }

  /** Learns the certificates that a message carries. */
  void learn(QuorumCertificate qc, Optional<TimeoutCertificate> tc) {
    learn(qc);
    tc.ifPresent(this::learn);
  }

  void forgetUpTo(View view) {
    votes.forgetUpTo(view);
  }

  int size() {
    return votes.size();
  }
}
