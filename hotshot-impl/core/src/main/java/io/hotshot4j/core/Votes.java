package io.hotshot4j.core;

import io.hotshot4j.api.types.QuorumCertificate;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.MisbehaviourReporter.Kind;
import io.hotshot4j.core.internal.InternalEffect;
import io.hotshot4j.core.message.Vote;
import io.hotshot4j.core.votes.VoteCollector;
import java.util.Optional;

/** Collects the votes of all members into certificates. */
final class Votes {
  private final ReplicaState state;
  private final MisbehaviourReporter misbehaviour;
  private final VoteCollector collector;

  Votes(ReplicaState state, MisbehaviourReporter misbehaviour) {
    this.state = state;
    this.misbehaviour = misbehaviour;
    ReplicaConfig config = state.config;
    collector =
        new VoteCollector(state.membership, config.quorums(), config.rules().thresholds().quorum());
  }

  /** Counts a vote, and returns the certificate that it completes, if that is a new highest one. */
  Optional<QuorumCertificate> add(Vote vote) {
    state.own.check(vote);
    if (!vote.view().isAfter(state.record.highQc().view())
        || state.isForgotten(vote.view())
        || state.isBeyondWindow(vote.view())) {
      return Optional.empty();
    }
    collector
        .add(vote)
        .ifPresent(
            first -> misbehaviour.equivocation(Kind.VOTE, vote.signer(), vote.view(), first, vote));
    Optional<QuorumCertificate> formed = collector.certificate(vote.view(), vote.leaf());
    if (formed.isPresent()) {
      state.emit(new InternalEffect.TrustQc(formed.get()));
      state.trace(new TraceEvent.QcFormed(formed.get()));
    }
    return formed;
  }

  void forgetUpTo(View view) {
    collector.forgetUpTo(view);
  }

  int size() {
    return collector.size();
  }
}
