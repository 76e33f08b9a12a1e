package io.hotshot4j.bench;

import java.util.concurrent.atomic.AtomicLongArray;
import java.util.function.LongConsumer;

/** When each transaction of a target was planned, until its outcome is known. Any thread. */
final class InFlight {
  /** In place of a moment: the transaction is not in flight. */
  static final long NONE = 0;

  private final AtomicLongArray planned;

  // Guarded by this. Nothing before the oldest is in flight.
  private long oldest;
  private long next;

  /** Remembers the last so many transactions. */
  InFlight(int capacity) {
    planned = new AtomicLongArray(capacity);
  }

  /** Adds transactions with numbers in a row, and returns the first of these. */
  synchronized long add(int count, long plannedNanos) {
    long first = next;
    while (next < first + count) {
      planned.set(slot(next++), plannedNanos);
    }
    return first;
  }

  /** Returns when a transaction was planned, or {@link #NONE} if it was removed before. */
  long remove(long sequence) {
    return planned.getAndSet(slot(sequence), NONE);
  }

  /**
   * Tells when each was planned. Begins at the oldest: the load goes on meanwhile, and a look at
   * every slot would show in its latency.
   */
  synchronized void forEach(LongConsumer plannedNanos) {
    oldest = Math.max(oldest, next - planned.length());
    for (long sequence = oldest; sequence < next; sequence++) {
      long moment = planned.get(slot(sequence));
      if (moment != NONE) {
        plannedNanos.accept(moment);
      } else if (sequence == oldest) {
        oldest++;
      }
    }
  }

  private int slot(long sequence) {
    return (int) (sequence % planned.length());
  }
}
