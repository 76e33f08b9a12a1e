package io.hotshot4j.runtime.internal.pool;

import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Transaction;
import java.util.ArrayDeque;
import java.util.List;

/**
 * The recently decided transactions, and the heights for which that record is complete. Payloads
 * may be added in any order. Not thread-safe.
 */
final class DuplicateFilter {
  /**
   * The number of spans into which the capacity is divided. A span stops counting as complete when
   * its first hash is evicted, so the filter needs no height for each transaction or block.
   */
  private static final int SPANS = 64;

  private final RecentlyDecidedHashes hashes;
  private final ArrayDeque<Span> spans = new ArrayDeque<>();
  private long horizon;

  /**
   * Payloads that were added one after the other.
   *
   * @param start the number of hashes that were stored before them
   * @param height the highest of their blocks
   */
  private record Span(long start, long height) {}

  DuplicateFilter(int capacity) {
    hashes = new RecentlyDecidedHashes(capacity);
  }

  int capacity() {
    return hashes.capacity();
  }

  boolean contains(Hash transaction) {
    return hashes.contains(transaction);
  }

  /** Returns the height above which the filter still has every payload that was added. */
  long horizon() {
    return horizon;
  }

  /** Records that the filter may lack transactions of the blocks up to this height. */
  void raiseHorizon(long height) {
    horizon = Math.max(horizon, height);
  }

  /** Adds the transactions of a decided block, which may evict the oldest ones. */
  void add(long height, List<Transaction> decided) {
    if (decided.isEmpty()) {
      return;
    }
    if (spans.isEmpty() || hashes.stored() - spans.getLast().start() > capacity() / SPANS) {
      spans.add(new Span(hashes.stored(), height));
    } else {
      Span last = spans.removeLast();
      spans.add(new Span(last.start(), Math.max(last.height(), height)));
    }
    hashes.addAll(decided);
    while (!spans.isEmpty() && hashes.stored() - spans.getFirst().start() > capacity()) {
      raiseHorizon(spans.removeFirst().height());
    }
  }
}
