package io.hotshot4j.sim.internal.fairness;

import io.hotshot4j.sim.kit.Violation;
import io.hotshot4j.sim.kit.VirtualTime;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongToIntFunction;
import java.util.function.Supplier;

/**
 * Checks that a timely network decides honest leaders' blocks and honest members' transactions
 * within its {@link Bounds}. It sees when views begin and what is decided, but no timers or
 * messages.
 */
final class FairnessChecker {
  static final String SHARE = "honest share";
  static final String TURNS = "honest turns";
  static final String TRANSACTION = "transaction wait";
  static final String VIEW = "view duration";
  static final String DRIFT = "round drift";

  private static final long MILLI = VirtualTime.MILLI;
  private static final int TURNS_FOR_A_BLOCK = 3;
  private static final int VALIDATIONS_PER_VIEW = 4;

  /** A leader sends its third heartbeat after this time. */
  private static final long SLOW_BUILD_NANOS = 300 * MILLI;

  private record Submission(long view, long nanos) {}

  private final Seating seating;
  private final LongToIntFunction leaders;
  private final Bounds bounds;

  /** By member: the view of its last decided block, and the turns that it has missed since. */
  private final long[] lastBlock;

  private final int[] missed;
  private final Map<Integer, Submission> waiting = new LinkedHashMap<>();
  private final NavigableMap<Long, Long> validationNanos = new TreeMap<>();
  private final NavigableMap<Long, Long> waitedNanos = new TreeMap<>();
  private final Set<Long> slowBuilds = new HashSet<>();
  private final Map<String, Double> usage = new TreeMap<>();

  /** The first view in which the bounds apply. */
  private long settledView = Long.MAX_VALUE;

  private long view;
  private long enteredNanos;
  private long decidedView;
  private long fairRoundEnd;

  /** The time that false heartbeats may still add. An honest leader that overruns renews it. */
  private long heartbeatNanos;

  FairnessChecker(Seating seating, LongToIntFunction leaders, Bounds bounds) {
    this.seating = seating;
    this.leaders = leaders;
    this.bounds = bounds;
    lastBlock = new long[seating.size()];
    missed = new int[seating.size()];
  }

  /** The network is timely from now on. */
  void onTimely() {
    settledView = view + bounds.settlingViews();
  }

  /**
   * Returns whether the bounds have been checked for this many views, and whatever was still owed
   * then has been delivered: a round of honest blocks, the waiting transactions, and a block of
   * each leader that had missed a turn.
   */
  boolean hasChecked(long views) {
    if (decidedView - views < settledView) {
      return false;
    }
    long end = settledView + views;
    for (int member = 0; member < missed.length; member++) {
      if (missed[member] > 0 && lastBlock[member] < end) {
        return false;
      }
    }
    return fairRoundEnd >= end && (waiting.isEmpty() || oldest().view() > end);
  }

  /** Returns whether the bounds apply to the current view. */
  boolean hasSettled() {
    return view >= settledView;
  }

  /** A leader has built a block that takes the slowest member this long to validate. */
  void onBuilt(long ofView, long nanos) {
    validationNanos.merge(ofView, nanos, Math::max);
  }

  /** A leader has started a build that takes this long. Those of faulty leaders take no time. */
  void onBuilding(long ofView, long nanos) {
    if (nanos >= SLOW_BUILD_NANOS) {
      slowBuilds.add(ofView);
    }
  }

  /** Whether the view that ends had a slow build and may have outlasted its timeout. */
  private boolean hasOverrun(long nanos) {
    boolean mayBeHalved = view > decidedView + 2;
    long timeout = mayBeHalved ? 350 : seating.size() <= 16 ? 1_000 : 500;
    return slowBuilds.remove(view) && nanos >= timeout * MILLI;
  }

