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

  /** A view of the state that charges such a scan only for its bound and its rows. */
  public interface View {
    /** Returns the rows of a scan, with the parameters of {@link TableScan#of}. */
    Stream<Map.Entry<Bytes, Bytes>> scanTable(
        Bytes prefix, Optional<Bytes> bound, boolean isBackward);
  }

  /** Scans the store in the order of bytes. */
  public interface ByteScan {
    /** Returns the entries from a key on, or backward those before it. */
    Stream<Map.Entry<Bytes, Bytes>> scan(Bytes key, boolean isBackward);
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
  private final ByteScan store;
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
      ByteScan store,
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
   * @param writes a count that grows with each write, after which rows that were read ahead are
   *     read again
   */
  public static Stream<Map.Entry<Bytes, Bytes>> of(
      Bytes prefix,
      Optional<Bytes> bound,
      boolean isBackward,
      ByteScan store,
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
    for (Swap swap : swapsAround(key, shared(key, prefix))) {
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
        break;
      }
      range.isEmpty = true;
      empty = range;
    }
    ranges.removeIf(range -> range.isEmpty);
  }

  /** Splits the first range if another of its rows may come before the one with this key. */
  private boolean splitIfOvertaken(Range range, Bytes key) {
    Map.Entry<Bytes, Bytes> following = range.peek(1);
    if (following == null) {
      return false;
    }
    // A swap after a prefix that the following row lacks has no other row, and changes nothing.
    int last = Math.min(shared(key, following.getKey()), key.length() - 1);
    Bytes farEnd = isBackward ? range.low : range.high;
    int sharedWithEnd = shared(key, farEnd);
    for (int at = prefix.length(); at <= last; at++) {
      for (Swap swap : startsSwap(key.get(at)) ? SWAPS : List.<Swap>of()) {
        Bytes rest = from(key, at);
        if (swap.contains(rest)
            && swap.isInUpperHalf(rest) == isBackward
            && (at > sharedWithEnd || isBefore(swap.middle(), from(farEnd, at)))) {
          if (range.isLoose) {
            range.tighten();
          } else {
            split(range, swap.after(key.slice(0, at)));
          }
          return true;
        }
      }
    }
    return false;
  }

  private boolean isBefore(Bytes one, Bytes other) {
    return isBackward ? one.compareTo(other) > 0 : one.compareTo(other) < 0;
  }

  /**
   * Replaces the first range with the swap's half that comes first, its other half and the rest.
   */
  private void split(Range range, Swap swap) {
    ranges.pop();
    Bytes low = range.low;
    Bytes high = range.high;
    range.isLoose = true;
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
  }

  /** Returns the swaps that contain a key, outermost first, from a length of the prefix on. */
  private static List<Swap> swapsAround(Bytes key, int from) {
    List<Swap> around = new ArrayList<>();
    for (int at = from; at < key.length(); at++) {
      for (Swap swap : startsSwap(key.get(at)) ? SWAPS : List.<Swap>of()) {
        if (swap.contains(from(key, at))) {
          around.add(swap.after(key.slice(0, at)));
        }
      }
    }
    return around;
  }

  private static boolean startsSwap(byte next) {
    return Byte.toUnsignedInt(next) <= '/' || Byte.toUnsignedInt(next) >= 0xee;
  }

  /**
   * Returns the work that a scan's row or bound costs besides its read: 1 for each possible swap.
   */
  public static int extraWork(Bytes key) {
    int count = 0;
    for (int at = 0; at < key.length(); at++) {
      count += startsSwap(key.get(at)) ? 1 : 0;
    }
    return count;
  }

  private static Bytes from(Bytes key, int at) {
    return key.slice(at, key.length() - at);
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
    boolean isEmpty;

    /** Whether a split has moved the far end, which may now lie far beyond the last row. */
    boolean isLoose;

    private @Nullable Iterator<Map.Entry<Bytes, Bytes>> rows;

    Range(Bytes low, Bytes high) {
      this.low = low;
      this.high = high;
    }

    /**
     * Moves the far end to the last row. Otherwise the range would be split at each swap of a long
     * prefix, although all its rows share that.
     */
    void tighten() {
      isLoose = false;
      Bytes last =
          store.scan(isBackward ? low : high, !isBackward).findFirst().orElseThrow().getKey();
      if (isBackward) {
        low = last;
      } else {
        high = concat(last, LOWEST);
      }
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
        rows = store.scan(isBackward ? high : low, isBackward).iterator();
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
