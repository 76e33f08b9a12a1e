package io.hotshot4j.core;

import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.internal.SlowLinkTransitTime;
import io.hotshot4j.core.rules.LeaderSchedule;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/**
 * Computes the adaptive view timeout and related waits from the outcome of each leader's last view.
 * A wait grows only on evidence that faulty members cannot produce. {@code doc/spec/safety.md} has
 * the proof (L12).
 */
final class AdaptiveTimeoutRule {
  /** The ratio of a timeout to the duration that it is derived from. */
  static final int FACTOR = 4;

  /**
   * The shortest view timeout. It is also how long a voter waits for a missing ancestor before it
   * asks the leader.
   */
  static final long SHORTEST_NANOS = 100_000_000L;

  private static final long SECOND = 1_000_000_000L;

  /**
   * The number of a leader's consecutive views without a proposal or heartbeat after which members
   * may stop waiting for it. One is not enough, because the leader's link may only be busy with a
   * payload.
   */
  private static final int SILENT_VIEWS = 3;

  /**
   * How long the duration of a view with a large payload is remembered. It must expire, because its
   * leader may never propose another large payload.
   */
  private static final long PAYLOAD_MEMORY_NANOS = 300 * SECOND;

  /** The outcome of a leader's last view. */
  private static final class Turn {
    long durationNanos;

    /**
     * The time of this leader's last view that counts as evidence of a slow network, and so can
     * raise the timeout. It excludes delays that other, faulty members could have caused.
     */
    long slowNanos;

    boolean failed;
    boolean silent;

    /** The number of views in a row that have failed without any sign from the leader. */
    int silentViews;

    /**
     * The time from when the proposal was due until it was certified, or {@code Long.MAX_VALUE} if
     * the view has no certificate.
     */
    long certifiedNanos = Long.MAX_VALUE;

    /** Whether the leader was building and the view did not succeed within its timeout. */
    boolean overran;

    long excessNanos;

    /**
     * The duration of the leader's last view with a large payload, or 0 if that was below the base
     * timeout. It counts until {@code payloadExpiryNanos}.
     */
    long payloadNanos;

    long payloadExpiryNanos;
  }

  private final Committee committee;
  private final LeaderSchedule leaders;
  private final long minimumNanos;
  private final long maximumNanos;
  private final Turn[] turns;
  private final CertificationLatency latency;

  /**
   * The last recorded outcome of each leader, encoded as twice the view number, plus 1 if the view
   * failed. A failure is new only if its code is higher.
   */
  private final long[] outcomes;

  private long slowNanos;
  private int grants;

  /** The latency estimated from a measured round trip. */
  private long probedNanos;

  /** Creates a rule without measurements. No timeout exceeds {@code maximumNanos}. */
  AdaptiveTimeoutRule(Committee committee, LeaderSchedule leaders, long maximumNanos) {
    this.committee = committee;
    this.leaders = leaders;
    this.maximumNanos = maximumNanos;
    // A larger committee gets a lower minimum, because more consecutive leaders can be faulty.
    minimumNanos = committee.size() <= 16 ? SECOND : SECOND / 2;
    turns = Stream.generate(Turn::new).limit(committee.size()).toArray(Turn[]::new);
    latency = new CertificationLatency(committee);
    outcomes = new long[committee.size()];
  }

  /** Returns this leader's timeout after so many failed views since the last decision. */
  long timeoutNanos(int leader, int failedViews) {
    int failedRounds = Math.min(failedViews / turns.length, 17); // 17 doublings exceed any maximum.
    if (failedRounds > 0) {
      return fullNanos(minimumNanos << failedRounds);
    }
    if (!turns[leader].silent) {
      return fullNanos(minimumNanos(turns[leader], failedViews));
    }
    // Until the latency has been measured, give even an unresponsive leader the minimum timeout,
    // because a message may take any time.
    long least = latency.guessedNanos() >= 0 ? 0 : minimumNanos;
    return Math.min(Math.max(least, overdueNanos()), maximumNanos);
  }

  /**
   * Returns the minimum view timeout for the leader whose last view {@code turn} describes. It is
   * halved with each failed view, but not below a multiple of that last view's duration, nor below
   * the time that the leader needs to signal that it is building a block and to broadcast two
   * certificates with its proposal. It never exceeds its initial value.
   */
  private long minimumNanos(Turn turn, int failedViews) {
    long least =
        ExtendableViewTimer.HEARTBEAT_NANOS * 5 / 4
            + 2 * SlowLinkTransitTime.certificateBroadcastNanos(turns.length);
    long needed = Math.max(FACTOR * turn.durationNanos, least);
    return Math.max(halvedNanos(failedViews), Math.min(minimumNanos, needed));
  }

