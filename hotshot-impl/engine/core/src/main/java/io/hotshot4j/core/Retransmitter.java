package io.hotshot4j.core;

import io.hotshot4j.core.message.CommitVote;
import io.hotshot4j.core.message.DaCertified;
import io.hotshot4j.core.message.DaVote;
import io.hotshot4j.core.message.Message;
import io.hotshot4j.core.message.Proposal;
import io.hotshot4j.core.message.Timeout;
import io.hotshot4j.core.message.ViewMessage;
import io.hotshot4j.core.message.Vote;
import io.hotshot4j.core.safety.SafetyRecord;
import io.hotshot4j.core.safety.Unsigned;
import io.hotshot4j.core.safety.Unsigned.UnsignedDaVote;
import io.hotshot4j.core.safety.Unsigned.UnsignedProposal;
import io.hotshot4j.core.safety.Unsigned.UnsignedTimeout;
import io.hotshot4j.core.safety.Unsigned.UnsignedVote;
import io.hotshot4j.core.tree.Entry;
import io.hotshot4j.transport.PeerId;
import java.util.Optional;

/** Retransmits this replica's messages for the current view, so that a loss costs no timeout. */
final class Retransmitter {
  private static final long SHORTEST_REPEAT_NANOS = 50_000_000L;

  private static final long LONGEST_REPEAT_NANOS = 8_000_000_000L;

  private final ReplicaState state;
  private final SafetyRecord stored;
  private final DataAvailability availability;
  private final ViewTimeoutSchedule schedule;
  private final TimeoutRouting routing;
  private final LaggingPeerUpdater peerUpdater;
  private Optional<Proposal> proposal = Optional.empty();
  private Optional<Vote> vote = Optional.empty();
  private Optional<DaVote> daVote = Optional.empty();
  private Optional<Timeout> timeout = Optional.empty();
  private long repeatNanos = LONGEST_REPEAT_NANOS;
  private long sentNanos;

  /**
   * Creates the retransmitter of a replica.
   *
   * @param stored the safety record as it was stored. A timeout can only be repeated with the
   *     certificate that was signed in it, even if the decided blocks prove a higher one
   */
  Retransmitter(
      ReplicaState state,
      DataAvailability availability,
      ViewTimeoutSchedule schedule,
      TimeoutRouting routing,
      LaggingPeerUpdater peerUpdater,
      SafetyRecord stored) {
    this.schedule = schedule;
    this.routing = routing;
    this.peerUpdater = peerUpdater;
    this.state = state;
    this.availability = availability;
    this.stored = stored;
  }

  /** Forgets the statements of the previous view. */
  void onViewEntered() {
    proposal = Optional.empty();
    vote = Optional.empty();
    daVote = Optional.empty();
    timeout = Optional.empty();
    repeatAfter(schedule.retransmitNanos());
  }

  /** Starts the wait for a retransmission. */
  private void repeatAfter(long nanos) {
    repeatNanos = Math.clamp(nanos, SHORTEST_REPEAT_NANOS, LONGEST_REPEAT_NANOS);
    sentNanos = state.now;
    state.setTimer(TimerKind.RESEND, dueNanos());
  }

  /**
   * Returns when the next retransmission is due. In a large committee, the wait grows if the
   * network proves slow in the meantime.
   */
  private long dueNanos() {
    if (state.votesGoToEveryone()) {
      return sentNanos + repeatNanos;
    } else if (timeout.isPresent()) {
      return sentNanos + routing.waitNanos();
    }
    // A leader waits twice as long before it retransmits: it needs one more message delay than a
    // voter to see the certificate, and its proposal is costly to resend.
    long least = (state.leads(state.view()) ? 2 : 1) * schedule.retransmitNanos();
    return sentNanos + Math.max(repeatNanos, Math.min(least, LONGEST_REPEAT_NANOS));
  }

  /** Returns this member's vote in the current view, once it is durable. */
  Optional<Vote> vote() {
    return vote;
  }

  /** Records a durable, sent statement of this member, and starts the wait to retransmit it. */
  void remember(Message own) {
    if (!(own instanceof ViewMessage current) || !current.view().equals(state.view())) {
      return;
    }
    switch (current) {
      case Proposal mine -> proposal = Optional.of(mine);
      case Vote mine -> vote = Optional.of(mine);
      case DaVote mine -> daVote = Optional.of(mine);
      case Timeout mine -> timeout = Optional.of(mine);
      case CommitVote _, DaCertified _ -> {}
    }
    repeatAfter(own instanceof Timeout ? schedule.timeoutNanos() : schedule.retransmitNanos());
  }

  private boolean hasTimeoutForCollectors() {
    return timeout.isPresent() && !state.votesGoToEveryone();
  }

  /** Retransmits the statements of this view. Each wait is twice as long as the one before. */
  void repeat() {
    if (state.now < dueNanos()) {
      state.setTimer(TimerKind.RESEND, dueNanos());
      return;
    }
    if (hasTimeoutForCollectors()) {
      routing.repeat().forEach(member -> sendTimeout(Recipients.only(state.peer(member))));
    } else {
      sayAgain(Recipients.EVERYONE);
      vote.ifPresent(_ -> peerUpdater.onVoteRepeated());
    }
    if (!state.votesGoToEveryone() && (vote.isPresent() || timeout.isPresent())) {
      state.emit(new Effect.Overdue());
    }
    repeatAfter(2 * repeatNanos);
  }

