package io.hotshot4j.state.internal.front;

import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * A clock that advances only while a queue is being served and still lacks capacity. It
 * distinguishes an overload from an outage, during which it stands still. Thread-safe.
 */
final class QueueOverloadClock {
  /** A value that the congestion clock never passes. */
  static final long NEVER = Long.MAX_VALUE;

  private final LongSupplier nanoTime;
  private final int shortest;
  private long lastStepNanos;
  private volatile long totalNanos;

  QueueOverloadClock(LongSupplier nanoTime, Duration lifetime) {
    this.nanoTime = nanoTime;
    this.shortest = QueueDelayEstimator.shortest(lifetime.toNanos());
    this.lastStepNanos = nanoTime.getAsLong() - QueueDelayEstimator.MAX_STEP_NANOS;
  }

  /**
   * Records that an item was served from a queue of this length. The elapsed time counts as
   * congested only if the queue is long.
   */
  void onServed(int waiting) {
    if (waiting >= shortest) {
      onSaturated();
    }
  }

  /**
   * Records that the queue is being served at full capacity. Adds the time since the previous such
   * call to the congested time, unless the gap is so long that it indicates an outage.
   */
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
