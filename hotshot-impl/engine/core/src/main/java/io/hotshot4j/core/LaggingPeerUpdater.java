package io.hotshot4j.core;

import io.hotshot4j.api.types.View;
import io.hotshot4j.core.internal.ResponderSubsetSelector;
import io.hotshot4j.core.internal.SlowLinkTransitTime;
import io.hotshot4j.core.message.Vote;
import io.hotshot4j.transport.PeerId;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Sends the highest certificates to peers that have connected or are behind. In a large committee,
 * only {@linkplain ResponderSubsetSelector a few members} do so, and the others send their much
 * shorter votes.
 */
final class LaggingPeerUpdater {
  /**
   * How long the current view must have lasted before a message for an earlier view shows that its
   * sender is behind.
   */
  private static final long MIN_VIEW_AGE_NANOS = 500_000_000L;

  /** The least time between two answers to a member that lacks the highest certificate. */
  private static final long URGENT_PAUSE_NANOS = 50_000_000L;

  /** The most messages that a slow voter sends for a view: a DA vote, a vote and a timeout. */
  private static final int MESSAGES_PER_VIEW = 3;

  /**
   * A peer's last message that needed an answer: its time, its view, and the number of preceding
   * such messages with the same view.
   */
  private record LastMessage(long nanos, View view, int attempt) {}

  /**
   * One of this member's votes, and the members other than its collectors to which it has been
   * sent.
   */
  private record OwnVote(Vote vote, BitSet receivers) {}

  private final ReplicaState state;
  private final ViewTimeoutSchedule schedule;
  private final VoteCollectorSelector routing;
  private final TreeMap<PeerId, LastMessage> sightings = new TreeMap<>();

  /**
   * This member's last two votes, by view. The latest alone is not enough, because a faulty leader
   * may have shown its proposal only to this member.
   */
  private final TreeMap<View, OwnVote> votes = new TreeMap<>();

  /** The members whose retransmitted votes of this view await an answer. */
  private final BitSet waitingForVote = new BitSet();

  /** The members that have sent messages for earlier views to this leader in its view. */
  private final BitSet late = new BitSet();

  /** The members that have connected, and have yet to learn this member's view from a vote. */
  private final BitSet ungreeted = new BitSet();

  /**
   * For each member, the earliest time at which this replica answers its next outdated timeout even
   * without being one of the few members that are selected to answer it.
   */
  private final long[] timeoutAnswerNanos;

  LaggingPeerUpdater(
      ReplicaState state, ViewTimeoutSchedule schedule, VoteCollectorSelector routing) {
    timeoutAnswerNanos = new long[state.committee.size()];
    Arrays.fill(timeoutAnswerNanos, Long.MIN_VALUE);
    this.state = state;
    this.schedule = schedule;
    this.routing = routing;
  }

