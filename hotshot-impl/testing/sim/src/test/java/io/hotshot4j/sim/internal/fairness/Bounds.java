package io.hotshot4j.sim.internal.fairness;

import io.hotshot4j.sim.kit.VirtualTime;
import java.util.function.LongToIntFunction;
import java.util.stream.IntStream;

/**
 * The guarantees of a timely network.
 *
 * @param round the number of consecutive views in which every member leads
 * @param settlingViews the views after the network has become timely in which nothing is required
 * @param shareViews the most views between two rounds in which honest leaders with more than a
 *     third of the stake have a decided block
 * @param everyLeader whether each honest leader has a decided block in any three consecutive turns
 * @param transactionViews the most views from the submission of a transaction to its decision
 * @param viewNanos the longest that a view makes a transaction wait, apart from validation
 * @param heartbeatNanos the most that false heartbeats add to that after an honest leader has
 *     overrun
 * @param roundNanos the longest that the views of any round make transactions wait, however many
 *     rounds have passed; unlimited unless the network and the application are quick
 */
record Bounds(
    int round,
    long settlingViews,
    long shareViews,
    boolean everyLeader,
    long transactionViews,
    long viewNanos,
    long heartbeatNanos,
    long roundNanos) {
  private static final long MILLI = VirtualTime.MILLI;

  /** An idle leader may wait this long although another member expects its block. */
  private static final long IDLE_NANOS = 250 * MILLI;

  /**
   * Derives the bounds from the properties of the network and the application, whatever the faulty
   * members do.
   */
  static Bounds of(Plan plan, LongToIntFunction leaders) {
    int members = plan.seating.size();
    int round = round(members, leaders);
    long delay = plan.delays.mostNanos() + plan.diskNanos;
    long minimum = members <= 16 ? 1_000 * MILLI : 500 * MILLI;
    long needed = IDLE_NANOS + neededNanos(plan, delay, minimum);
    int rounds = 2;
    for (long timeout = minimum; timeout < needed; timeout *= 4) {
      rounds++;
    }
    boolean everyLeader = delay <= 10 * MILLI && isQuickEnough(plan, minimum);
    long work = plan.application.mostBuildNanos() + plan.application.mostValidationNanos();
    boolean quick = delay <= 10 * MILLI && work < (members <= 16 ? 100 : 25) * MILLI;
    // The latency is what 4 messages and uneven validation take, less what a voter may wait anyway.
    long latency = Math.min(4 * delay + plan.application.mostValidationNanos(), 900 * MILLI);
    long base = minimum + 8 * latency;
    long timeout = quick ? base : Math.max(minimum, 4 * needed);
    long extension = plan.hasFalseHeartbeats() ? (members - 4) / 3 * base * 2 / 5 : 0;
    // With collectors, members may enter a view one retransmission late, and leave it so too.
    long retransmissions = quick && members > 16 ? minimum / 2 : 0;
    long propose =
        Math.max(plan.timing.minProposeTime().toNanos(), plan.pacing.spacing().toNanos());
    long faulty =
        IntStream.range(0, round)
            .filter(view -> plan.seating.isFaulty(leaders.applyAsInt(view)))
            .count();
    // A faulty leader costs two timeouts, and the repairs in the views before and after its own.
    long roundNanos =
        faulty * (2 * base + minimum)
            + 2 * extension
            + round * (IDLE_NANOS + propose + work + 6 * delay);
    return new Bounds(
        round,
        plan.unreliableNanos == 0 ? round : 2L * round,
        2L * rounds * round,
        everyLeader,
        // Three turns of the member that has the transaction, and a round for the decision.
        (everyLeader ? 4L : 2L * rounds + 1) * round,
        2 * (timeout + extension) + retransmissions + 6 * delay + IDLE_NANOS + propose,
        plan.timing.viewTimeout().toNanos() / 2,
        quick ? roundNanos : Long.MAX_VALUE);
  }

  /**
   * Returns whether the application leaves D below the minimum timeout. Slow blocks do if all
   * members validate them at the same time, and a block and its parent fit in one view.
   */
  private static boolean isQuickEnough(Plan plan, long minimum) {
    ApplicationTimes times = plan.application;
    boolean together = times.areEqual() && !(times.slowsFaultyBlocks() && plan.hidesBlocks());
    long slowest = together ? plan.timing.viewTimeout().toNanos() / 4 : minimum / 5;
    return times.mostBuildNanos() <= minimum / 5 && times.mostValidationNanos() <= slowest;
  }

  /** Returns the time that a busy honest leader's view needs, apart from validating its block. */
  private static long neededNanos(Plan plan, long delay, long minimum) {
    long undisturbed =
        plan.application.mostBuildNanos() + plan.application.unevenNanos() + 4 * delay;
    if (plan.seating.faulty().isEmpty()) {
      // A slower member may still be validating an earlier block.
      return undisturbed
          + (plan.application.areEqual() ? 0 : plan.application.mostValidationNanos());
    }
    // A member may have to fetch and validate the parent first. The measured latency can include
    // that.
    long request = Math.min(Math.max(2 * undisturbed, 100 * MILLI), 500 * MILLI) + 2 * delay;
    long typical = undisturbed + plan.application.mostValidationNanos();
    long retransmission = Math.min(Math.max(3 * typical, minimum / 4), 8_000 * MILLI) + 2 * delay;
    return typical + 2 * request + retransmission;
  }

  /** Returns the longest distance between two turns of a member. */
  private static int round(int members, LongToIntFunction leaders) {
    long[] last = new long[members];
    long longest = 0;
    for (long view = 1; view <= 50L * members; view++) {
      int leader = leaders.applyAsInt(view);
      longest = Math.max(longest, view - last[leader]);
      last[leader] = view;
    }
    return (int) longest;
  }
}
