package io.hotshot4j.query.internal.index;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Iterates over the entries of a {@link HashIndex} in ascending order of their {@linkplain
 * Fingerprint fingerprints} (shortened hashes), each fingerprint once. Not thread-safe.
 */
abstract class Cursor {
  /**
   * The length of an encoded index entry: both halves of the {@link Fingerprint}, then the
   * transaction's {@link PackedPosition}.
   */
  static final int ENTRY_BYTES = 3 * Long.BYTES;

  long high;
  long low;
  long place;

  /** Moves to the next entry. Returns false if there is none. */
  abstract boolean next() throws IOException;

  static boolean isBefore(long high, long low, long otherHigh, long otherLow) {
    return high < otherHigh || high == otherHigh && low < otherLow;
  }

  /**
   * Returns a cursor that merges {@code sources}, which are listed oldest first. Of entries with
   * the same {@link Fingerprint}, only the newest is returned.
   */
  static Cursor merge(List<Cursor> sources) throws IOException {
    List<Cursor> open = new ArrayList<>();
    for (Cursor source : sources) {
      if (source.next()) {
        open.add(source);
      }
    }
    return new Cursor() {
      @Override
      boolean next() throws IOException {
        if (open.isEmpty()) {
          return false;
        }
        Cursor min = open.getLast();
        for (int i = open.size() - 2; i >= 0; i--) {
          Cursor each = open.get(i);
          min = isBefore(each.high, each.low, min.high, min.low) ? each : min;
        }
        high = min.high;
        low = min.low;
        place = min.place;
        for (int i = open.size() - 1; i >= 0; i--) {
          Cursor each = open.get(i);
          if (each.high == high && each.low == low && !each.next()) {
            open.remove(i);
          }
        }
        return true;
      }
    };
  }
}
