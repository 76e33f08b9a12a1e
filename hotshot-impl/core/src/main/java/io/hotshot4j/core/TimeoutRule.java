package io.hotshot4j.core;

import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.rules.LeaderSchedule;
import java.util.Arrays;
import java.util.stream.IntStream;

/**
 * Derives view timeouts from the duration of each leader's last view. A failed view counts with the
 * full timeout.
 *
 * <p>The timeout is {@link #FACTOR} times the duration that leaders with more than a third of the
 * stake reached. Faulty leaders alone therefore cannot raise it, and it grows by that factor
 * whenever such leaders fail, whether or not other leaders get their blocks decided. {@code
 * doc/spec/safety.md} has the proof.
 */
final class TimeoutRule {
  /** The ratio of a timeout to the duration that it is derived from. */
  static final int FACTOR = 4;

  /** No timeout is shorter. */
  static final long SHORTEST_NANOS = 100_000_000L;

  /** Tolerates a short pause of the leader's process, or a leader that is far away. */
  private static final long MINIMUM_NANOS = 1_000_000_000L;

  /** Larger committees have half of the minimum, because more leaders in a row can be faulty. */
  private static final int SMALL_COMMITTEE = 16;

  /** Turns the minimum into more than the longest timeout that can be configured. */
  private static final int MOST_DOUBLINGS = 17;

  private static final long UNMEASURED = -1;

  private final Committee committee;
  private final LeaderSchedule leaders;
  private final long minimumNanos;
  private final long maximumNanos;

  // By leader: its last view whose outcome is known, and that outcome.
  private final long[] lastView;
  private final long[] duration;
  private final boolean[] failed;
  private final boolean[] silent;

  /** Keeps a repeated certificate from counting again after its leader has reconnected. */
  private final long[] lastFailedView;

  /** The members by descending duration. */
  private final int[] slowestFirst;

  /** The duration that leaders with more than a third of the stake reached. */
  private long slowNanos;

  /** The duration that more than two thirds of the measured leaders reached, by stake. */
  private long typicalNanos = UNMEASURED;

  /** Creates a rule without measurements. No timeout exceeds {@code maximumNanos}. */
  TimeoutRule(Committee committee, LeaderSchedule leaders, long maximumNanos) {
    int members = committee.size();
    this.committee = committee;
    this.leaders = leaders;
    this.maximumNanos = maximumNanos;
    minimumNanos = members <= SMALL_COMMITTEE ? MINIMUM_NANOS : MINIMUM_NANOS / 2;
    lastView = new long[members];
    lastFailedView = new long[members];
    duration = new long[members];
    Arrays.fill(duration, UNMEASURED);
    failed = new boolean[members];
    silent = new boolean[members];
    slowestFirst = IntStream.range(0, members).toArray();
  }

  /**
   * Returns how long to wait for the certificate of a view of this leader.
   *
   * @param failedViews the number of views that have failed since the last decision
   */
  long timeoutNanos(int leader, int failedViews) {
    int failedRounds = failedViews / committee.size();
    if (failedRounds > 0) {
      long backoff = minimumNanos << Math.min(failedRounds, MOST_DOUBLINGS);
      return limited(Math.max(backoff, FACTOR * slowNanos));
    }
    if (silent[leader]) {
      return limited(overdueNanos());
    }
    long halved = halvedMinimumNanos(failedViews);
    long minimum = Math.max(halved, Math.min(minimumNanos, FACTOR * duration[leader]));
    return limited(Math.max(minimum, FACTOR * slowNanos));
  }

  private long limited(long nanos) {
    return Math.min(Math.max(nanos, SHORTEST_NANOS), maximumNanos);
  }

  /** The timeout of a leader that is not silent, while no view has failed. */
  private long fullNanos() {
    return limited(Math.max(minimumNanos, FACTOR * slowNanos));
  }

  /** Returns twice the typical duration of a view, or 0 before the first measurement. */
  long overdueNanos() {
    return Math.max(0, 2 * typicalNanos);
  }