  /**
   * If the previous view was certified, sends this member's vote, and possibly the certificate, to
   * the members that retransmitted their votes in it and so may still lack the certificate.
   */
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
    late.clear();
  }

  /**
   * Records this member's vote, which is durable and has been sent to its collectors. Also sends it
   * to newly connected members, so that they learn the view.
   */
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

  /** Records that this member has retransmitted its latest vote to everyone. */
  void onVoteRepeated() {
    votes.lastEntry().getValue().receivers().set(0, state.committee.size());
    if (!state.leads(state.view())) {
      waitingForVote.clear();
    }
  }

  /**
   * Tells a newly connected peer this member's progress, by sending its latest vote or
   * certificates.
   */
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

  /**
   * Helps the sender of a late or retransmitted vote to catch up, with this member's own vote or
   * certificates: now if the vote's view has ended, or else when that view is certified.
   */
  void onVote(PeerId from, View view) {
    if (view.equals(state.view())
        && getsOnlyRetransmittedVotes(view)
        && (state.leads(view) || !hasSentVote(from, view))) {
      state.member(from).ifPresent(waitingForVote::set);
    }
    answerIfOld(from, view);
  }

  /**
   * Answers a message for an earlier view if it shows that its sender is behind. Votes routinely
   * arrive just after their certificate, so only a message well into the current view counts. The
   * exception is a member that does not collect that view's votes: it receives one only as a
   * retransmission, which means that the collector has withheld the certificate.
   */
  void answerIfOld(PeerId from, View view) {
    if (!state.view().isAfter(view)) {
      return;
    }
    if (view.equals(state.record.highQc().view()) && getsOnlyRetransmittedVotes(view)) {
      answerVote(
          from, view, state.member(from).isPresent() ? URGENT_PAUSE_NANOS : MIN_VIEW_AGE_NANOS);
    } else if (state.now - state.pacemaker.enteredNanos() >= MIN_VIEW_AGE_NANOS) {
      answer(from, view, MIN_VIEW_AGE_NANOS, involvesLeader(from, view));
    }
  }

  /**
   * Sends the highest certificates to a peer whose timeout is for an earlier view. In a large
   * committee, does nothing early in the current view, when the certificate that opened it may
   * still be on its way to the peer. Apart from the few members selected to answer that peer,
   * members apply a stricter rate limit, so that the answers to a broadcast timeout cannot saturate
   * the link.
   */
  void onOldTimeout(PeerId from, View view) {
    if (!state.votesGoToEveryone()
        && state.now - state.pacemaker.enteredNanos() < schedule.overdueNanos()) {
      return;
    }
    int member = state.indexOf(from);
    boolean isDue = member >= 0 && state.now >= timeoutAnswerNanos[member];
    if (answer(from, view, MIN_VIEW_AGE_NANOS, isDue) && isDue) {
      int size = state.committee.size();
      long allAnswers = size * SlowLinkTransitTime.certificateBroadcastNanos(size);
      timeoutAnswerNanos[member] = state.now + Math.min(allAnswers, SlowLinkTransitTime.MAX_NANOS);
    }
  }

  private boolean getsOnlyRetransmittedVotes(View view) {
    return !state.votesGoTo(view).equals(Recipients.EVERYONE) && !routing.collects(view);
  }

  /**
   * Answers a peer's retransmitted vote with this member's own vote and possibly its certificates.
   * Normally only a few selected members send certificates, but any member does if it or the peer
   * leads that view, so that the leader obtains the certificate from any member that has it, and
   * passes it on.
   */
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

  /**
   * Sends the highest certificates to a peer that is behind, if this member is one of the few that
   * are selected to answer that peer, or {@code isAddressed} is set. Returns false, and sends
   * nothing, if it is too early to answer that peer.
   */
  private boolean answer(PeerId peer, View view, long pauseNanos, boolean isAddressed) {
    LastMessage last = sightings.get(peer);
    if (state.isSelf(peer) || last != null && state.now - last.nanos() < pauseNanos) {
      return false;
    }
    if (wouldLookLikeHeartbeat(peer) && schedule.hasJustBegun()) {
      return false; // Late messages are normal now, and a peer that is behind will retransmit.
    }
    if (sightings.size() >= Limits.LAGGARDS) {
      sightings.clear();
    }
    int attempt = last != null && last.view().equals(view) ? last.attempt() + 1 : 0;
    sightings.put(peer, new LastMessage(state.now, view, attempt));
    if (wouldLookLikeHeartbeat(peer)
        ? needsProposal(peer, attempt)
        : isAddressed || state.isResponder(peer.hashCode() + view.value(), attempt)) {
      sendCertificates(peer);
    }
    return true;
  }

  /**
   * Records a member's late message to this leader, and returns whether it calls for a block. A
   * member that is only slow would be late for that block too, and so on forever. Such members do
   * not retransmit, and weigh less than a third, because a quorum has ended the view without them.
   */
  private boolean needsProposal(PeerId peer, int attempt) {
    late.set(state.indexOf(peer));
    long stake = late.stream().mapToLong(member -> state.committee.member(member).stake()).sum();
    return attempt >= MESSAGES_PER_VIEW || stake >= state.committee.oneHonest();
  }

  /**
   * Sends the highest certificates to a peer, with two exceptions if the peer is a member. A leader
   * that has yet to propose makes its proposal due instead: that carries them too, and certificates
   * alone would signal that it is building a block. A member that is too slow to lead sends
   * nothing, and leaves the answer to the others.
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