  private long halvedNanos(int failedViews) {
    return minimumNanos >> Math.min(failedViews, Long.SIZE - 1);
  }

  /**
   * Returns the base timeout: the minimum plus a multiple of the latency. It suffices for a view in
   * which everything that faulty members can withhold must be fetched.
   */
  private long baseNanos(long minimum) {
    return minimum + 2 * FACTOR * latencyNanos();
  }

  private long latencyNanos() {
    return Math.max(probedNanos, latency.provenNanos());
  }

  /**
   * Records a measured round-trip time, so that a view's timeout covers {@link #FACTOR} round
   * trips.
   */
  void setRoundTrip(long nanos) {
    probedNanos = Math.max(0, Math.min(nanos, maximumNanos) - SHORTEST_NANOS) / 2;
  }

  private long fullNanos(long minimum) {
    return Math.min(Math.max(baseNanos(minimum), FACTOR * slowNanos), maximumNanos);
  }

  /**
   * Returns whether this leader's timeout is shorter than normal, because each failed view halves
   * the minimum timeout.
   */
  boolean isShortened(int leader, int failedViews) {
    return fullNanos(minimumNanos(turns[leader], failedViews)) < fullNanos(minimumNanos);
  }

  /**
   * Returns the least timeout for a payload of this length. It follows from the views with large
   * payloads alone, because the quick views between them say nothing about the bandwidth.
   */
  long payloadTimeoutNanos(int bytes, long now) {
    long transit = SlowLinkTransitTime.nanos(bytes);
    if (transit == 0) {
      return 0;
    }
    long proven = provenNanos(turn -> now - turn.payloadExpiryNanos < 0 ? turn.payloadNanos : 0);
    return Math.min(FACTOR * Math.min(proven, transit), maximumNanos);
  }

  /** Records the duration of a view with a proposal, or its timeout if it has failed. */
  void payloadEnded(int leader, int bytes, long nanos, long now) {
    if (bytes > SlowLinkTransitTime.PROMPT_BYTES) {
      turns[leader].payloadNanos = nanos < baseNanos(minimumNanos) ? 0 : nanos;
      turns[leader].payloadExpiryNanos = now + PAYLOAD_MEMORY_NANOS;
    }
  }

  /** Returns how long a message that a view needs may be in transit. */
  long overdueNanos() {
    return SHORTEST_NANOS + 2 * latencyNanos();
  }

  /** Returns how long to wait before this member's proposal or vote is first retransmitted. */
  long retransmitNanos(int failedViews) {
    long halved = halvedNanos(failedViews);
    // Cap the wait that follows from the provisional latency estimate, which faulty members can
    // raise: the first few measurements may shorten the default wait, but not lengthen it.
    long most = halved * 9 / 10;
    long guessed = latency.guessedNanos();
    return Math.max(
        guessed < 0 ? most : Math.min(most, halved / 4 + votingNanos(guessed)),
        halved / 4 + votingNanos(latencyNanos()));
  }

  /**
   * Returns the time to allow for voting at this latency. Small latencies get a higher multiple,
   * because the views of distant leaders take several times as long as the estimate.
   */
  private static long votingNanos(long latencyNanos) {
    return 5 * latencyNanos + Math.min(15 * latencyNanos, 2 * SHORTEST_NANOS);
  }

  /**
   * Returns the extra time for the view of a leader that is still building its block. That is all
   * of {@code buildNanos} if so many leaders build slowly that one must be honest. Otherwise it is
   * limited to what the other leaders' last views have left of a shared time budget.
   */
  long extensionNanos(int leader, long buildNanos) {
    long left = Math.max(0, (turns.length - 4) / 3) * baseNanos(minimumNanos) * 2 / 5;
    for (Turn turn : turns) {
      left -= turn == turns[leader] ? 0 : turn.excessNanos;
    }
    return provesSlowBuilds(leader) ? buildNanos : Math.max(0, Math.min(buildNanos, left));
  }

  private boolean provesSlowBuilds(int leader) {
    return stakeOf(turn -> turn.overran || turn == turns[leader])
        > (committee.totalStake() - 1) / 3;
  }

  /**
   * Records whether a view failed or ran late while its leader was building a block, and by how
   * much it exceeded its deadline. Once so many leaders have overrun that one must be honest,
   * leaders get the full build time. After two such views, enough to decide a block, the overruns
   * are cleared.
   */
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

