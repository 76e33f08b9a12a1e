package io.hotshot4j.state.internal.front;

/**
 * Limits the time for checking requests that are then refused as excess load. Only a check tells a
 * request's priority, but it competes with blocks for the backend and the cache.
 */
final class RefusalBudget {
  /** Such checks get one part in so many of one thread's time. */
  private static final int PARTS = 8;

  private static final long BURST_NANOS = 1_000_000_000L;

  private long usedUntilNanos;

  RefusalBudget(long nowNanos) {
    this.usedUntilNanos = nowNanos;
  }

  /** The debt is limited, because a check may have waited through an outage of the backend. */
  void charge(long startNanos, long endNanos) {
    long debt = Math.max(0, usedUntilNanos - endNanos) + PARTS * (endNanos - startNanos);
    usedUntilNanos = endNanos + Math.min(debt, 2 * BURST_NANOS);
  }

  boolean isSpent(long nowNanos) {
    return usedUntilNanos - nowNanos > BURST_NANOS;
  }
}
