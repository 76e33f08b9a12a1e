package io.hotshot4j.core;

import io.hotshot4j.api.types.TimeoutCertificate;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.MisbehaviourReporter.Kind;
import io.hotshot4j.core.TraceEvent.EntryReason;
import io.hotshot4j.core.message.Timeout;
import io.hotshot4j.core.safety.Unsigned.UnsignedTimeout;
import io.hotshot4j.core.votes.TimeoutCollector;
import io.hotshot4j.transport.PeerId;
import java.util.Optional;
import java.util.function.BiConsumer;

/** Signs this member's timeouts, and collects those of all members into certificates. */
final class TimeoutVoteHandler {
  private final ReplicaState state;
  private final ViewTimeoutSchedule schedule;
  private final TimeoutRouting routing;
  private final LaggingPeerUpdater peerUpdater;
  private final QuorumCertificateHandler certifier;
  private final Retransmitter retransmitter;
  private final MisbehaviourReporter misbehaviour;
  private final BiConsumer<View, EntryReason> enter;
  private final TimeoutCollector collector;

  /**
   * The last view in which this member, as a collector of timeouts, has relayed one of them to
   * everyone.
   */
  private View announced = View.GENESIS;

  /** The last view in which another member's timeout has arrived, and when the first one did. */
  private View heard = View.GENESIS;

  private long heardNanos;

  TimeoutVoteHandler(
      ReplicaState state,
      ViewTimeoutSchedule schedule,
      TimeoutRouting routing,
      LaggingPeerUpdater peerUpdater,
      QuorumCertificateHandler certifier,
      Retransmitter retransmitter,
      MisbehaviourReporter misbehaviour,
      BiConsumer<View, EntryReason> enter) {
    ReplicaConfig config = state.config;
    this.state = state;
    this.schedule = schedule;
    this.routing = routing;
    this.peerUpdater = peerUpdater;
    this.certifier = certifier;
    this.retransmitter = retransmitter;
    this.misbehaviour = misbehaviour;
    this.enter = enter;
    collector =
        new TimeoutCollector(state.membership, config.quorums(), config.rules().thresholds());
  }

  /**
   * Times out in the current view: has this member's timeout signed and sent, unless it has already
   * timed out.
   */
  void giveUp() {
    schedule.onGivenUp();
    if (state.self.isEmpty() || state.hasGivenUp()) {
      return;
    }
    state.trace(new TraceEvent.ViewTimedOut(state.view()));
    Recipients to = routing.first();
    if (!to.equals(Recipients.EVERYONE) && !schedule.isLeaderGone()) {
      state.emit(new Effect.Overdue());
    }
    state.attest(
        state.record.withTimeout(state.view()),
        new UnsignedTimeout(
            state.view(),
            state.epoch(),
            state.self.getAsInt(),
            state.record.highQc(),
            state.openingTc().filter(_ -> to.equals(Recipients.EVERYONE)),
            retransmitter.vote()),
        to);
  }

  /**
   * Resends the stored messages of the current view once the host lifts the ban on signing that it
   * set at startup. A member that every quorum needs sends only a timeout, so that no vote from
   * before the ban completes a certificate. It does not skip to a later view: if it lost its safety
   * record, it would be protected from signing twice only in views that a certificate opened (J2).
   */
  void afterHold() {
    if (!state.maySign()) {
      return; // A joint recovery may have added a pause to the stored record.
    }
    if (!state.isInEveryQuorum()) {
      retransmitter.restate();
    } else if (state.hasGivenUp()) {
      retransmitter.restateTimeout();
    } else {
      giveUp();
    }
  }