  /** Sends a peer that has connected what it may have missed. */
  void greet(PeerId peer) {
    if (!hasTimeoutForCollectors()) {
      sayAgain(Recipients.only(peer));
    } else if (routing.collects(state.indexOf(peer))
        || routing.collects(state.memberIndex.orElse(-1))) {
      sendTimeout(Recipients.only(peer));
    }
    peerUpdater.greet(peer);
  }

  private void sayAgain(Recipients to) {
    proposal.ifPresent(mine -> state.send(to, mine));
    availability.toRepeat().ifPresent(known -> state.send(to, known));
    daVote.ifPresent(mine -> sayAgain(mine, to));
    if (timeout.isPresent()) {
      sendTimeout(to);
    } else if (state.votesGoToEveryone() || to.equals(Recipients.EVERYONE)) {
      vote.ifPresent(mine -> state.send(to, mine));
    }
  }

  private void sendTimeout(Recipients to) {
    Timeout mine = timeout.orElseThrow();
    state.send(
        to,
        new Timeout(
            mine.view(),
            mine.epoch(),
            mine.signer(),
            mine.highQc(),
            mine.timeoutCertificate()
                .or(() -> state.openingTc().filter(_ -> !state.votesGoToEveryone())),
            vote,
            mine.signature()));
  }

  private void sayAgain(DaVote mine, Recipients to) {
    Recipients collectors = state.daVotesGoTo(mine.view());
    if (to.equals(Recipients.EVERYONE)) {
      state.send(collectors, mine);
    } else if (collectors.equals(Recipients.EVERYONE) || collectors.equals(to)) {
      state.send(to, mine);
    }
  }

  /** After a restart, signs and sends the current view's stored statements again, unchanged. */
  void restate() {
    if (state.self.isEmpty()) {
      return;
    }
    stored
        .lastProposal()
        .filter(choice -> choice.view().equals(state.view()))
        .ifPresent(this::restateProposal);
    stored
        .lastVote()
        .filter(choice -> choice.view().equals(state.view()) && isKept(choice))
        .filter(choice -> choice.view().isAfter(stored.floor())) // Skips a reset's vote (B3).
        .ifPresent(choice ->
            attestAgain(
                new UnsignedVote(
                    choice.view(), state.epoch(), choice.leaf(), state.self.getAsInt())));
    stored
        .lastDaVote()
        .filter(choice -> choice.view().equals(state.view()) && isKept(choice))
        .ifPresent(choice ->
            attestAgain(
                new UnsignedDaVote(
                    choice.view(),
                    state.epoch(),
                    choice.payload(),
                    choice.vid(),
                    state.self.getAsInt())));
    restateTimeout();
  }

  /** Signs and sends only the current view's stored timeout again. */
  void restateTimeout() {
    stored
        .lastTimeout()
        .filter(choice -> choice.view().equals(state.view()))
        .filter(choice -> choice.highQcView().equals(stored.highQc().view()))
        .ifPresent(choice ->
            attestAgain(
                new UnsignedTimeout(
                    choice.view(),
                    state.epoch(),
                    state.self.getAsInt(),
                    stored.highQc(),
                    state.openingTc(),
                    Optional.empty())));
  }

  /**
   * Returns whether the payload or share for a recorded vote is held, which the data availability
   * rule (V6) requires for repeated votes too. If that data is not in the log, the vote was never
   * signed: the runtime dropped it, because the data was lost in the same step.
   */
  private boolean isKept(SafetyRecord.LeafChoice choice) {
    return !state.dispersed()
        || state.tree.find(choice.leaf()).filter(Entry::payloadHeld).isPresent();
  }

  private boolean isKept(SafetyRecord.DaChoice choice) {
    return state.tree.entries().stream()
        .filter(Entry::payloadHeld)
        .map(entry -> entry.block().header())
        .anyMatch(header ->
            header.payloadCommitment().equals(choice.payload())
                && header.vidCommitment().equals(choice.vid()));
  }

  private void restateProposal(SafetyRecord.LeafChoice choice) {
    Optional<Entry> stored = state.tree.find(choice.leaf());
    if (stored.isEmpty() || state.hasGivenUp()) {
      return;
    }
    Entry entry = stored.get();
    boolean direct = choice.view().follows(entry.justify().view());
    if (direct || state.openingTc().isPresent()) {
      attestAgain(
          new UnsignedProposal(
              choice.view(),
              entry.block(),
              entry.justify(),
              direct ? Optional.empty() : state.openingTc()));
    }
  }

  private void attestAgain(Unsigned statement) {
    Recipients to = statement instanceof UnsignedTimeout ? routing.first() : Recipients.EVERYONE;
    state.emit(new Effect.Attest(stored, statement, to));
  }
}
