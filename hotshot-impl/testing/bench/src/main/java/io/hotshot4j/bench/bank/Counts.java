package io.hotshot4j.bench.bank;

import java.util.concurrent.atomic.AtomicLongArray;

/** The counters of one member. Thread-safe. */
final class Counts {
  private final AtomicLongArray values = new AtomicLongArray(Count.values().length);

  void add(Count count, long amount) {
    values.addAndGet(count.ordinal(), amount);
  }

  long get(Count count) {
    return values.get(count.ordinal());
  }
}
