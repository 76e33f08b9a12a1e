package io.hotshot4j.core;

import io.hotshot4j.api.types.View;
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
import java.util.BitSet;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Retransmits this replica's messages for the current view, so that a lost message does not cost a
 * timeout, and sends the highest certificates to peers that are behind.
 */
final class Retransmitter {
  /** How old the current view must be for a trailing message to mean that its sender is behind. */
  private static final long ANSWER_PATIENCE_NANOS = 500_000_000L;

  private static final long SHORTEST_REPEAT_NANOS = 50_000_000L;

  private static final long LONGEST_REPEAT_NANOS = 8_000_000_000L;

  private final ReplicaState state;
  private final SafetyRecord stored;
  private final DataAvailability availability;
  private final ViewSchedule schedule;
  private final VoteRouting routing;
  private final TreeMap<PeerId, Long> answered = new TreeMap<>();
  private Optional<Proposal> proposal = Optional.empty();
  private Optional<Vote> vote = Optional.empty();
  private Optional<DaVote> daVote = Optional.empty();
  private Optional<Timeout> timeout = Optional.empty();
  private long repeatNanos = LONGEST_REPEAT_NANOS;

  /** The members that have retransmitted their votes of this view before this replica has. */
  private final BitSet waitingForVote = new BitSet();

  private boolean hasRepeatedVote;

  /**
   * Creates the retransmitter of a replica.
   *
   * @param stored the record it resumes with: a timeout can only be repeated with the certificate
   *     that was signed in it, even if the decided blocks prove a higher one
   */
  Retransmitter(
      ReplicaState state,
      DataAvailability availability,
      ViewSchedule schedule,
      VoteRouting routing,
      SafetyRecord stored) {
    this.schedule = schedule;
    this.routing = routing;
    this.state = state;
    this.availability = availability;
    this.stored = stored;
  }

  /**
   * Forgets the statements of the previous view. Members that still wait for this replica's vote
   * will not get it, and cannot form the certificate without it, so they get the certificate.
   */
  void onViewEntered() {
    if (state.view().follows(state.record.highQc().view())) {
      waitingForVote.stream().forEach(member -> answer(state.peer(member), 0));
    }
    waitingForVote.clear();
    hasRepeatedVote = false;
    proposal = Optional.empty();
    vote = Optional.empty();
    daVote = Optional.empty();
    timeout = Optional.empty();
    repeatAfter(schedule.retransmitNanos());
  }

  /** Sets the wait before the first retransmission. Each further wait is twice as long. */
  private void repeatAfter(long nanos) {
    repeatNanos = Math.min(Math.max(nanos, SHORTEST_REPEAT_NANOS), LONGEST_REPEAT_NANOS);
    state.setTimer(TimerKind.RESEND, state.now + repeatNanos);
  }

  /** Returns this member's vote in the current view, once it is durable. */
  Optional<Vote> vote() {
    return vote;
  }

  /** Records a durable, sent statement of this member, and starts the wait to retransmit it. */
  void remember(Message own) {
    if (own instanceof ViewMessage mine && mine.view().equals(state.view())) {
      repeatAfter(own instanceof Timeout ? schedule.timeoutNanos() : schedule.retransmitNanos());
    }
    if (own instanceof Proposal mine && mine.view().equals(state.view())) {
      proposal = Optional.of(mine);
    } else if (own instanceof Vote mine && mine.view().equals(state.view())) {
      vote = Optional.of(mine);
    } else if (own instanceof DaVote mine && mine.view().equals(state.view())) {
      daVote = Optional.of(mine);
    } else if (own instanceof Timeout mine && mine.view().equals(state.view())) {
      timeout = Optional.of(mine);
    }
  }

  /** Retransmits the statements of this view to everyone. */
  void repeat() {
    sayAgain(Recipients.EVERYONE);
    if (vote.isPresent()) {
      hasRepeatedVote = true;
      waitingForVote.clear();
    }
    repeatNanos = Math.min(2 * repeatNanos, LONGEST_REPEAT_NANOS);
    state.setTimer(TimerKind.RESEND, state.now + repeatNanos);
  }

  /** Sends a peer that has connected what it may have missed. */
  void greet(PeerId peer) {
    sayAgain(Recipients.only(peer));
    if (state.record.highQc().view().isAfter(View.GENESIS) || state.record.highTc().isPresent()) {
      sendCertificates(peer);
    }
  }

