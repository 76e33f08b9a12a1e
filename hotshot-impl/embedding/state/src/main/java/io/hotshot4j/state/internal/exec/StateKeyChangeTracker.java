package io.hotshot4j.state.internal.exec;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import java.util.Arrays;
import java.util.Collection;

/**
 * Tracks whether a state key may have changed since it was read. Keys are hashed into slots, so a
 * change to one key also marks the others in its slot. One thread reports each change after it has
 * become visible, and any thread may query.
 */
public final class StateKeyChangeTracker {
  private static final int SLOT_BITS = 16;

  /**
   * The maximum number of keys that a read set tracks. A reader of more keys is treated as
   * depending on the whole state.
   */
  private static final int MAX_KEYS = 32;

  /**
   * For each hash bucket of keys, the value of the update counter {@link #round} when a key in it
   * last changed. Published by the volatile write of that counter.
   */
  private final int[] changed = new int[1 << SLOT_BITS];

  private volatile int round;
  private volatile int allChanged;

  /** The keys that one reader has read. */
  public final class ReadSet {
    private final int since = round;
    private int[] slots = {};
    private boolean hasAll;

    void add(Bytes key) {
      hasAll |= slots.length == MAX_KEYS;
      if (!hasAll) {
        slots = Arrays.copyOf(slots, slots.length + 1);
        slots[slots.length - 1] = slot(key);
      }
    }

    void addAll() {
      hasAll = true;
    }

    public boolean mayHaveChanged() {
      boolean may = round != since && (hasAll || allChanged - since > 0);
      for (int slot : slots) {
        may |= changed[slot] - since > 0;
      }
      return may;
    }
  }

  /**
   * Returns an empty set for recording the keys that a reader reads. Call it before choosing the
   * state version to read, so that no later change is missed.
   */
  public ReadSet newReadSet() {
    return new ReadSet();
  }

  /** Returns a counter that increases with each reported block or snapshot. */
  public int round() {
    return round;
  }

  /**
   * Returns whether a request may have been executed since {@code round()}, the counter of state
   * updates, had the value {@code since}.
   */
  public boolean mayHaveRun(long expiry, Hash id, int since) {
    return allChanged - since > 0
        || changed[slot(ExecutedRequestTable.key(expiry, id))] - since > 0;
  }

  /** Reports the keys that a block has written. */
  public void onWritten(Collection<Bytes> keys) {
    int next = round + 1;
    keys.forEach(key -> changed[slot(key)] = next);
    if (keys.contains(KeySpace.REGIME.prefix())) {
      allChanged = next;
    }
    round = next;
  }

  /** Reports that a snapshot has replaced the state. */
  public void onReplaced() {
    allChanged = round + 1;
    round = allChanged;
  }

  private static int slot(Bytes key) {
    return (key.hashCode() * 0x9e3779b9) >>> (Integer.SIZE - SLOT_BITS);
  }
}
