package io.hotshot4j.state.internal.typed;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalWriter;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Spliterator;
import java.util.Spliterators;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;

/**
 * Scans a table's rows in the order of their keys, although the store sorts them as bytes.
 *
 * <p>The two orders differ only in that, after any prefix, three pairs of adjacent ranges change
 * places. Two such swaps are either disjoint, or one lies inside a half of the other. The scan
 * therefore reads a range as the store sorts it, until the next row is in the half of a swap that
 * must wait. It then splits the range at the outermost such swap.
 */
public final class TableScan extends Spliterators.AbstractSpliterator<Map.Entry<Bytes, Bytes>> {
  private static final Bytes LOWEST = Bytes.ofHex("00");

  /** Greater than all text, because UTF-8 has no such byte. */
  private static final Bytes HIGHEST = Bytes.ofHex("ff");

  /** The swaps after an empty prefix. The second lies inside the first. */
  private static final List<Swap> SWAPS =
      List.of(
          // The slash that ends a string comes before any character that continues it.
          new Swap(LOWEST, Bytes.ofUtf8("/"), Bytes.ofUtf8("0")),
          // An escaped slash comes after the characters from & to the full stop.
          new Swap(Bytes.ofUtf8("%2f"), Bytes.ofUtf8("&"), Bytes.ofUtf8("/")),
          // In UTF-16, characters above U+FFFF come before those from U+E000.
          new Swap(Bytes.ofHex("ee"), Bytes.ofHex("f0"), HIGHEST));

  /** A view of the state that charges such a scan only for the rows that it returns. */
  public interface View {
    /** Returns the rows of a scan, with the parameters of {@link TableScan#of}. */
    Stream<Map.Entry<Bytes, Bytes>> scanTable(
        Bytes prefix, Optional<Bytes> bound, boolean isBackward);
  }

  /** The keys from middle to end come before those from start to middle. */
  private record Swap(Bytes start, Bytes middle, Bytes end) {
    boolean contains(Bytes key) {
      return start.compareTo(key) <= 0 && key.compareTo(end) < 0;
    }

    boolean isInUpperHalf(Bytes key) {
      return middle.compareTo(key) <= 0;
    }

    Swap after(Bytes prefix) {
      return new Swap(concat(prefix, start), concat(prefix, middle), concat(prefix, end));
    }
  }

  private final Bytes prefix;
  private final Optional<Bytes> bound;
  private final boolean isBackward;
  private final Function<Bytes, Stream<Map.Entry<Bytes, Bytes>>> store;
  private final LongSupplier writes;

  /** The ranges that remain, in the order in which their rows are returned. */
  private final ArrayDeque<Range> ranges = new ArrayDeque<>();

  private long seenWrites = -1;
  private @Nullable Bytes lastKey;
  private boolean hasEnded;

  private TableScan(
      Bytes prefix,
      Optional<Bytes> bound,
      boolean isBackward,
      Function<Bytes, Stream<Map.Entry<Bytes, Bytes>>> store,
      LongSupplier writes) {
    super(Long.MAX_VALUE, Spliterator.ORDERED);
    this.prefix = prefix;
    this.bound = bound;
    this.isBackward = isBackward;
    this.store = store;
    this.writes = writes;
  }

  /**
   * Returns the rows whose stored keys start with a prefix, lazily.
   *
   * @param bound the key at which a forward scan begins, or before which a backward scan does
   * @param store scans the store in the same direction, from such a bound
   * @param writes a count that grows with each write, after which rows that were read ahead are
   *     read again
   */
  public static Stream<Map.Entry<Bytes, Bytes>> of(
      Bytes prefix,
      Optional<Bytes> bound,
      boolean isBackward,
      Function<Bytes, Stream<Map.Entry<Bytes, Bytes>>> store,
      LongSupplier writes) {
    return StreamSupport.stream(new TableScan(prefix, bound, isBackward, store, writes), false);
  }

  @Override
  public boolean tryAdvance(Consumer<? super Map.Entry<Bytes, Bytes>> action) {
    long count = writes.getAsLong();
    if (count != seenWrites && !hasEnded) {
      seenWrites = count;
      planRemainingRanges();
      dropEmptyRanges();
    }
    while (!ranges.isEmpty()) {
      Range range = ranges.getFirst();
      Map.Entry<Bytes, Bytes> row = range.peek(0);
      if (row == null) {
        ranges.pop();
        if (!ranges.isEmpty()) {
          ranges.getFirst().continueFrom(range);
        }
      } else if (!splitIfOvertaken(range, row.getKey())) {
        range.ahead.removeFirst();
        lastKey = row.getKey();
        action.accept(row);
        return true;
      }
    }
    hasEnded = true;
    return false;
  }

  /** Computes the ranges of the store that hold the keys after the last row, or from the bound. */
  private void planRemainingRanges() {
    ranges.clear();
    Bytes low = prefix;
    Bytes high = concat(prefix, HIGHEST);
    Bytes key = lastKey != null ? lastKey : bound.orElse(null);
    if (key == null) {
      push(low, high);
      return;
    }
    for (Swap swap : swapsAround(key, shared(key, prefix), key.length())) {
      if (isBackward) {
        push(low, min(high, swap.start()));
        low = max(low, swap.isInUpperHalf(key) ? swap.middle() : swap.start());
        if (!swap.isInUpperHalf(key)) {
          push(max(low, swap.middle()), min(high, swap.end()));
        }
      } else {
        push(max(low, swap.end()), high);
        high = min(high, swap.isInUpperHalf(key) ? swap.end() : swap.middle());
        if (swap.isInUpperHalf(key)) {
          push(max(low, swap.start()), min(high, swap.middle()));
        }
      }
    }
    if (isBackward) {
      push(low, min(high, key));
    } else {
      push(max(low, lastKey == null ? key : concat(key, LOWEST)), high);
    }
  }