  /** The first honest member has entered a view. */
  void onViewEntered(long next, long nowNanos) {
    if (view >= settledView && !waiting.isEmpty()) {
      long nanos = nowNanos - Math.max(enteredNanos, oldest().nanos());
      checkDuration(nanos, next - view);
      checkRound(nanos);
    }
    if (hasOverrun(nowNanos - enteredNanos)) {
      heartbeatNanos = 2 * bounds.heartbeatNanos();
    }
    view = next;
    enteredNanos = nowNanos;
    if (view <= settledView) {
      return;
    }
    long since = Math.max(fairRoundEnd, settledView);
    require(
        SHARE,
        view - since,
        bounds.shareViews(),
        () ->
            "in no %d consecutive views from %d to %d do honest leaders with more than a third of the stake have a decided block"
                .formatted(bounds.round(), since, view));
    if (!waiting.isEmpty()) {
      long submitted = oldest().view();
      require(
          TRANSACTION,
          view - Math.max(submitted, settledView),
          bounds.transactionViews(),
          () ->
              "a transaction of view %d is not decided in view %d; the bound is %d views"
                  .formatted(submitted, view, bounds.transactionViews()));
    }
  }

  private Submission oldest() {
    return waiting.values().iterator().next();
  }

  private void checkDuration(long nanos, long views) {
    long validation = 0;
    for (long each : validationNanos.subMap(view - 1, view + views).values()) {
      validation += each;
    }
    long usual = views * (bounds.viewNanos() + VALIDATIONS_PER_VIEW * validation);
    boolean heartbeats = seating.isFaulty(leaders.applyAsInt(view));
    long allowed =
        usual
            + (heartbeats && nanos > usual ? Math.min(heartbeatNanos, bounds.heartbeatNanos()) : 0);
    require(
        VIEW,
        nanos,
        allowed,
        () ->
            "view %d of member %d made a transaction wait %d ms; the bound is %d ms"
                .formatted(view, leaders.applyAsInt(view), nanos / MILLI, allowed / MILLI));
    heartbeatNanos -= Math.max(0, nanos - usual);
  }

  /** Waits that feed back into each other exceed a fixed limit for the round sooner or later. */
  private void checkRound(long nanos) {
    waitedNanos.put(view, nanos);
    waitedNanos.headMap(view - bounds.round(), true).clear();
    long sum = waitedNanos.values().stream().mapToLong(Long::longValue).sum();
    require(
        DRIFT,
        sum,
        bounds.roundNanos(),
        () ->
            "the round up to view %d made transactions wait %d ms; the bound is %d ms"
                .formatted(view, sum / MILLI, bounds.roundNanos() / MILLI));
  }

  /** The block of a view has been decided as the next one in the chain. */
  void onDecided(long ofView) {
    for (long skipped = Math.max(decidedView + 1, settledView); skipped < ofView; skipped++) {
      onMissed(leaders.applyAsInt(skipped), skipped);
    }
    decidedView = ofView;
    int leader = leaders.applyAsInt(ofView);
    lastBlock[leader] = ofView;
    missed[leader] = 0;
    long stake = 0;
    for (int member = 0; member < lastBlock.length; member++) {
      if (!seating.isFaulty(member) && lastBlock[member] > Math.max(0, ofView - bounds.round())) {
        stake += seating.stake(member);
      }
    }
    if (3 * stake > seating.totalStake()) {
      fairRoundEnd = ofView;
    }
  }

  private void onMissed(int leader, long turn) {
    if (bounds.everyLeader() && !seating.isFaulty(leader)) {
      require(
          TURNS,
          ++missed[leader],
          TURNS_FOR_A_BLOCK - 1,
          () ->
              "honest member %d has no decided block in %d consecutive turns, the last in view %d"
                  .formatted(leader, missed[leader], turn));
    }
  }

  /** An honest member has accepted a client's transaction. */
  void onSubmitted(int transaction, long nowNanos) {
    waiting.put(transaction, new Submission(view, nowNanos));
  }

  /** The member that accepted a transaction has decided it. */
  void onTransactionDecided(int transaction) {
    waiting.remove(transaction);
  }

  private void require(String name, long actual, long bound, Supplier<String> what) {
    usage.merge(name, (double) actual / bound, Math::max);
    Violation.unless(actual <= bound, name, what);
  }

  /** Returns the largest share of each bound that the run has used. */
  Map<String, Double> usage() {
    return Collections.unmodifiableMap(usage);
  }
}
