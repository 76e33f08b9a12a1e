package io.hotshot4j.runtime.internal.application;

import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.Limits;
import io.hotshot4j.core.rules.LeaderSchedule;
import java.util.Arrays;
import java.util.Optional;

/**
 * Estimates the other members' clocks from their proposals, so that a member with a wrong clock can
 * still vote and lead. Members with more than a third of the stake include an honest one. A time
 * that their clocks have reached may therefore count as the present, and a leader whose clock is
 * ahead of theirs uses their time for its block. {@code doc/spec/protocol.md} has the rules and
 * their consequences.
 *
 * <p>Estimates are offsets from the local wall clock, so they stay valid if all clocks are set at
 * once. If only the local clock is set, the next proposals correct them. Any thread.
 */
final class PeerClockEstimator {
  /**
   * The unit to which a leader rounds a timestamp that it took from other members' clocks. Only
   * such timestamps are whole seconds. Without this mark, members would keep echoing each other's
   * time, and clocks that are corrected one by one would seem wrong.
   */
  private static final long BORROWED_MILLIS = 1_000;

  /** Clocks within this distance agree. It allows for the transit time of a proposal. */
  private static final long AGREEING_MILLIS = Limits.CLOCK_DRIFT_MILLIS / 2;

  /** The most that other members' clocks can advance the voter's time at once: one hour. */
  private static final long MAX_MOVED_MILLIS = 3_600_000;

  /**
   * Marks an unknown clock offset. It exceeds any real offset, and the sum of two does not
   * overflow.
   */
  private static final long UNKNOWN = Long.MAX_VALUE / 4;

  /** The interval between the heartbeats of a leader that is building a block. */
  private static final long HEARTBEAT_MILLIS = 100;

  private final Committee committee;
  private final LeaderSchedule leaders;
  private final int self;

  /** The lower bound on how far each member's clock is ahead of the local one. */
  private final long[] atLeast;

  /** The upper bound on how far each member's clock is ahead of the local one. */
  private final long[] atMost;

  private View decided;

  /**
   * The view of the first decision after the latest stall, a period in which all members could have
   * led but nothing was decided.
   */
  private Optional<View> resumed = Optional.empty();

  private boolean wrong;

  /** The latest view whose leader has sent heartbeats, and their number. */
  private View building = View.GENESIS;

  private long heartbeats;

  /**
   * Starts without estimates.
   *
   * @param self index of this member; -1 for an observer
   * @param decided view of the last decided block
   */
  PeerClockEstimator(Membership membership, int self, View decided) {
    this.committee = membership.committee();
    this.leaders = LeaderSchedule.of(membership);
    this.self = self;
    this.decided = decided;
    this.atLeast = new long[committee.size()];
    this.atMost = new long[committee.size()];
    Arrays.fill(atLeast, -UNKNOWN);
    Arrays.fill(atMost, UNKNOWN);
    if (self >= 0) {
      atLeast[self] = 0;
      atMost[self] = 0;
    }
  }

  /** Returns the instance for the next epoch, with the estimates for the members that stay. */
  synchronized PeerClockEstimator in(Membership next, int nextSelf) {
    PeerClockEstimator time =
        new PeerClockEstimator(next, nextSelf, View.max(decided, next.root().view()));
    for (int member = 0; member < next.committee().size(); member++) {
      int before = committee.indexOf(next.committee().member(member).key()).orElse(-1);
      if (before >= 0) {
        time.atLeast[member] = atLeast[before];
        time.atMost[member] = atMost[before];
      }
    }
    time.wrong = wrong;
    return time;
  }

  /**
   * Records the view of the latest decided block, and notes whether that decision ends a stall: a
   * full rotation of leaders without a decision.
   */
  synchronized void decided(View view) {
    if (isLongAfter(view, decided)) {
      resumed = Optional.of(view);
    }
    decided = view;
  }

  /**
   * Returns whether {@code view} is so far after {@code earlier} that all members could have led in
   * between.
   */
  private boolean isLongAfter(View view, View earlier) {
    return view.value() - earlier.value() > committee.size() + 2;
  }

  /**
   * Returns whether this view is in or shortly after a long period without decisions. Leaders then
   * reuse the parent's timestamp, which says nothing about their clocks. The views shortly after
   * count because a leader may learn of the next decision later than this node.
   */
  private boolean mayBeStalled(View view) {
    return isLongAfter(view, decided) || resumed.filter(it -> !isLongAfter(view, it)).isPresent();
  }

