package io.hotshot4j.runtime.internal.pool;

import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Transaction;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;

/**
 * The hashes of recently decided transactions; the oldest are evicted. Not thread-safe.
 *
 * <p>Hundreds of thousands are constantly replaced, so they are slots of a ring, not objects. A
 * slot holds 16 bytes of the hash, which makes collisions infeasible.
 *
 * <p>Two open-addressed tables index the current and the previous lap of the ring. Entries are
 * never removed from them: a lookup checks the entry against the ring.
 */
final class RecentlyDecidedHashes {
  private static final int FIRST_CAPACITY = 1024;
  private static final int FREE = 0;

  private final int capacity;

  /**
   * The random multiplier that maps a hash to a table position. It is secret, so that an attacker
   * cannot choose transactions that cluster in a table.
   */
  private final long multiplier = ThreadLocalRandom.current().nextLong() | 1;

  /** The ring buffer of hashes. Each slot is two longs, which hold 16 bytes of one hash. */
  private long[] ring;

  /**
   * The hash table of the slots written since the ring buffer last wrapped around, always less than
   * half full. An entry's low bits hold the slot number plus one. Its high bits hold bits of the
   * hash, which avoid most reads of the ring.
   */
  private int[] thisLap;

  private int[] lapBefore = emptyTable(0);
  private int next;
  private long laps;

  /** Never read. It keeps the compiler from eliminating the prefetching loads. */
  int prefetched;

  RecentlyDecidedHashes(int capacity) {
    this(capacity, Math.min(capacity, FIRST_CAPACITY));
  }

  /** Returns a set of exactly these transactions. */
  static RecentlyDecidedHashes of(List<Transaction> all) {
    RecentlyDecidedHashes hashes = new RecentlyDecidedHashes(all.size(), all.size());
    all.forEach(each -> hashes.add(each.hash()));
    return hashes;
  }

  private RecentlyDecidedHashes(int capacity, int slots) {
    this.capacity = capacity;
    this.ring = new long[2 * slots];
    this.thisLap = emptyTable(slots);
  }

  int capacity() {
    return capacity;
  }

  /** Returns how many hashes have been stored so far, including the evicted ones. */
  long stored() {
    return laps * capacity + next;
  }

  /** Prefetches all table entries before it adds the hashes, so that the cache misses overlap. */
  void addAll(List<Transaction> all) {
    long[] prefixes = new long[2 * all.size()];
    for (int i = 0; i < all.size(); i++) {
      Hash hash = all.get(i).hash();
      prefixes[2 * i] = hash.prefix();
      prefixes[2 * i + 1] = hash.secondPrefix();
    }
    int any = 0;
    for (int i = 0; i < prefixes.length; i += 2) {
      any ^= thisLap[home(thisLap, prefixes[i])] ^ lapBefore[home(lapBefore, prefixes[i])];
    }
    prefetched = any;
    for (int i = 0; i < prefixes.length; i += 2) {
      add(prefixes[i], prefixes[i + 1]);
    }
  }

  void add(Hash hash) {
    add(hash.prefix(), hash.secondPrefix());
  }

  private void add(long first, long second) {
    if (contains(first, second)) {
      return;
    }
    if (next == capacity) {
      beginLap();
    } else if (next == ring.length / 2) {
      grow();
    }
    ring[2 * next] = first;
    ring[2 * next + 1] = second;
    insert(next++);
  }

  boolean contains(Hash hash) {
    return contains(hash.prefix(), hash.secondPrefix());
  }

  private boolean contains(long first, long second) {
    return isIn(thisLap, first, second) || isIn(lapBefore, first, second);
  }

  private boolean isIn(int[] table, long first, long second) {
    int mask = table.length - 1;
    for (int at = home(table, first); table[at] != FREE; at = at + 1 & mask) {
      if (((table[at] ^ (int) second) & ~mask) == 0) {
        int slot = (table[at] & mask) - 1;
        if (ring[2 * slot] == first && ring[2 * slot + 1] == second) {
          return true;
        }
      }
    }
    return false;
  }

  private void insert(int slot) {
    int mask = thisLap.length - 1;
    int at = home(thisLap, ring[2 * slot]);
    while (thisLap[at] != FREE) {
      at = at + 1 & mask;
    }
    thisLap[at] = ((int) ring[2 * slot + 1] & ~mask) | (slot + 1);
  }

  /**
   * Doubles the ring buffer of hashes, up to the capacity, and rebuilds the table. Happens only
   * before the buffer first wraps around.
   */
  private void grow() {
    int slots = (int) Math.min(capacity, 2L * next);
    ring = Arrays.copyOf(ring, 2 * slots);
    thisLap = emptyTable(slots);
    for (int slot = 0; slot < next; slot++) {
      insert(slot);
    }
  }

  private void beginLap() {
    int[] spare = lapBefore.length == thisLap.length ? lapBefore : emptyTable(capacity);
    Arrays.fill(spare, FREE);
    lapBefore = thisLap;
    thisLap = spare;
    next = 0;
    laps++;
  }

  private int home(int[] table, long first) {
    return (int) (first * multiplier >>> Long.numberOfLeadingZeros(table.length - 1L));
  }

  private static int[] emptyTable(int slots) {
    return new int[Integer.highestOneBit(Math.max(1, slots)) * 4];
  }
}