  /**
   * Counts a member's timeout. With a quorum of timeouts, enters the next view. With enough to
   * include an honest member, times out in their view too.
   */
  void onTimeout(PeerId from, Timeout timeout) {
    state.own.check(timeout);
    certifier.learn(timeout.highQc(), timeout.timeoutCertificate());
    View view = timeout.view();
    boolean collects = view.equals(state.view()) && routing.collects(state.memberIndex.orElse(-1));
    timeout.vote().ifPresent(certifier::onVote);
    if (state.view().isAfter(view)) {
      if (collects) {
        // Broadcast the quorum certificate that the vote attached to this timeout has just
        // completed.
        state.send(Recipients.EVERYONE, state.certificates());
      }
      peerUpdater.onOldTimeout(from, view);
      return;
    }
    if (view.isAfter(state.view()) && state.committee.isInEveryQuorum(timeout.signer())) {
      join(view); // No earlier view can end without that member (L7c).
    }
    if (state.isBeyondWindow(view)) {
      return;
    }
    collector
        .add(timeout)
        .ifPresent(first ->
            misbehaviour.equivocation(Kind.TIMEOUT, timeout.signer(), view, first, timeout));
    Optional<TimeoutCertificate> formed = collector.certificate(view);
    if (formed.isPresent()) {
      changeView(
          formed.get(), collects || view.isAfter(state.view()) && !state.votesGoToEveryone());
    } else {
      if (view.equals(state.view()) && !state.votesGoToEveryone()) {
        announce(timeout, collects && from.equals(state.peer(timeout.signer())));
      }
      schedule.onDemand();
      if (view.equals(state.view())
          && timeout.signer() == state.leader()
          && timeout.vote().isEmpty()) {
        schedule.onLeaderGivenUp();
      }
      join(collector.joinable());
    }
  }

  /**
   * Rebroadcasts a timeout that this member has received as a collector, at most once per view, so
   * that idle members start their view clocks. If it has already seen a timeout for this view,
   * everyone probably has, so it rebroadcasts only if the view still has not ended two timeouts
   * later.
   */
  private void announce(Timeout timeout, boolean isCollected) {
    boolean isOwn = state.isSelf(state.peer(timeout.signer()));
    if (isOwn && !routing.isFirst(timeout.signer())) {
      return;
    }
    boolean isNews = state.view().isAfter(heard);
    if (isNews) {
      heard = state.view();
      heardNanos = state.now;
    }
    boolean isBroadcast =
        timeout.signer() == state.leader() || !isOwn && routing.isFirst(timeout.signer());
    boolean isNeeded =
        isNews
            ? !isBroadcast && !schedule.isLeaderGone()
            : state.now - heardNanos > 2 * schedule.timeoutNanos();
    if (isCollected && isNeeded && state.view().isAfter(announced)) {
      announced = state.view();
      state.send(Recipients.EVERYONE, timeout);
    }
  }

  /**
   * Enters the next view, and sends the certificate to nodes that cannot form it or must use it.
   */
  private void changeView(TimeoutCertificate formed, boolean onlyHere) {
    state.trace(new TraceEvent.TcFormed(formed));
    certifier.learn(formed);
    PeerId next = state.peer(state.leader());
    if (onlyHere) {
      // Broadcast the timeout certificate with only a short placeholder for the highest QC, because
      // it already contains the QC that the next leader needs.
      state.send(Recipients.EVERYONE, state.rootCertificateAnd(Optional.of(formed)));
    } else if (!state.isSelf(next) && !state.standsBack) {
      state.send(Recipients.only(next), state.certificates());
    }
  }

  /**
   * Enters a view in which at least one honest member has timed out, and times out too. If the
   * replica is still validating the proposal, it does not time out yet, so that it can vote: the
   * others may have timed out only because they were faster.
   */
  void join(View view) {
    if (view.isAfter(state.view())) {
      state.pacemaker.failed();
      enter.accept(view, EntryReason.JOIN);
    }
    if (view.equals(state.view()) && !schedule.isValidating()) {
      giveUp();
    }
  }

  void forgetBelow(View view) {
    collector.forgetBelow(view);
  }

  int size() {
    return collector.size();
  }
}