  /**
   * Returns whether this leader's last view failed without a heartbeat or an acceptable proposal,
   * and it has shown no sign of life since.
   */
  boolean isSilent(int leader) {
    return turns[leader].silent;
  }

  void setSilent(int leader, boolean silent) {
    turns[leader].silent = silent;
    turns[leader].silentViews = silent ? turns[leader].silentViews : 0;
  }

  /** Records that a leader's view has failed without a proposal or a heartbeat. */
  void stayedSilent(int leader) {
    turns[leader].silentViews = Math.min(turns[leader].silentViews + 1, SILENT_VIEWS);
  }

  /**
   * Returns whether this leader has been silent in so many consecutive views that members may stop
   * waiting for it.
   */
  boolean staysSilent(int leader) {
    return turns[leader].silentViews == SILENT_VIEWS;
  }

  /**
   * Returns whether other leaders with a quorum of the stake have had their last proposals
   * certified in less than this time. If so, the chain can do without this member as a leader.
   */
  boolean othersAreCertifiedWithin(int member, long nanos) {
    return stakeOf(turn -> turn == turns[member] || turn.certifiedNanos >= nanos)
        <= (committee.totalStake() - 1) / 3;
  }

  /**
   * Records that members did not wait for this leader's view, so it does not count as slow.
   * Otherwise faulty leaders could add their own slow views to it and raise the timeout.
   */
  void waived(int leader) {
    turns[leader].slowNanos = 0;
    updateSlowDuration();
  }

  /** Records the time that a leader's certified view has taken, or negative if unknown. */
  void certifiedAfter(int leader, long nanos) {
    Turn turn = turns[leader];
    turn.certifiedNanos = nanos >= 0 ? nanos : Math.min(turn.certifiedNanos, Long.MAX_VALUE - 1);
  }

  /** Gives a leader that has reconnected the normal timeout. Its recorded durations stay. */
  void reconnected(int leader) {
    setSilent(leader, false);
    turns[leader].failed = false;
  }

  /**
   * Records a certified view. Faulty members can stretch an honest leader's view up to the base
   * timeout, so if a view was shorter than that, only its build time is evidence for raising the
   * timeout.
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
      long sample = Math.max(0, Math.min(votingNanos, SECOND) - SHORTEST_NANOS);
      // Attribute the latency sample to the leader and to the next leader, which collects the
      // votes. If votes are broadcast, only the leader can delay the certificate, so it takes both
      // roles.
      boolean everyone = turns.length <= Limits.VOTE_TO_EVERYONE_MEMBERS;
      latency.add(leader, everyone ? leader : leaders.leader(view.next()), sample);
    }
    updateSlowDuration();
  }

  /**
   * Records that the views between these two failed, and returns whether that is new. A view whose
   * timeout was shortened by earlier failures is no evidence for raising the timeout, because
   * faulty leaders can cause such failures.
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
        turn.slowNanos = isShortened(leader, failedViews) ? 0 : full;
        turn.durationNanos = full;
        turn.failed = true;
        turn.certifiedNanos = Long.MAX_VALUE;
        updateSlowDuration();
        isNew = true;
      }
    }
    return isNew;
  }

  /** Takes over the previous epoch's measurements of the members that remain. */
  void inherit(AdaptiveTimeoutRule previous) {
    int[] seats = new int[previous.turns.length];
    for (int before = 0; before < seats.length; before++) {
      seats[before] = committee.indexOf(previous.committee.member(before).key()).orElse(-1);
      if (seats[before] >= 0) {
        turns[seats[before]] = previous.turns[before];
      }
    }
    latency.inherit(previous.latency, seats);
    probedNanos = previous.probedNanos;
    updateSlowDuration();
  }

  private void updateSlowDuration() {
    slowNanos = provenNanos(turn -> turn.slowNanos);
  }

  /**
   * Returns the longest duration that is reached or exceeded by leaders with more than a third of
   * the stake, and thus by an honest one.
   */
  private long provenNanos(ToLongFunction<Turn> duration) {
    long proven = 0;
    long missed = Long.MAX_VALUE;
    for (Turn each : turns) {
      long candidate = duration.applyAsLong(each);
      if (candidate > proven && candidate < missed) {
        boolean enough =
            stakeOf(turn -> duration.applyAsLong(turn) >= candidate) > committee.totalStake() / 3;
        proven = enough ? candidate : proven;
        missed = enough ? missed : candidate;
      }
    }
    return proven;
  }

  private long stakeOf(Predicate<Turn> counts) {
    long stake = 0;
    for (int member = 0; member < turns.length; member++) {
      stake += counts.test(turns[member]) ? committee.member(member).stake() : 0;
    }
    return stake;
  }
}