  /**
   * Sends the highest certificates. If they would look like a heartbeat, the leader stops idling
   * instead, and its proposal carries them. A member that stands back leaves members to the others.
   */
  private void sendCertificates(PeerId peer) {
    if (wouldLookLikeHeartbeat(peer)) {
      schedule.onDemand();
    } else if (!state.standsBack || state.member(peer).isEmpty()) {
      state.send(Recipients.only(peer), state.certificates());
    }
  }

  private boolean wouldLookLikeHeartbeat(PeerId peer) {
    return state.hasYetToPropose() && !state.hasGivenUp() && state.member(peer).isPresent();
  }

  private void sayAgain(Recipients to) {
    proposal.ifPresent(mine -> state.send(to, mine));
    availability.toRepeat().ifPresent(known -> state.send(to, known));
    daVote.ifPresent(mine -> sayAgain(mine, to));
    if (timeout.isPresent()) {
      Timeout mine = timeout.get();
      state.send(
          to,
          new Timeout(
              mine.view(),
              mine.epoch(),
              mine.signer(),
              mine.highQc(),
              mine.timeoutCertificate(),
              vote,
              mine.signature()));
    } else {
      vote.ifPresent(mine -> state.send(to, mine));
    }
  }

  private void sayAgain(DaVote mine, Recipients to) {
    Recipients collectors = state.daVotesGoTo(mine.view());
    if (to.equals(Recipients.EVERYONE)) {
      state.send(collectors, mine);
    } else if (collectors.equals(Recipients.EVERYONE) || collectors.equals(to)) {
      state.send(to, mine);
    }
  }

  /**
   * Answers a message for an earlier view if it shows that its sender is behind. Votes trail behind
   * their certificate all the time, so only a late message does. But a member that does not collect
   * votes receives one only if it is retransmitted: the collector has withheld the certificate.
   */
  void answerIfOld(PeerId from, View view) {
    if (!state.view().isAfter(view)) {
      return;
    }
    if (view.equals(state.record.highQc().view()) && getsOnlyRetransmittedVotes(view)) {
      answer(from, state.member(from).isPresent() ? SHORTEST_REPEAT_NANOS : ANSWER_PATIENCE_NANOS);
    } else if (state.now - state.pacemaker.enteredNanos() >= ANSWER_PATIENCE_NANOS) {
      answerLaggard(from);
    }
  }

  /** Answers a vote now if its view has ended, or else when that view is certified. */
  void onVote(PeerId from, View view) {
    if (view.equals(state.view()) && !hasRepeatedVote && getsOnlyRetransmittedVotes(view)) {
      state.member(from).ifPresent(waitingForVote::set);
    }
    answerIfOld(from, view);
  }

  private boolean getsOnlyRetransmittedVotes(View view) {
    return !state.votesGoTo(view).equals(Recipients.EVERYONE) && !routing.collects(view);
  }

  /** Sends the highest certificates to a lagging peer, at most twice a second. */
  void answerLaggard(PeerId peer) {
    answer(peer, ANSWER_PATIENCE_NANOS);
  }

  private void answer(PeerId peer, long pauseNanos) {
    Long last = answered.get(peer);
    if (state.isSelf(peer) || last != null && state.now - last < pauseNanos) {
      return;
    }
    if (wouldLookLikeHeartbeat(peer) && schedule.hasJustBegun()) {
      return; // Messages always trail the certificate. A member that is behind will retransmit.
    }
    if (answered.size() >= Limits.LAGGARDS) {
      answered.clear();
    }
    answered.put(peer, state.now);
    sendCertificates(peer);
  }

  /** Returns the number of peers whose last answer is remembered. */
  int laggards() {
    return answered.size();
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
        .filter(choice -> choice.view().isAfter(stored.floor())) // Not that of a reset (B3).
        .ifPresent(
            choice ->
                attestAgain(
                    new UnsignedVote(
                        choice.view(), state.epoch(), choice.leaf(), state.self.getAsInt())));
    stored
        .lastDaVote()
        .filter(choice -> choice.view().equals(state.view()) && isKept(choice))
        .ifPresent(
            choice ->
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
        .ifPresent(
            choice ->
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
   * V6 also applies to repeated votes. A recorded vote whose payload or share is not in the log was
   * never signed: the runtime dropped it, because that data was lost in the same step.
   */
  private boolean isKept(SafetyRecord.LeafChoice choice) {
    return !state.dispersed()
        || state.tree.find(choice.leaf()).filter(Entry::payloadHeld).isPresent();
  }

  private boolean isKept(SafetyRecord.DaChoice choice) {
    return state.tree.entries().stream()
        .filter(Entry::payloadHeld)
        .map(entry -> entry.block().header())
        .anyMatch(
            header ->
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
    state.emit(new Effect.Attest(stored, statement, Recipients.EVERYONE));
  }
}
