package io.hotshot4j.runtime.internal.pool;

import io.hotshot4j.api.types.Hash;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.LongSupplier;

/**
 * The transactions that this leader leaves out of its blocks because the application fails on them,
 * each with the time at which it is next tried alone in a block build. It also covers an
 * application's own pool. Thread-safe.
 */
public final class FailingTransactions {
  /**
   * The maximum number of entries. Beyond it the oldest is evicted, which costs only the block
   * builds needed to identify that transaction again.
   */
  static final int CAPACITY = 100_000;

  private static final long FIRST_PAUSE_NANOS = 1_000_000_000L;
  private static final long MAX_PAUSE_NANOS = 3_600 * FIRST_PAUSE_NANOS;

  /**
   * The minimum pause before a failing transaction is tried again, as a multiple of the duration of
   * the block build that failed.
   */
  private static final int PAUSE_PER_DRAFT = 8;

  /**
   * A transaction that is left out of blocks, the time at which it is next tried alone, and the
   * pause between such tries, which is 0 until one has failed.
   */
  private record Entry(Hash hash, long dueNanos, long pauseNanos, long number) {}

  private final LongSupplier nanoTime;

  /**
   * All entries by hash. Includes transactions that are allowed in blocks again, so that their
   * pauses keep growing if they fail again.
   */
  private final Map<Hash, Entry> entries = new LinkedHashMap<>();

  private final TreeSet<Entry> skipped =
      new TreeSet<>(Comparator.comparingLong(Entry::dueNanos).thenComparingLong(Entry::number));
  private volatile boolean isEmpty = true;
  private long count;

  FailingTransactions(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
  }

  /** Returns whether a transaction must be left out. */
  public boolean contains(Hash transaction) {
    if (isEmpty) {
      return false;
    }
    synchronized (this) {
      Entry entry = entries.get(transaction);
      return entry != null && skipped.contains(entry);
    }
  }

  /**
   * Leaves a suspected transaction out of blocks until it has been tried alone, and puts that trial
   * ahead of all others.
   */
  public synchronized void suspect(Hash transaction) {
    put(transaction, Long.MIN_VALUE, pauseNanos(transaction));
  }

  /**
   * Doubles the pause of a transaction that has failed when tried alone, and returns whether this
   * was its first such failure.
   */
  public synchronized boolean onFailed(Hash transaction, long draftNanos) {
    long before = pauseNanos(transaction);
    long least = Math.max(FIRST_PAUSE_NANOS, PAUSE_PER_DRAFT * draftNanos);
    long pause = Math.min(Math.max(2 * before, least), MAX_PAUSE_NANOS);
    put(transaction, nanoTime.getAsLong() + pause, pause);
    return before == 0;
  }

  /**
   * Returns the transactions that are left out of blocks on suspicion, but have not yet failed when
   * tried alone.
   */
  public synchronized List<Hash> untried() {
    return skipped.stream().filter(each -> each.pauseNanos() == 0).map(Entry::hash).toList();
  }

  /** Returns whether it is time to try one of the excluded transactions alone in a block build. */
  public synchronized boolean isDue() {
    return !isEmpty && skipped.first().dueNanos() <= nanoTime.getAsLong();
  }

  /**
   * Returns the next excluded transaction to try alone in a block build. It becomes due again if
   * that has no result within {@code trialNanos}.
   */
  public synchronized Optional<Hash> takeDue(long trialNanos) {
    if (!isDue()) {
      return Optional.empty();
    }
    Entry first = skipped.first();
    put(first.hash(), nanoTime.getAsLong() + trialNanos, first.pauseNanos());
    return Optional.of(first.hash());
  }

  synchronized void release(Hash transaction) {
    Optional.ofNullable(entries.get(transaction)).ifPresent(skipped::remove);
    isEmpty = skipped.isEmpty();
  }

  private long pauseNanos(Hash transaction) {
    Entry entry = entries.get(transaction);
    return entry == null ? 0 : entry.pauseNanos();
  }

  private void put(Hash transaction, long dueNanos, long pauseNanos) {
    release(transaction);
    entries.remove(transaction);
    if (entries.size() == CAPACITY) {
      skipped.remove(entries.remove(entries.keySet().iterator().next()));
    }
    Entry entry = new Entry(transaction, dueNanos, pauseNanos, count++);
    entries.put(transaction, entry);
    skipped.add(entry);
    isEmpty = false;
  }
}
