package io.hotshot4j.runtime.internal.pool;

import io.hotshot4j.api.types.Hash;
import java.util.LinkedHashSet;

/**
 * The latest transactions that the pool has dropped because it cannot tell whether they are
 * decided. Guarded by the pool.
 */
final class TransactionsInDoubt {
  private final int capacity;
  private final LinkedHashSet<Hash> hashes = new LinkedHashSet<>();

  TransactionsInDoubt(int capacity) {
    this.capacity = capacity;
  }

  void add(Hash transaction) {
    hashes.addLast(transaction);
    if (hashes.size() > capacity) {
      hashes.removeFirst();
    }
  }

  void remove(Hash transaction) {
    if (!hashes.isEmpty()) {
      hashes.remove(transaction);
    }
  }

  boolean contains(Hash transaction) {
    return hashes.contains(transaction);
  }
}