  /**
   * Returns how long to wait before a statement is first retransmitted. On a wide-area network, the
   * views of distant leaders take more than twice the typical duration.
   */
  long retransmitNanos(int failedViews) {
    return typicalNanos == UNMEASURED
        ? halvedMinimumNanos(failedViews) * 4 / 5
        : Math.max(3 * typicalNanos, halvedMinimumNanos(failedViews) / 4);
  }

  private long halvedMinimumNanos(int failedViews) {
    return minimumNanos >> Math.min(failedViews, Long.SIZE - 1);
  }

  /** Returns whether the last view of this leader failed. */
  boolean hasFailed(int leader) {
    return failed[leader];
  }

  /** Returns whether this leader's last view failed without a sign that it can lead. */
  boolean isSilent(int leader) {
    return silent[leader];
  }

  /** Records whether a leader is silent. */
  void setSilent(int leader, boolean isSilent) {
    silent[leader] = isSilent;
  }

  /** Gives a leader that has reconnected the normal timeout. Its recorded duration stays. */
  void reconnected(int leader) {
    silent[leader] = false;
    failed[leader] = false;
  }

  /** Records that a view was certified whose duration this replica has not measured. */
  void certified(View view) {
    int leader = leaders.leader(view);
    lastView[leader] = view.value();
    silent[leader] = false;
    failed[leader] = false;
    if (duration[leader] >= minimumNanos) {
      record(leader, UNMEASURED); // It may stand for a failure.
    }
  }

  /** Records the time from when the proposal of a view was due until it was certified. */
  void certified(View view, long nanos) {
    int leader = leaders.leader(view);
    lastView[leader] = view.value();
    failed[leader] = false;
    silent[leader] = false;
    record(leader, Math.min(nanos, fullNanos()));
  }

  /** Records that the views between these two failed, and returns whether that is new. */
  boolean failedBetween(View before, View after) {
    boolean isNew = false;
    long nanos = fullNanos();
    long first = Math.max(before.value() + 1, after.value() - committee.size());
    for (long view = first; view < after.value(); view++) {
      int leader = leaders.leader(new View(view));
      if (view > lastView[leader] || view == lastView[leader] && view > lastFailedView[leader]) {
        lastView[leader] = view;
        lastFailedView[leader] = view;
        failed[leader] = true;
        record(leader, nanos);
        isNew = true;
      }
    }
    return isNew;
  }

  /** Takes over a leader's last view in the previous epoch. Call {@link #summarize} afterwards. */
  void inherit(int leader, TimeoutRule previous, int before) {
    duration[leader] = previous.duration[before];
    failed[leader] = previous.failed[before];
    silent[leader] = previous.silent[before];
  }

  private void record(int leader, long nanos) {
    duration[leader] = nanos;
    summarize();
  }

  /** Updates the slow and the typical duration. */
  void summarize() {
    sort();
    long measured = 0;
    for (int member = 0; member < duration.length; member++) {
      measured += duration[member] == UNMEASURED ? 0 : committee.member(member).stake();
    }
    slowNanos = reachedByMoreThan(committee.totalStake() / 3);
    typicalNanos = reachedByMoreThan(2 * measured / 3);
  }

  /** An insertion sort, which is linear if only one duration has changed. */
  private void sort() {
    for (int i = 1; i < slowestFirst.length; i++) {
      int member = slowestFirst[i];
      int place = i;
      for (; place > 0 && duration[slowestFirst[place - 1]] < duration[member]; place--) {
        slowestFirst[place] = slowestFirst[place - 1];
      }
      slowestFirst[place] = member;
    }
  }

  private long reachedByMoreThan(long stake) {
    long weight = 0;
    for (int member : slowestFirst) {
      weight += committee.member(member).stake();
      if (weight > stake) {
        return duration[member];
      }
    }
    return UNMEASURED;
  }
}
