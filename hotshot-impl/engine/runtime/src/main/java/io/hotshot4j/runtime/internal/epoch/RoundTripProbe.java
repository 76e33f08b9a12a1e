package io.hotshot4j.runtime.internal.epoch;

import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Member;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.Recipients;
import io.hotshot4j.core.internal.ResponderSubsetSelector;
import io.hotshot4j.runtime.internal.wire.EpochChangeMessage;
import io.hotshot4j.runtime.internal.wire.EpochChangeMessage.EndsRequest;
import io.hotshot4j.transport.PeerId;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Measures the round-trip time to the other members when a view is overdue, so that the node can
 * lengthen its timeouts at once in a congested network. The probe is a request for the proof of a
 * future epoch's end, which every peer that supports epoch changes answers with a few bytes. Runs
 * on the replica thread.
 *
 * <p>It asks a few members, and all of them if none answers soon. The result is the time for which
 * connected members with over a third of the stake have not answered, so one of them is honest. If
 * a view is quick although the result is high, the members are asked again, and the time in which a
 * quorum answers replaces it if that is shorter.
 */
public final class RoundTripProbe {
  /**
   * The time after which all members are probed if the first few have not answered. A shorter round
   * trip fits within the minimum view timeout.
   */
  private static final long LATE_NANOS = 250_000_000L;

  private static final long LONGEST_NANOS = 4_000_000_000L;
  private static final long HALF_LIFE_NANOS = 15_000_000_000L;

  /** How often the round-trip estimate is raised while answers are missing. */
  private static final long TICK_NANOS = 50_000_000L;

  /**
   * The least time between two probes of one member. A member answers a peer only once in 500 ms,
   * so an earlier probe would look like a slow answer.
   */
  private static final long PAUSE_NANOS = 1_000_000_000L;

  /**
   * The time after a member's answer from which no further one is expected. An answer does not name
   * its request, and those to repeated requests arrive {@code PAUSE_NANOS} apart.
   */
  private static final long QUIET_NANOS = PAUSE_NANOS + LATE_NANOS;

  private enum Stage {
    IDLE,
    ASKED_FEW,
    ASKED_ALL,
    /** Only lowers the result, so that a network that is always slow is not probed forever. */
    ASKED_AGAIN
  }

  private final PeerId self;
  private final Supplier<Membership> membership;
  private final Predicate<PeerId> isPresent;
  private final BiConsumer<Recipients, EpochChangeMessage> outbound;
  private final LongSupplier nanoTime;

  /** The stakes of the members that have yet to answer. */
  private final Map<PeerId, Long> awaited = new HashMap<>();

  /** The time of the last probe of each member that was probed within {@code PAUSE_NANOS}. */
  private final Map<PeerId, Long> lastNanos = new HashMap<>();

  /** For each probed member, the time from which no answer to an earlier request is expected. */
  private final Map<PeerId, Long> quietNanos = new HashMap<>();

  /** The stake that must still answer to lower the result. */
  private long lackingStake;

  /** Whether the last view was quick. Short probes are quick even on a link too slow for views. */
  private boolean isQuick;

  private View voted = View.GENESIS;
  private long votedNanos;
  private Stage stage = Stage.IDLE;
  private long askedNanos;
  private long sentNanos;
  private long draws;
  private long resultNanos;
  private long measuredNanos;
  private long reportedNanos;
  private long tickNanos;

  /** Creates the probe of a node, given the membership of its latest known epoch. */
  public RoundTripProbe(
      PeerId self,
      Supplier<Membership> membership,
      Predicate<PeerId> isPresent,
      BiConsumer<Recipients, EpochChangeMessage> outbound,
      LongSupplier nanoTime) {
    this.self = self;
    this.membership = membership;
    this.isPresent = isPresent;
    this.outbound = outbound;
    this.nanoTime = nanoTime;
    draws = self.hashCode();
    tickNanos = nanoTime.getAsLong();
  }

  /** Starts a probe unless one is running. Called when a view takes longer than expected. */
  public void onOverdue() {
    isQuick = false;
    if (stage == Stage.ASKED_AGAIN && awaitsHonestMember()) {
      stage = Stage.ASKED_ALL;
    } else if (stage == Stage.IDLE || stage == Stage.ASKED_AGAIN) {
      ask(Stage.ASKED_FEW, ResponderSubsetSelector.FIRST);
      askAwaited();
    }
  }

  /** Times this member's votes, given the views of its last one and of its highest certificate. */
  public void onProgress(View lastVoted, View certified) {
    if (voted.isAfter(View.GENESIS) && !voted.isAfter(certified)) {
      isQuick = nanoTime.getAsLong() - votedNanos <= LATE_NANOS;
      voted = View.GENESIS;
    }
    if (lastVoted.isAfter(certified) && !lastVoted.equals(voted)) {
      voted = lastVoted;
      votedNanos = nanoTime.getAsLong();
    }
  }