  /**
   * Drops the ranges that the store has before the first row, in the scan's direction. Most are
   * empty, and in this order one scan of the store shows that.
   */
  private void dropEmptyRanges() {
    List<Range> stored = new ArrayList<>(ranges);
    stored.sort(Comparator.comparing(range -> range.low));
    Range empty = null;
    for (Range range : isBackward ? stored.reversed() : stored) {
      if (empty != null) {
        range.continueFrom(empty);
      }
      if (range.peek(0) != null) {
        return;
      }
      ranges.remove(range);
      empty = range;
    }
  }

  /** Splits the first range if another of its rows may come before the one with this key. */
  private boolean splitIfOvertaken(Range range, Bytes key) {
    Map.Entry<Bytes, Bytes> following = range.peek(1);
    if (following == null) {
      return false;
    }
    // A swap after a prefix that the following row lacks has no other row, and changes nothing.
    for (Swap swap : swapsAround(key, prefix.length(), shared(key, following.getKey()) + 1)) {
      if (swap.isInUpperHalf(key) == isBackward && range.spans(swap.middle())) {
        ranges.pop();
        Bytes low = range.low;
        Bytes high = range.high;
        if (isBackward) {
          push(low, swap.start());
          range.low = swap.middle();
          ranges.push(range);
          push(max(low, swap.start()), swap.middle());
        } else {
          push(swap.end(), high);
          range.high = swap.middle();
          ranges.push(range);
          push(swap.middle(), min(high, swap.end()));
        }
        return true;
      }
    }
    return false;
  }

  /** Returns the swaps that contain a key, outermost first, for a range of lengths of prefixes. */
  private static List<Swap> swapsAround(Bytes key, int from, int to) {
    List<Swap> around = new ArrayList<>();
    for (int at = from; at < Math.min(to, key.length()); at++) {
      int next = Byte.toUnsignedInt(key.get(at));
      if (next <= '/' || next >= 0xee) {
        for (Swap swap : SWAPS) {
          if (swap.contains(key.slice(at, key.length() - at))) {
            around.add(swap.after(key.slice(0, at)));
          }
        }
      }
    }
    return around;
  }

  private void push(Bytes low, Bytes high) {
    if (low.compareTo(high) < 0) {
      ranges.push(new Range(low, high));
    }
  }

  /** Never splits, because a parallel stream would make the execution nondeterministic. */
  @Override
  public @Nullable Spliterator<Map.Entry<Bytes, Bytes>> trySplit() {
    return null;
  }

  private static int shared(Bytes one, Bytes other) {
    int length = 0;
    while (length < Math.min(one.length(), other.length())
        && one.get(length) == other.get(length)) {
      length++;
    }
    return length;
  }

  private static Bytes concat(Bytes first, Bytes second) {
    return new CanonicalWriter(first.length() + second.length()).raw(first).raw(second).toBytes();
  }

  private static Bytes min(Bytes one, Bytes other) {
    return one.compareTo(other) < 0 ? one : other;
  }

  private static Bytes max(Bytes one, Bytes other) {
    return one.compareTo(other) < 0 ? other : one;
  }

  /** The rows from low to below high, as the store sorts them. Only its far end may move. */
  private final class Range {
    List<Map.Entry<Bytes, Bytes>> ahead = new ArrayList<>(2);
    Bytes low;
    Bytes high;
    private @Nullable Iterator<Map.Entry<Bytes, Bytes>> rows;

    Range(Bytes low, Bytes high) {
      this.low = low;
      this.high = high;
    }

    boolean spans(Bytes key) {
      return low.compareTo(key) < 0 && key.compareTo(high) < 0;
    }

    /**
     * Takes over the store's scan of an exhausted range, unless that has passed this one or lags.
     */
    void continueFrom(Range done) {
      Bytes next = done.ahead.isEmpty() ? null : done.ahead.getFirst().getKey();
      boolean isAtStart =
          isBackward
              ? high.compareTo(done.low) <= 0 && (next == null || next.compareTo(high) < 0)
              : done.high.compareTo(low) <= 0 && (next == null || low.compareTo(next) <= 0);
      if (rows == null && isAtStart) {
        rows = done.rows;
        ahead = done.ahead;
      }
    }

    /** Returns the row that is so many places ahead, or null if the range ends before it. */
    Map.@Nullable Entry<Bytes, Bytes> peek(int places) {
      if (rows == null) {
        rows = store.apply(isBackward ? high : low).iterator();
      }
      while (ahead.size() <= places) {
        if (!rows.hasNext()) {
          return null;
        }
        ahead.add(rows.next());
      }
      Bytes key = ahead.get(places).getKey();
      return low.compareTo(key) <= 0 && key.compareTo(high) < 0 ? ahead.get(places) : null;
    }
  }
}
