package io.hotshot4j.state.internal.front;

import io.hotshot4j.state.request.RequestException;
import java.util.TreeMap;
import java.util.function.LongSupplier;

/**
 * Estimates a queue's delay from its length and its recent rate, and decides whether it is
 * overloaded. Any thread.
 *
 * <p>It measures <em>service time</em>: elapsed time, with each pause without progress capped at 3
 * s. A slow block therefore counts in full, and an outage hardly does.
 */
final class QueueDelayEstimator {
  private static final long MAX_DELAY_NANOS = 10_000_000_000L;
  static final long MAX_STEP_NANOS = 3_000_000_000L;

  /**
   * The minimum length at which a queue can count as overloaded. A shorter queue is slow because of
   * faults, not because of its length.
   */
  private static final int SHORTEST = 16;

  /**
   * The minimum length at which a queue can count as overloaded if the tolerated delay is below 5
   * s. It is higher than usual, because a few failed views alone would exceed that delay.
   */
  private static final int SHORTEST_IF_URGENT = 256;

  /**
   * The queue length above which refusals begin sooner, because admitting more than a few blocks of
   * requests slows down those blocks.
   */
  private static final int LONG = 2048;

  /** The time constant of the rate's moving average. */
  private static final double AVERAGE_NANOS = 10e9;

  private final LongSupplier nanoTime;
  private final QueueOverloadClock congestion;

  /**
   * The number of waiting items by their arrival time, on a clock that leaves out idle time and
   * most of an outage.
   */
  private final TreeMap<Long, Integer> tickets = new TreeMap<>();

  private int waiting;
  private long serviceNanos;
  private long unservedNanos;
  private long lastStepNanos;
  private long refusingUntilNanos;
  private long refusedLimitNanos;
  private double recentCount;
  private double recentNanos;

  QueueDelayEstimator(LongSupplier nanoTime, QueueOverloadClock congestion) {
    this.nanoTime = nanoTime;
    this.congestion = congestion;
    this.refusingUntilNanos = nanoTime.getAsLong();
  }

  /**
   * Returns the minimum length at which a queue can count as overloaded, for arrivals with this
   * much time until their deadline.
   */
  static int shortest(long leftNanos) {
    return leftNanos / 3 < MAX_DELAY_NANOS / 2 ? SHORTEST_IF_URGENT : SHORTEST;
  }

  /**
   * Returns the arrival time for an item that is queued now, in nanoseconds on a clock that leaves
   * out idle time and most of an outage.
   */
  synchronized long ticket() {
    return serviceNanos + (waiting == 0 ? 0 : unservedNanos);
  }

  synchronized void add(long ticket, int count) {
    if (waiting == 0) {
      lastStepNanos = nanoTime.getAsLong();
      unservedNanos = 0;
    }
    waiting += count;
    tickets.merge(ticket, count, Integer::sum);
  }

  synchronized void remove(long ticket, int count) {
    waiting -= count;
    tickets.computeIfPresent(ticket, (_, all) -> all == count ? null : all - count);
  }

  /**
   * Counts the time since the last progress, at most 3 s, as waiting time. Called when the queue's
   * consumer has done work, even if only for other queues.
   */
  synchronized void onProgress() {
    long now = nanoTime.getAsLong();
    unservedNanos += Math.min(MAX_STEP_NANOS, now - lastStepNanos);
    lastStepNanos = now;
  }

  synchronized void onServed(int count) {
    onProgress();
    double kept = AVERAGE_NANOS / (AVERAGE_NANOS + unservedNanos);
    recentCount = recentCount * kept + count;
    recentNanos = recentNanos * kept + unservedNanos;
    serviceNanos += unservedNanos;
    unservedNanos = 0;
    congestion.onServed(waiting);
  }

  /** Adds new entries, and returns what to run once they are served. */
  Runnable enter(int count) {
    long ticket = ticket();
    add(ticket, count);
    return () -> {
      onServed(count);
      remove(ticket, count);
    };
  }

  /**
   * Returns whether to refuse an arrival because its estimated wait exceeds the limit: a third of
   * the time until its deadline, and at most 10 s. Refusals begin only at 1.5 times the limit, and
   * once an entry has really waited for a part of it, because the rate of a short queue or a cold
   * JVM says little about the capacity.
   */
  synchronized boolean refuses(long dueNanos) {
    long now = nanoTime.getAsLong();
    long limit = Math.min(MAX_DELAY_NANOS, (dueNanos - now) / 3);
    // A recent refusal lowers the threshold for further ones, unless the refused request had less
    // than half of this one's delay limit: one that is about to expire says nothing about others.
    boolean isRefusing = now - refusingUntilNanos < 0 && limit <= 2 * refusedLimitNanos;
    if (waiting < shortest(dueNanos - now)
        || waiting * recentNanos <= (isRefusing ? 1 : 1.5) * limit * recentCount
        || !isRefusing && serviceNanos - tickets.firstKey() <= limit / (waiting > LONG ? 4 : 2)) {
      return false;
    }
    if (limit / 2 > refusingUntilNanos - now) {
      refusingUntilNanos = now + limit / 2;
      refusedLimitNanos = limit;
    }
    return true;
  }

  /** Returns whether the queue is long, and has recently refused an arrival. */
  synchronized boolean isOverloaded() {
    return waiting >= SHORTEST_IF_URGENT && nanoTime.getAsLong() - refusingUntilNanos < 0;
  }

  static RequestException busy(boolean inDoubt) {
    return new RequestException(
        RequestException.Reason.BUSY,
        inDoubt,
        "this node is overloaded, and the request would wait too long; try again later");
  }
}
