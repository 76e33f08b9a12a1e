package io.hotshot4j.core;

import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.rules.LeaderSchedule;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/**
 * Derives the waits of a view from each leader's last view. A wait grows only on evidence that
 * faulty members cannot produce. {@code doc/spec/safety.md} has the proof (L12).
 */
final class TimeoutRule {
  /** The ratio of a timeout to the duration that it is derived from. */
  static final int FACTOR = 4;

  /** No timeout is shorter, and a voter waits this long for an ancestor that it lacks. */
  static final long SHORTEST_NANOS = 100_000_000L;

  private static final long SECOND = 1_000_000_000L;
  private static final ToLongFunction<Turn> LATENCY = turn -> turn.latencyNanos;
  private static final ToLongFunction<Turn> OVERRAN = turn -> turn.overran ? 1 : 0;

  /** The outcome of a leader's last view. */
  private static final class Turn {
    long durationNanos;

    /** The part of the duration that counts towards the backoff. */
    long slowNanos;

    /** The time from proposal to certificate, less a voter's wait; negative until measured. */
    long latencyNanos = -1;

    boolean failed;
    boolean silent;

    /** Whether the leader was building and the view did not succeed within its timeout. */
    boolean overran;

    long excessNanos;
  }

  private final Committee committee;
  private final LeaderSchedule leaders;
  private final long minimumNanos;
  private final long maximumNanos;
  private final Turn[] turns;

  /** By leader: twice its last view, plus 1 if that failed. Only a higher outcome is news. */
  private final long[] outcomes;

  private long slowNanos;
  private long latencyNanos = -1;
  private int grants;

  /** Creates a rule without measurements. No timeout exceeds {@code maximumNanos}. */
  TimeoutRule(Committee committee, LeaderSchedule leaders, long maximumNanos) {
    this.committee = committee;
    this.leaders = leaders;
    this.maximumNanos = maximumNanos;
    // In a larger committee, more leaders in a row can be faulty.
    minimumNanos = committee.size() <= 16 ? SECOND : SECOND / 2;
    turns = Stream.generate(Turn::new).limit(committee.size()).toArray(Turn[]::new);
    outcomes = new long[committee.size()];
  }

  /** Returns this leader's timeout after so many failed views since the last decision. */
  long timeoutNanos(int leader, int failedViews) {
    int failedRounds = Math.min(failedViews / turns.length, 17); // Exceeds any maximum.
    if (failedRounds > 0) {
      return fullNanos(minimumNanos << failedRounds);
    }
    if (!turns[leader].silent) {
      return fullNanos(minimumNanos(turns[leader], failedViews));
    }
    // Before the first measurement, a message may take any time.
    return Math.min(stakeReaching(0, LATENCY) > 0 ? overdueNanos() : minimumNanos, maximumNanos);
  }

  /** The minimum is halved after each failed view, but leaves time for a first heartbeat. */
  private long minimumNanos(Turn turn, int failedViews) {
    long needed = Math.max(FACTOR * turn.durationNanos, ViewClock.HEARTBEAT_NANOS * 5 / 4);
    return Math.max(halvedNanos(failedViews), Math.min(minimumNanos, needed));
  }

  private long halvedNanos(int failedViews) {
    return minimumNanos >> Math.min(failedViews, Long.SIZE - 1);
  }

  /** Covers a view in which everything that faulty members can withhold must be recovered. */
  private long baseNanos(long minimum) {
    return minimum + 2 * FACTOR * Math.max(0, latencyNanos);
  }

  private long fullNanos(long minimum) {
    return Math.min(Math.max(baseNanos(minimum), FACTOR * slowNanos), maximumNanos);
  }

  /** Returns how long a message that a view needs may be in transit. */
  long overdueNanos() {
    return SHORTEST_NANOS + 2 * Math.max(0, latencyNanos);
  }

  /** Returns how long to wait before a statement is first retransmitted. */
  long retransmitNanos(int failedViews) {
    long halved = halvedNanos(failedViews);
    // The first few measurements may shorten the wait, but not lengthen it.
    long most = latencyNanos < 0 ? halved * 9 / 10 : Long.MAX_VALUE;
    long latency = reachedByMoreThan(2 * stakeReaching(0, LATENCY) / 3, LATENCY);
    // Once there is any latency, the views of distant leaders take several times as long.
    long spread = Math.min(15 * latency, 2 * SHORTEST_NANOS);
    return latency < 0 ? most : Math.min(most, halved / 4 + 5 * latency + spread);
  }

