package io.hotshot4j.query.internal.index;

import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * An in-memory hash table of the recent entries of a {@link HashIndex}, in two primitive arrays. It
 * maps a {@link Fingerprint} to a {@link PackedPosition}. Not thread-safe.
 */
final class MemTable {
  private static final int WORDS = 3;

  /**
   * The entries in the order of insertion, three longs each: the two halves of the {@link
   * Fingerprint}, and the {@link PackedPosition}.
   */
  private long[] entries = new long[WORDS * 8];

  /**
   * The open-addressing table. A used slot holds an entry's number plus one, at or after the slot
   * that the leading bits of the entry's {@link Fingerprint} select. Its spare upper bits hold bits
   * of the fingerprint, so a search rarely reads another entry.
   */
  private int[] slots = new int[16];

  private int size;

  int size() {
    return size;
  }

  /**
   * Returns the packed transaction position that is stored for the {@link Fingerprint} with these
   * two halves, or {@link PackedPosition#NONE}.
   */
  long get(long high, long low) {
    int number = numberIn(slots[slot(high, low)]);
    return number == 0 ? PackedPosition.NONE : entries[WORDS * number - 1];
  }

  boolean has(long high, long low) {
    return slots[slot(high, low)] != 0;
  }

  void put(long high, long low, long place) {
    reserve(1);
    int slot = slot(high, low);
    if (slots[slot] == 0) {
      entries[WORDS * size] = high;
      entries[WORDS * size + 1] = low;
      slots[slot] = tag(low) | ++size;
    }
    entries[WORDS * numberIn(slots[slot]) - 1] = place;
  }

  void putAll(MemTable newer) {
    reserve(newer.size);
    for (int at = 0; at < WORDS * newer.size; at += WORDS) {
      put(newer.entries[at], newer.entries[at + 1], newer.entries[at + 2]);
    }
  }

  /**
   * Adds the entries that {@link #encode} wrote to a buffer. Trailing bytes that are too few for an
   * entry are ignored.
   */
  void putAll(ByteBuffer encoded) {
    while (encoded.remaining() >= Cursor.ENTRY_BYTES) {
      put(encoded.getLong(), encoded.getLong(), encoded.getLong());
    }
  }

  /**
   * Returns a buffer with all entries in the order of insertion, followed by {@code spare} unused
   * bytes.
   */
  ByteBuffer encode(int spare) {
    ByteBuffer encoded = ByteBuffer.allocate(size * Cursor.ENTRY_BYTES + spare);
    encoded.asLongBuffer().put(entries, 0, WORDS * size);
    return encoded;
  }

  /**
   * Grows the table, if necessary, so that {@code more} further entries fit without another resize.
   */
  void reserve(int more) {
    if (size + more > slots.length / 2) {
      slots = new int[Integer.highestOneBit(size + more - 1) * 4];
      entries = Arrays.copyOf(entries, WORDS * (slots.length / 2));
      for (int i = 0; i < size; i++) {
        long low = entries[WORDS * i + 1];
        slots[slot(entries[WORDS * i], low)] = tag(low) | (i + 1);
      }
    }
  }

  private int slot(long high, long low) {
    int slot = (int) (high >>> (Long.SIZE - 1 - Integer.numberOfTrailingZeros(slots.length)));
    for (int found = slots[slot]; found != 0; found = slots[slot]) {
      int end = WORDS * numberIn(found);
      if (tag(found) == tag(low) && entries[end - 3] == high && entries[end - 2] == low) {
        break;
      }
      slot = (slot + 1) & (slots.length - 1);
    }
    return slot;
  }

  private int numberIn(int content) {
    return content & (slots.length - 1);
  }

  private int tag(long bits) {
    return (int) bits & -slots.length;
  }

  /**
   * Returns the entries sorted by {@link Fingerprint}. The hash table's slots are almost in that
   * order, so an insertion sort takes linear time.
   */
  Cursor sorted() {
    long[] sorted = new long[WORDS * size];
    int end = 0;
    for (int content : slots) {
      if (content != 0) {
        int from = WORDS * (numberIn(content) - 1);
        int at = end;
        while (at > 0
            && Cursor.isBefore(entries[from], entries[from + 1], sorted[at - 3], sorted[at - 2])) {
          at -= WORDS;
        }
        System.arraycopy(sorted, at, sorted, at + WORDS, end - at);
        System.arraycopy(entries, from, sorted, at, WORDS);
        end += WORDS;
      }
    }
    return new Cursor() {
      private int at;

      @Override
      boolean next() {
        if (at == sorted.length) {
          return false;
        }
        high = sorted[at++];
        low = sorted[at++];
        place = sorted[at++];
        return true;
      }
    };
  }
}
