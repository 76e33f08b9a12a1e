package io.hotshot4j.core;

import io.hotshot4j.api.types.View;
import io.hotshot4j.core.internal.Responders;
import io.hotshot4j.core.internal.Transit;
import io.hotshot4j.core.message.Vote;
import io.hotshot4j.transport.PeerId;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Sends the highest certificates to peers that have connected or are behind. In a large committee,
 * only {@linkplain Responders a few members} do so, and the others send their much shorter votes.
 */
final class Laggards {
  /** How old the current view must be for a trailing message to mean that its sender is behind. */
  private static final long PATIENCE_NANOS = 500_000_000L;

  /** The least time between two answers to a member that lacks the highest certificate. */
  private static final long URGENT_PAUSE_NANOS = 50_000_000L;

  /** The last message of a peer that called for an answer, and how many before it had its view. */
  private record Sighting(long nanos, View view, int attempt) {}

  /** A vote, and the members that have been sent it apart from its collectors. */
  private record OwnVote(Vote vote, BitSet receivers) {}

  private final ReplicaState state;
  private final ViewSchedule schedule;
  private final VoteRouting routing;
  private final TreeMap<PeerId, Sighting> sightings = new TreeMap<>();

  /** This member's last two votes. A faulty leader may show its proposal only to this member. */
  private final TreeMap<View, OwnVote> votes = new TreeMap<>();

  /** The members whose retransmitted votes of this view await an answer. */
  private final BitSet waitingForVote = new BitSet();

  /** The members that have connected, and have yet to learn this member's view from a vote. */
  private final BitSet ungreeted = new BitSet();

  /** For each member, from when its timeouts are answered again by all that receive them. */
  private final long[] timeoutAnswerNanos;

  Laggards(ReplicaState state, ViewSchedule schedule, VoteRouting routing) {
    timeoutAnswerNanos = new long[state.committee.size()];
    Arrays.fill(timeoutAnswerNanos, Long.MIN_VALUE);
    this.state = state;
    this.schedule = schedule;
    this.routing = routing;
  }

  /** Answers the members that could not form the last certificate without this member's vote. */
  void onViewEntered() {
    View certified = state.record.highQc().view();
    if (state.view().follows(certified)) {
      OwnVote own = votes.get(certified);
      if (own != null && waitingForVote.cardinality() > state.committee.size() / 3) {
        state.send(Recipients.EVERYONE, own.vote());
        own.receivers().set(0, state.committee.size());
      }
      waitingForVote.stream().forEach(member -> answerVote(state.peer(member), certified, 0));
    }
    waitingForVote.clear();
  }

  /** This member's vote is durable and has been sent to its collectors. */
  void onVoted(Vote own) {
    votes.put(own.view(), new OwnVote(own, new BitSet()));
    if (votes.size() > 2) {
      votes.pollFirstEntry();
    }
    if (state.votesGoTo(own.view()).equals(Recipients.EVERYONE)) {
      ungreeted.clear();
    } else if (hasCertificate()) {
      ungreeted.stream().forEach(member -> sendVote(state.peer(member), own.view()));
      ungreeted.clear();
    }
  }

  /** This member has retransmitted its vote to everyone. */
  void onVoteRepeated() {
    votes.lastEntry().getValue().receivers().set(0, state.committee.size());
    if (!state.leads(state.view())) {
      waitingForVote.clear();
    }
  }

  /** Tells a peer that has connected how far this member is. */
  void greet(PeerId peer) {
    View certified = state.record.highQc().view();
    if (!state.votesGoToEveryone() && hasCertificate() && votes.ceilingKey(certified) != null) {
      OwnVote last = votes.lastEntry().getValue();
      state.member(peer).ifPresent(last.receivers()::set);
      state.send(Recipients.only(peer), last.vote());
    } else if (!state.votesGoToEveryone()) {
      state.member(peer).ifPresent(ungreeted::set);
    }
    if (hasCertificate() && state.isResponder(peer.hashCode(), 0)) {
      sendCertificates(peer);
    } else if (hasCertificate() && state.memberIndex.isEmpty()) {
      state.send(Recipients.only(peer), state.rootCertificateAnd(Optional.empty()));
    }
  }

