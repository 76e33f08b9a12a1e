package io.hotshot4j.sim.check;

import io.hotshot4j.sim.kit.Violation;

/**
 * I-10: a healed network decides a block within a bounded number of views, and nothing is decided
 * while less than a quorum is running.
 */
public final class LivenessChecker {
  private static final String NAME = "I-10 liveness";

  /** In which a missing block is found although several members asked for it are dead. */
  private static final long FETCHING_NANOS = 30_000_000_000L;

  /**
   * Returns the most views that a healed network of this size may take to decide. The bound depends
   * on the view timeout because requests for blocks are retried after seconds, however short a view
   * is.
   */
  public static long mostViews(int members, long viewTimeoutNanos) {
    return 6L * members + 24 + FETCHING_NANOS / viewTimeoutNanos;
  }

  private int members;
  private long mostViewsSeen;

  LivenessChecker(int members) {
    this.members = members;
  }

  /** Allows for the committee of another epoch. */
  void onCommittee(int size) {
    members = Math.max(members, size);
  }

  /** Checks the number of views between healing and the first decision. */
  public void onRecovered(long views, long viewTimeoutNanos) {
    mostViewsSeen = Math.max(mostViewsSeen, views);
    long most = mostViews(members, viewTimeoutNanos);
    Violation.unless(
        views <= most,
        NAME,
        () -> "decided " + views + " views after healing, at most " + most + " allowed");
  }

  /** Returns the number of views between healing and the first decision. */
  public long viewsToRecover() {
    return mostViewsSeen;
  }

  /** Checks that the height did not change during a period without a quorum. */
  public void onNoQuorum(long before, long after) {
    Violation.unless(
        before == after, NAME, () -> "decided without a quorum: height " + before + " -> " + after);
  }
}