  /**
   * Returns the time that a leader gets for building: {@code buildNanos} if an honest member's
   * build is provably slow, or else the rest of a budget that all leaders of a round share.
   */
  long extensionNanos(int leader, long buildNanos) {
    long left = Math.max(0, (turns.length - 4) / 3) * baseNanos(minimumNanos) * 2 / 5;
    for (Turn turn : turns) {
      left -= turn == turns[leader] ? 0 : turn.excessNanos;
    }
    return provesSlowBuilds(leader) ? buildNanos : Math.max(0, Math.min(buildNanos, left));
  }

  private boolean provesSlowBuilds(int leader) {
    long own = turns[leader].overran ? 0 : committee.member(leader).stake();
    return own + stakeReaching(1, OVERRAN) > (committee.totalStake() - 1) / 3;
  }

  /** Records how a view ended. A proof of slow builds is good for the two views of a decision. */
  void ended(int leader, boolean overran, long excessNanos) {
    turns[leader].excessNanos = excessNanos;
    if (!overran || !provesSlowBuilds(leader)) {
      turns[leader].overran = overran;
      grants = overran ? 0 : grants;
    } else if (++grants >= 2) {
      Stream.of(turns).forEach(turn -> turn.overran = false);
    }
  }

  boolean hasFailed(int leader) {
    return turns[leader].failed;
  }

  /** Returns whether this leader's last view failed without a sign that it can lead. */
  boolean isSilent(int leader) {
    return turns[leader].silent;
  }

  void setSilent(int leader, boolean silent) {
    turns[leader].silent = silent;
  }

  /** Gives a leader that has reconnected the normal timeout. Its recorded durations stay. */
  void reconnected(int leader) {
    turns[leader].silent = false;
    turns[leader].failed = false;
  }

  /**
   * Records a certified view. Faulty members can stretch an honest leader's view up to the base
   * timeout, so of a shorter view only the build counts as slow.
   *
   * @param nanos the time since the proposal was due, or 0 if unknown
   * @param buildNanos the time for which the leader sent heartbeats
   * @param votingNanos the time since the proposal arrived, or negative if unknown
   */
  void certified(View view, long nanos, long buildNanos, long votingNanos) {
    int leader = leaders.leader(view);
    outcomes[leader] = 2 * view.value();
    reconnected(leader);
    Turn turn = turns[leader];
    turn.durationNanos = Math.min(nanos, fullNanos(minimumNanos));
    turn.slowNanos = Math.max(buildNanos, nanos < baseNanos(minimumNanos) ? 0 : turn.durationNanos);
    if (votingNanos >= 0) {
      turn.latencyNanos = Math.max(0, Math.min(votingNanos, SECOND) - SHORTEST_NANOS);
    }
    summarize();
  }

  /**
   * Records that the views between these two failed, and returns whether that is new. A view whose
   * minimum was halved does not count as slow, because faulty leaders can cause that.
   */
  boolean failedBetween(View before, View after, int failedViews) {
    boolean isNew = false;
    long full = fullNanos(minimumNanos);
    long first = Math.max(before.value() + 1, after.value() - turns.length);
    for (long view = first; view < after.value(); view++) {
      int leader = leaders.leader(new View(view));
      if (2 * view + 1 > outcomes[leader]) {
        outcomes[leader] = 2 * view + 1;
        Turn turn = turns[leader];
        turn.slowNanos = fullNanos(minimumNanos(turn, failedViews)) < full ? 0 : full;
        turn.durationNanos = full;
        turn.failed = true;
        summarize();
        isNew = true;
      }
    }
    return isNew;
  }

  /** Takes over a leader's last view in the previous epoch. Call {@link #summarize} afterwards. */
  void inherit(int leader, TimeoutRule previous, int before) {
    turns[leader] = previous.turns[before];
  }

  /** A faulty member can delay the certificates of two views: as leader and as collector. */
  void summarize() {
    slowNanos = reachedByMoreThan(committee.totalStake() / 3, turn -> turn.slowNanos);
    latencyNanos = reachedByMoreThan(2 * committee.totalStake() / 3, LATENCY);
  }

  /** Returns the highest value that leaders with more than this stake have reached, or -1. */
  private long reachedByMoreThan(long stake, ToLongFunction<Turn> value) {
    long reached = -1;
    long missed = Long.MAX_VALUE;
    for (Turn turn : turns) {
      long candidate = value.applyAsLong(turn);
      if (candidate > reached && candidate < missed) {
        boolean enough = stakeReaching(candidate, value) > stake;
        reached = enough ? candidate : reached;
        missed = enough ? missed : candidate;
      }
    }
    return reached;
  }

  private long stakeReaching(long least, ToLongFunction<Turn> value) {
    long stake = 0;
    for (int member = 0; member < turns.length; member++) {
      stake += value.applyAsLong(turns[member]) >= least ? committee.member(member).stake() : 0;
    }
    return stake;
  }
}
