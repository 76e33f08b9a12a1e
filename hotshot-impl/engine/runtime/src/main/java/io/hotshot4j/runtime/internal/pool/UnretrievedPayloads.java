package io.hotshot4j.runtime.internal.pool;

import io.hotshot4j.api.types.BlockHeight;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.TreeSet;
import java.util.function.LongSupplier;

/**
 * The decided blocks whose transactions the pool does not know, because their payloads are
 * dispersed and have not been retrieved. Determines which of them the pool needs, and when it gives
 * one up. Thread-safe.
 */
public final class UnretrievedPayloads {
  /** The most blocks that are tracked. The oldest beyond these are given up. */
  static final int KEPT = 16_384;

  /** A payload is given up if it is still missing this long after its retrieval has failed. */
  static final long LOST_NANOS = 60_000_000_000L;

  /**
   * The most time between two decisions that counts towards {@link #LOST_NANOS}, so that a node
   * gives nothing up because it is cut off.
   */
  private static final long MAX_PAUSE_NANOS = 10_000_000_000L;

  /** After this many failed retrievals in a row, the requested payloads are no longer expected. */
  private static final int MAX_FAILURES = 12;

  /** The most decided payloads that a leader waits for before it builds a block. */
  static final int MAX_AWAITED = 16;

  private final boolean retrieving;
  private final LongSupplier nanoTime;
  private final TreeSet<Long> heights = new TreeSet<>();
  private final TreeSet<Long> unrequested = new TreeSet<>();

  /** The payloads that are being retrieved, also those from before a restart. */
  private final TreeSet<Long> requested = new TreeSet<>();

  /** By height, the {@link #connectedNanos} at the first failure of a retrieval, oldest first. */
  private final LinkedHashMap<Long, Long> failed = new LinkedHashMap<>();

  private final OverdueTransactionChainScan search;
  private boolean knowsMissing;
  private long failures;
  private long lastApplied;
  private long lastDecisionNanos;

  /** The time during which this node has seen blocks being decided. */
  private long connectedNanos;

  UnretrievedPayloads(boolean retrieving, int remembered, LongSupplier nanoTime) {
    this.search = new OverdueTransactionChainScan(remembered);
    this.retrieving = retrieving;
    this.nanoTime = nanoTime;
  }

  boolean isRetrieving() {
    return retrieving;
  }

  /** Returns whether the payload of a decided block is still expected. */
  public synchronized boolean isAwaiting() {
    return highest() > lastApplied || !requested.isEmpty() || retrieving && !knowsMissing;
  }

  /** The payloads that the application lacked at its start have been requested. */
  public synchronized void onMissingRequested() {
    knowsMissing = true;
  }

  /** Adds a decided block whose payload is missing. */
  synchronized void add(long height) {
    heights.add(height);
    unrequested.add(height);
  }

  /** Returns the highest block whose payload is missing, or 0. */
  synchronized long highest() {
    return heights.isEmpty() ? 0 : heights.last();
  }

  /** Returns the highest block up to a height whose payload is missing, or 0. */
  synchronized long highestUpTo(long height) {
    return Objects.requireNonNullElse(heights.floor(height), 0L);
  }

  /** Returns the height up to which no payload above {@code checked} is missing. */
  synchronized long completeUpTo(long checked, long decided) {
    Long next = heights.higher(checked);
    return next == null ? decided : next - 1;
  }

  /** Returns whether the missing payloads above a height are few, and none has failed to arrive. */
  synchronized boolean areExpectedSoon(long above) {
    int count = 0;
    for (long height : heights.tailSet(above, false)) {
      if (++count > MAX_AWAITED || failed.containsKey(height)) {
        return false;
      }
    }
    return true;
  }

  /** Counts a decision, and returns the highest block whose payload is to be given up, or 0. */
  synchronized long onDecision() {
    if (failed.isEmpty() && heights.size() <= KEPT) {
      return 0;
    }
    long now = nanoTime.getAsLong();
    connectedNanos += Math.min(now - lastDecisionNanos, MAX_PAUSE_NANOS);
    lastDecisionNanos = now;
    long lost = heights.size() > KEPT ? heights.first() : 0;
    for (Map.Entry<Long, Long> each : failed.entrySet()) {
      if (connectedNanos - each.getValue() < LOST_NANOS) {
        break;
      }
      lost = Math.max(lost, each.getKey());
    }
    return lost;
  }

  /**
   * Returns whether a retrieved payload was fetched only to search for transactions that were
   * forwarded many times without being seen in a block. The application may already have seen such
   * a payload, and it may be older than the transactions that the pool remembers.
   */
  public synchronized boolean isOnlySearched(BlockHeight height) {
    return !retrieving && !heights.contains(height.value());
  }

  /** Stops tracking the payloads up to this height. */
  synchronized void forgetUpTo(long height) {
    NavigableSet<Long> given = heights.headSet(height, true);
    given.forEach(failed::remove);
    given.clear();
    unrequested.headSet(height, true).clear();
    requested.headSet(height, true).clear();
  }

  /**
   * Records that a payload's retrieval has begun. It ends when the payload arrives, no peer
   * supplies it, or its block is pruned.
   */
  public synchronized void onRequested(BlockHeight height) {
    unrequested.remove(height.value());
    if (retrieving || heights.contains(height.value())) {
      requested.add(height.value());
    }
  }

  /** Nobody has supplied a requested payload. */
  public synchronized void onUnsupplied(BlockHeight height) {
    requested.remove(height.value());
    if (++failures >= MAX_FAILURES) {
      // Stops awaiting all payloads: thousands may be lost, and each request takes long to fail.
      requested.clear();
    }
    if (heights.contains(height.value())) {
      lastDecisionNanos = failed.isEmpty() ? nanoTime.getAsLong() : lastDecisionNanos;
      failed.putIfAbsent(height.value(), connectedNanos);
    }
  }

  /** The pool has been given the payload of a decided block. */
  public synchronized void onRetrieved(BlockHeight height, int transactions) {
    heights.remove(height.value());
    unrequested.remove(height.value());
    requested.remove(height.value());
    failed.remove(height.value());
    failures = 0;
    search.onRetrieved(height, transactions);
  }

  /**
   * Returns the applied blocks whose payloads the pool needs and nobody has requested.
   *
   * @param forwards this node's transactions, whose pool is locked by the caller
   * @param all whether every missing payload is needed, and not only those that may contain a
   *     transaction of this node's clients
   */
  synchronized List<BlockHeight> request(BlockHeight applied, ForwardQueue forwards, boolean all) {
    lastApplied = applied.value();
    long above = all ? 0 : Math.min(forwards.lowestChecked(), lastApplied);
    NavigableSet<Long> due = unrequested.subSet(above, false, lastApplied, true);
    List<BlockHeight> needed = new ArrayList<>();
    due.descendingSet().forEach(height -> needed.add(new BlockHeight(height)));
    due.clear();
    if (!retrieving) {
      if (!forwards.hasOverdue()) {
        search.stop();
      } else if (forwards.takeOverdue()) {
        search.onOverdue();
      }
      needed.addAll(search.request(lastApplied));
    }
    return needed;
  }
}