  private void askAwaited() {
    sentNanos = nanoTime.getAsLong();
    for (PeerId peer : awaited.keySet()) {
      lastNanos.put(peer, sentNanos);
      quietNanos.put(peer, sentNanos + LONGEST_NANOS);
      outbound.accept(Recipients.only(peer), request());
    }
  }

  private void ask(Stage next, int most) {
    long now = nanoTime.getAsLong();
    Committee committee = membership.get().committee();
    lastNanos.values().removeIf(last -> now - last >= PAUSE_NANOS);
    awaited.clear();
    for (int i = 0; i < committee.size() && awaited.size() < most; i++) {
      int index =
          next == Stage.ASKED_ALL
              ? i
              : ResponderSubsetSelector.scramble(draws++) % committee.size();
      Member member = committee.member(index);
      PeerId peer = member.key().toPeerId();
      if (isPresent.test(peer) && lastNanos.putIfAbsent(peer, now) == null) {
        awaited.put(peer, member.stake());
        quietNanos.put(peer, now + LONGEST_NANOS);
      }
    }
    stage = awaited.isEmpty() ? Stage.IDLE : next;
    askedNanos = now;
  }

  /**
   * Asks the quiet members, once a quorum has been quiet for a while. The margin lets the others
   * become quiet too, so that the result does not depend on the answer of a faulty member.
   */
  private void askAgain(long now) {
    lackingStake = membership.get().committee().quorum();
    long quietStake = 0;
    for (Member member : membership.get().committee().members()) {
      PeerId peer = member.key().toPeerId();
      long quiet = now - quietNanos.getOrDefault(peer, now - LATE_NANOS);
      if (peer.equals(self)) {
        lackingStake -= member.stake();
      } else if (quiet >= 0 && isPresent.test(peer)) {
        awaited.put(peer, member.stake());
        quietStake += quiet >= LATE_NANOS ? member.stake() : 0;
      }
    }
    if (quietStake >= lackingStake) {
      stage = Stage.ASKED_AGAIN;
      askedNanos = now;
      askAwaited();
    } else {
      stop();
    }
  }

  private EndsRequest request() {
    return new EndsRequest(membership.get().epoch().next(), BlockHeight.GENESIS);
  }

  /**
   * Stops waiting for a peer that has answered or disconnected, and ends the probe if enough
   * members have.
   */
  public void onPeer(PeerId peer) {
    long now = nanoTime.getAsLong();
    quietNanos.replace(peer, now + QUIET_NANOS);
    Long stake = awaited.remove(peer);
    if (stake != null && stage == Stage.ASKED_AGAIN) {
      lackingStake -= isPresent.test(peer) ? stake : 0;
      if (lackingStake <= 0) {
        // Leaves the decay as it is, so that repeated answers cannot keep the result up.
        resultNanos = Math.min(resultNanos, (now - askedNanos) << halvings(now));
        stop();
      }
    } else if (stake != null && (stage == Stage.ASKED_FEW || !awaitsHonestMember())) {
      stop();
    }
  }

  private long halvings(long now) {
    return Math.min(Long.SIZE - 1, (now - measuredNanos) / HALF_LIFE_NANOS);
  }

  private boolean awaitsHonestMember() {
    long stake = awaited.values().stream().mapToLong(Long::longValue).sum();
    return stake >= membership.get().committee().oneHonest();
  }

  private void stop() {
    stage = Stage.IDLE;
    awaited.clear();
  }

  /**
   * Sends the probes that are due, and reports the round-trip estimate if it has changed.
   *
   * @param wakeAt is told when to call this method again
   */
  public void flush(LongConsumer wakeAt, LongConsumer report) {
    if (stage == Stage.IDLE && reportedNanos == 0) {
      quietNanos.clear();
      return;
    }
    long now = nanoTime.getAsLong();
    long result = resultNanos >> halvings(now);
    long waited = Math.min(now - askedNanos, LONGEST_NANOS);
    if (stage == Stage.ASKED_FEW && waited >= Math.max(LATE_NANOS, result)) {
      ask(Stage.ASKED_ALL, Integer.MAX_VALUE);
      if (awaitsHonestMember()) {
        sentNanos = now;
        outbound.accept(Recipients.EVERYONE, request());
      } else {
        stop();
      }
    } else if (stage == Stage.ASKED_ALL && waited >= Math.min(result + TICK_NANOS, LONGEST_NANOS)) {
      result = resultNanos = waited;
      measuredNanos = now;
      if (waited == LONGEST_NANOS) {
        stop();
      }
    } else if (stage == Stage.ASKED_AGAIN && waited == LONGEST_NANOS) {
      stop();
    }
    if (stage == Stage.ASKED_ALL && now - sentNanos >= PAUSE_NANOS) {
      askAwaited(); // The request or its answer may have been lost.
    }
    if (result != reportedNanos) {
      reportedNanos = result;
      report.accept(result);
    }
    if ((stage != Stage.IDLE || isQuick && result > LATE_NANOS) && now - tickNanos >= 0) {
      if (stage == Stage.IDLE) {
        askAgain(now);
      }
      tickNanos = now + TICK_NANOS;
      wakeAt.accept(tickNanos);
    }
  }
}
