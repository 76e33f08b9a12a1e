package io.hotshot4j.bench;

import java.util.concurrent.atomic.AtomicLongArray;
import java.util.function.LongConsumer;

/** When each transaction of a target was planned, until its outcome is known. Any thread. */
final class InFlight {
  /** In place of a moment: the transaction is not in flight. */
  static final long NONE = 0;

  private final AtomicLongArray planned;

  // Written under the lock. Nothing before the oldest is in flight.
  private volatile long oldest;
  private volatile long next;

  /** Remembers the last so many transactions. */
  InFlight(int capacity) {
    planned = new AtomicLongArray(capacity);
  }

  /** Adds transactions with numbers in a row, and returns the first of these. */
  synchronized long add(int count, long plannedNanos) {
    long first = next;
    long end = first + count;
    for (long sequence = first; sequence < end; sequence++) {
      planned.set(slot(sequence), plannedNanos);
    }
    long from = Math.max(oldest, end - planned.length());
    while (from < first && planned.get(slot(from)) == NONE) {
      from++;
    }
    oldest = from;
    next = end;
    return first;
  }

  /** Returns when a transaction was planned, or {@link #NONE} if it was removed before. */
  long remove(long sequence) {
    return planned.getAndSet(slot(sequence), NONE);
  }

  /**
   * Tells when each was planned. Begins at the oldest and takes no lock: the load goes on
   * meanwhile, and any delay would show in its latency.
   */
  void forEach(LongConsumer plannedNanos) {
    long end = next;
    for (long sequence = oldest; sequence < end; sequence++) {
      long moment = planned.get(slot(sequence));
      if (moment != NONE) {
        plannedNanos.accept(moment);
      }
    }
  }

  private int slot(long sequence) {
    return (int) (sequence % planned.length());
  }
}
