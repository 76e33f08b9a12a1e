package io.hotshot4j.core;

import io.hotshot4j.api.types.TimeoutCertificate;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.MisbehaviourReporter.Kind;
import io.hotshot4j.core.message.Timeout;
import io.hotshot4j.core.safety.Unsigned.UnsignedTimeout;
import io.hotshot4j.core.votes.TimeoutCollector;
import java.util.Optional;

/** Signs this member's timeouts, and collects those of all members into certificates. */
final class Timeouts {
  private final ReplicaState state;
  private final ViewSchedule schedule;
  private final Retransmitter retransmitter;
  private final MisbehaviourReporter misbehaviour;
  private final TimeoutCollector collector;

  Timeouts(
      ReplicaState state,
      ViewSchedule schedule,
      Retransmitter retransmitter,
      MisbehaviourReporter misbehaviour) {
    ReplicaConfig config = state.config;
    this.state = state;
    this.schedule = schedule;
    this.retransmitter = retransmitter;
    this.misbehaviour = misbehaviour;
    collector =
        new TimeoutCollector(state.membership, config.quorums(), config.rules().thresholds());
  }

  /** Attests a timeout of the current view, once. */
  void giveUp() {
    schedule.onGivenUp();
    if (state.self.isEmpty() || state.hasGivenUp()) {
      return;
    }
    state.trace(new TraceEvent.ViewTimedOut(state.view()));
    state.attest(
        state.record.withTimeout(state.view()),
        new UnsignedTimeout(
            state.view(),
            state.epoch(),
            state.self.getAsInt(),
            state.record.highQc(),
            state.openingTc(),
            retransmitter.vote()),
        schedule.timeoutsGoToCollector()
            ? Recipients.only(state.peer(schedule.collector(state.view())))
            : Recipients.EVERYONE);
  }

  /** Counts a timeout, and returns the certificate of its view if there is one. */
  Optional<TimeoutCertificate> add(Timeout timeout) {
    collector
        .add(timeout)
        .ifPresent(
            first ->
                misbehaviour.equivocation(
                    Kind.TIMEOUT, timeout.signer(), timeout.view(), first, timeout));
    return collector.certificate(timeout.view());
  }

  /** Returns the highest view that an honest member has provably timed out in or passed. */
  View joinable() {
    return collector.joinable();
  }

  void forgetBelow(View view) {
    collector.forgetBelow(view);
  }

  int size() {
    return collector.size();
  }
}
