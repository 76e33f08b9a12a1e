package io.hotshot4j.state.internal.front;

import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * A clock that advances only while a queue is being served and still lacks capacity. It
 * distinguishes an overload from an outage, during which it stands still. Thread-safe.
 */
final class CongestedTimeCounter {
  /** A value that the congestion clock never passes. */
  static final long NEVER = Long.MAX_VALUE;

  private final LongSupplier nanoTime;
  private final int shortest;
  private long lastStepNanos;
  private volatile long totalNanos;

  CongestedTimeCounter(LongSupplier nanoTime, Duration lifetime) {
    this.nanoTime = nanoTime;
    this.shortest = QueueDelayEstimator.shortest(lifetime.toNanos());
    this.lastStepNanos = nanoTime.getAsLong() - QueueDelayEstimator.MAX_STEP_NANOS;
  }

  /** Notes that something was served from a queue of this length. */
  void onServed(int waiting) {
    if (waiting >= shortest) {
      onSaturated();
    }
  }

  /** Notes that the server has made progress, and has had no capacity to spare. */
  synchronized void onSaturated() {
    long now = nanoTime.getAsLong();
    long step = now - lastStepNanos;
    lastStepNanos = now;
    if (step < QueueDelayEstimator.MAX_STEP_NANOS) {
      totalNanos = totalNanos + step;
    }
  }

  /**
   * Returns the value that this clock will have once congestion has lasted for half the time until
   * a deadline, and for at least 3 s. Pass it to {@code hasPassed}.
   */
  long mark(long dueNanos) {
    return totalNanos
        + Math.max(QueueDelayEstimator.MAX_STEP_NANOS, (dueNanos - nanoTime.getAsLong()) / 2);
  }

  boolean hasPassed(long mark) {
    return totalNanos > mark;
  }
}
