package io.hotshot4j.state.internal.exec;

import io.hotshot4j.api.types.Bytes;
import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;

/**
 * Disjoint ranges in which scans have found only deleted keys. Later scans jump over them, so each
 * deleted key is passed once. A range includes its start and excludes its end.
 */
final class DeletedKeyRanges {
  private final TreeMap<Bytes, Bytes> ends = new TreeMap<>();

  /** Returns the least key that is greater than this one. */
  static Bytes after(Bytes key) {
    return Bytes.wrap(Arrays.copyOf(key.toByteArray(), key.length() + 1));
  }

  /** Returns the end of the range that contains a key, or else the key. */
  Bytes skipForward(Bytes key) {
    Map.Entry<Bytes, Bytes> gap = ends.floorEntry(key);
    return gap != null && gap.getValue().compareTo(key) > 0 ? gap.getValue() : key;
  }

  /**
   * Returns the start of the range that contains the keys just below a bound, or else the bound.
   */
  Bytes skipBackward(Bytes bound) {
    Map.Entry<Bytes, Bytes> gap = ends.lowerEntry(bound);
    return gap != null && gap.getValue().compareTo(bound) >= 0 ? gap.getKey() : bound;
  }

  /** Adds a range, and merges it with those that it touches. */
  void add(Bytes start, Bytes end) {
    Bytes first = skipBackward(start);
    Bytes last = skipForward(end);
    ends.subMap(first, last).clear();
    ends.put(first, last);
  }

  /** Removes a key from the range that contains it, because the key may have a value again. */
  void remove(Bytes key) {
    Map.Entry<Bytes, Bytes> gap = ends.floorEntry(key);
    if (gap != null && gap.getValue().compareTo(key) > 0) {
      ends.remove(gap.getKey());
      putUnlessEmpty(gap.getKey(), key);
      putUnlessEmpty(after(key), gap.getValue());
    }
  }

  private void putUnlessEmpty(Bytes start, Bytes end) {
    if (start.compareTo(end) < 0) {
      ends.put(start, end);
    }
  }
}