  /** Records a heartbeat of the leader of the current view. */
  synchronized void onHeartbeat(View view) {
    heartbeats = view.equals(building) ? heartbeats + 1 : 1;
    building = view;
  }

  /** Returns how long the leader of the current view has shown that it is building its block. */
  synchronized long buildMillis(View view) {
    return view.equals(building) ? heartbeats * HEARTBEAT_MILLIS : 0;
  }

  /**
   * Updates the estimate of a leader's clock from its proposal, whether or not the block is
   * accepted.
   *
   * @param nowMillis the local time at which the proposal arrived
   * @param buildMillis how much earlier the leader may have fixed the timestamp
   * @return a message for the operator, if this shows that the local clock is wrong, or right again
   */
  synchronized Optional<String> onProposal(
      View view, long timestampMillis, long parentMillis, long nowMillis, long buildMillis) {
    int leader = leaders.leader(view);
    if (leader == self
        || timestampMillis < parentMillis
        || timestampMillis == parentMillis && mayBeStalled(view)) {
      return Optional.empty();
    }
    long ahead = Math.min(timestampMillis - nowMillis, UNKNOWN - 1);
    long mostAhead = Math.min(ahead + buildMillis, UNKNOWN - 1);
    if (timestampMillis > parentMillis) {
      atLeast[leader] = ahead;
      atMost[leader] = timestampMillis % BORROWED_MILLIS == 0 ? UNKNOWN : mostAhead;
    } else {
      // The leader has reused the parent's timestamp, so its clock is either behind that timestamp,
      // or so far ahead that it used the other members' time. Assume the former unless more is
      // known.
      if (atLeast[leader] == -UNKNOWN && atMost[leader] == UNKNOWN) {
        atMost[leader] = mostAhead;
      }
      atLeast[leader] = Math.min(atLeast[leader], ahead);
    }
    return statusChange();
  }

  private Optional<String> statusChange() {
    long behind = reached();
    long ahead = -notPassed();
    long off = Math.max(behind, ahead);
    boolean isWrong = off > (wrong ? AGREEING_MILLIS : Limits.CLOCK_DRIFT_MILLIS);
    if (isWrong == wrong) {
      return Optional.empty();
    }
    wrong = isWrong;
    return Optional.of(
        wrong
            ? "this node's clock is %d s %s the other members' clocks; correct it"
                .formatted(off / 1_000, behind > ahead ? "behind" : "ahead of")
            : "this node's clock agrees with the other members' clocks again");
  }

  /** Returns the time against which a voter validates a child of this parent. */
  synchronized long present(long parentMillis, long nowMillis) {
    long max = Math.max(parentMillis, nowMillis) + MAX_MOVED_MILLIS;
    return Math.max(nowMillis, Math.min(nowMillis + reached(), max));
  }

  /** Returns the timestamp for this node's block. The caller uses the parent's if that is later. */
  synchronized long timestamp(View view, long parentMillis, long nowMillis) {
    if (isLongAfter(view, decided)) {
      // All members have led without a decision. In case the clocks are the cause, use the parent's
      // timestamp, which every member accepts.
      return parentMillis;
    }
    long theirs = notPassed();
    if (theirs < -AGREEING_MILLIS) {
      return (nowMillis + theirs) / BORROWED_MILLIS * BORROWED_MILLIS;
    }
    return nowMillis % BORROWED_MILLIS == 0 ? nowMillis - 1 : nowMillis;
  }

  /**
   * Returns the largest offset from the local clock that at least one honest member's clock has
   * certainly reached.
   */
  private long reached() {
    return ofOneHonest(atLeast, -1);
  }

  /**
   * Returns the smallest offset from the local clock that at least one honest member's clock has
   * certainly not passed.
   */
  private long notPassed() {
    return ofOneHonest(atMost, 1);
  }

  /**
   * Adds up the members' stakes in the order of their clock offsets, and returns the offset at
   * which the sum must include an honest member.
   *
   * @param step 1 to count from the lowest, -1 from the highest
   */
  private long ofOneHonest(long[] differences, int step) {
    long[] sorted = differences.clone();
    Arrays.sort(sorted);
    long[] stakes = new long[sorted.length];
    for (int member = 0; member < differences.length; member++) {
      stakes[Arrays.binarySearch(sorted, differences[member])] += committee.member(member).stake();
    }
    int at = step > 0 ? 0 : sorted.length - 1;
    long weight = stakes[at];
    while (weight < committee.oneHonest()) {
      at += step;
      weight += stakes[at];
    }
    return sorted[at];
  }
}