  private boolean hasCertificate() {
    return state.record.highQc().view().isAfter(View.GENESIS) || state.record.highTc().isPresent();
  }

  /** Answers a vote now if its view has ended, or else when that view is certified. */
  void onVote(PeerId from, View view) {
    if (view.equals(state.view())
        && getsOnlyRetransmittedVotes(view)
        && (state.leads(view) || !hasSentVote(from, view))) {
      state.member(from).ifPresent(waitingForVote::set);
    }
    answerIfOld(from, view);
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
      answerVote(from, view, state.member(from).isPresent() ? URGENT_PAUSE_NANOS : PATIENCE_NANOS);
    } else if (state.now - state.pacemaker.enteredNanos() >= PATIENCE_NANOS) {
      answer(from, view, PATIENCE_NANOS, involvesLeader(from, view));
    }
  }

  /**
   * Answers a timeout for an earlier view, unless it only trails a collector's broadcast. Members
   * that broadcast theirs get all answers so seldom that those cannot fill the link.
   */
  void onOldTimeout(PeerId from, View view) {
    if (!state.votesGoToEveryone()
        && state.now - state.pacemaker.enteredNanos() < schedule.overdueNanos()) {
      return;
    }
    int member = state.indexOf(from);
    boolean isDue = member >= 0 && state.now >= timeoutAnswerNanos[member];
    if (answer(from, view, PATIENCE_NANOS, isDue) && isDue) {
      int size = state.committee.size();
      long allAnswers = size * Transit.certificateBroadcastNanos(size);
      timeoutAnswerNanos[member] = state.now + Math.min(allAnswers, Transit.MAX_NANOS);
    }
  }

  private boolean getsOnlyRetransmittedVotes(View view) {
    return !state.votesGoTo(view).equals(Recipients.EVERYONE) && !routing.collects(view);
  }

  /** The view's leader obtains the certificate from any member that has it, and passes it on. */
  private void answerVote(PeerId peer, View view, long pauseNanos) {
    sendVote(peer, view);
    answer(peer, view, pauseNanos, involvesLeader(peer, view));
  }

  private boolean involvesLeader(PeerId peer, View view) {
    return view.equals(state.record.highQc().view())
        && (state.leads(view) || state.indexOf(peer) == state.leaders.leader(view));
  }

  /** Sends a member this member's vote of a view, if it has one, and only once. */
  private void sendVote(PeerId peer, View view) {
    OwnVote own = votes.get(view);
    if (own != null
        && state.member(peer).isPresent()
        && !state.isSelf(peer)
        && !hasSentVote(peer, view)) {
      own.receivers().set(state.indexOf(peer));
      state.send(Recipients.only(peer), own.vote());
    }
  }

  private boolean hasSentVote(PeerId peer, View view) {
    OwnVote own = votes.get(view);
    return own != null && state.member(peer).stream().anyMatch(own.receivers()::get);
  }

  /** Returns false if it is too early. Only responders answer, unless this member is addressed. */
  private boolean answer(PeerId peer, View view, long pauseNanos, boolean isAddressed) {
    Sighting last = sightings.get(peer);
    if (state.isSelf(peer) || last != null && state.now - last.nanos() < pauseNanos) {
      return false;
    }
    if (wouldLookLikeHeartbeat(peer) && schedule.hasJustBegun()) {
      return false; // Messages always trail the certificate. A member that is behind will
      // retransmit.
    }
    if (sightings.size() >= Limits.LAGGARDS) {
      sightings.clear();
    }
    int attempt = last != null && last.view().equals(view) ? last.attempt() + 1 : 0;
    sightings.put(peer, new Sighting(state.now, view, attempt));
    if (isAddressed
        || wouldLookLikeHeartbeat(peer)
        || state.isResponder(peer.hashCode() + view.value(), attempt)) {
      sendCertificates(peer);
    }
    return true;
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

  /** Returns the number of peers whose last message is remembered. */
  int size() {
    return sightings.size();
  }
}
