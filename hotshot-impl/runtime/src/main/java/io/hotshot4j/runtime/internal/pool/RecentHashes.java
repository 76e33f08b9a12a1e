package io.hotshot4j.runtime.internal.pool;

import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Transaction;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Hashes of transactions decided lately; the oldest are forgotten. Not thread-safe.
 *
 * <p>There are hundreds of thousands, for ever being replaced, so they are no objects: each is a
 * slot of a ring, found through an open-addressed table. The memory is larger than what a processor
 * keeps at hand, so an entry of the table tells by itself, but for one in four billion, whether it
 * is the one looked for. Sixteen bytes stand for a hash, which nobody can make two transactions
 * agree in.
 */
final class RecentHashes {
  private static final int FIRST_CAPACITY = 1024;
  private static final long FREE = -1;

  private final int capacity;

  /**
   * Nobody outside knows it, so nobody can choose transactions that crowd one part of the table.
   */
  private final long multiplier = ThreadLocalRandom.current().nextLong() | 1;

  /** Two longs for each slot. */
  private long[] ring;

  /** Mixed bits of the hash in the upper half, the slot in the lower; at most half full. */
  private long[] table;

  private int size;
  private int next;

  /** Means nothing. Without a place for their result, the compiler drops loads made ahead. */
  long prefetched;

  RecentHashes(int capacity) {
    this(capacity, Math.min(capacity, FIRST_CAPACITY));
  }

  /** Exactly these. */
  static RecentHashes of(List<Transaction> all) {
    RecentHashes hashes = new RecentHashes(all.size(), all.size());
    all.forEach(each -> hashes.add(each.hash()));
    return hashes;
  }

  private RecentHashes(int capacity, int slots) {
    this.capacity = capacity;
    this.ring = new long[2 * slots];
    this.table = emptyTable(slots);
  }

  int capacity() {
    return capacity;
  }

  /** Touches their places and those of the oldest first: the processor waits for many at once. */
  void addAll(List<Transaction> all) {
    long any = 0;
    for (int i = 0; i < all.size(); i++) {
      any ^= table[home(mixed(all.get(i).hash().prefix()))];
    }
    for (int slot = next; slot < Math.min(size, next + all.size()); slot++) {
      any ^= table[home(mixed(ring[2 * slot]))];
    }
    prefetched = any;
    all.forEach(each -> add(each.hash()));
  }

  void add(Hash hash) {
    if (contains(hash)) {
      return;
    }
    if (size == ring.length / 2) {
      if (size < capacity) {
        grow();
      } else {
        forgetOldest();
      }
    }
    ring[2 * next] = hash.prefix();
    ring[2 * next + 1] = hash.secondPrefix();
    insert(next);
    size++;
    next = next + 1 == ring.length / 2 ? 0 : next + 1;
  }

  boolean contains(Hash hash) {
    int mixed = mixed(hash.prefix());
    for (int at = home(mixed); table[at] != FREE; at = after(at)) {
      if (mixedOf(table[at]) == mixed) {
        int slot = (int) table[at];
        if (ring[2 * slot] == hash.prefix() && ring[2 * slot + 1] == hash.secondPrefix()) {
          return true;
        }
      }
    }
    return false;
  }

  /** Only while nothing has been forgotten, so that slots are in order from 0. */
  private void grow() {
    int slots = (int) Math.min(capacity, 2L * size);
    ring = Arrays.copyOf(ring, 2 * slots);
    table = emptyTable(slots);
    for (int slot = 0; slot < size; slot++) {
      insert(slot);
    }
    next = size;
  }

  private void insert(int slot) {
    int mixed = mixed(ring[2 * slot]);
    int at = home(mixed);
    while (table[at] != FREE) {
      at = after(at);
    }
    table[at] = (long) mixed << 32 | slot;
  }

  /** The ring is full, so the next slot to be used holds the oldest. */
  private void forgetOldest() {
    int at = home(mixed(ring[2 * next]));
    while ((int) table[at] != next) {
      at = after(at);
    }
    // Whatever lies behind the gap and would have gone there moves up, or it could not be found.
    int gap = at;
    table[gap] = FREE;
    for (int i = after(gap); table[i] != FREE; i = after(i)) {
      int home = home(mixedOf(table[i]));
      if ((i - home & table.length - 1) >= (i - gap & table.length - 1)) {
        table[gap] = table[i];
        table[i] = FREE;
        gap = i;
      }
    }
    size--;
  }

  private int mixed(long prefix) {
    return (int) (prefix * multiplier >>> 32);
  }

  private static int mixedOf(long entry) {
    return (int) (entry >>> 32);
  }

  private int home(int mixed) {
    return mixed >>> Integer.numberOfLeadingZeros(table.length) + 1;
  }

  private int after(int at) {
    return at + 1 & table.length - 1;
  }

  private static long[] emptyTable(int slots) {
    long[] made = new long[Integer.highestOneBit(Math.max(1, slots)) * 4];
    Arrays.fill(made, FREE);
    return made;
  }
}
