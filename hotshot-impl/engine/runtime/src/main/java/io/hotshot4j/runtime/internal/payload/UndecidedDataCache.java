package io.hotshot4j.runtime.internal.payload;

import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.View;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;

/**
 * Caches the payloads or shares of undecided blocks by commitment. It is bounded in bytes and
 * evicts the oldest entries; stored ones can be read back from the log. Requested and unrequested
 * entries are each guaranteed half of the capacity, so that large, late answers cannot evict the
 * entries that the replica needs for the current views. Any thread.
 */
public final class UndecidedDataCache<V> {
  /**
   * The limit on unrequested entries per view. An honest leader sends one, another one if it had
   * sent the first early, for a parent block that was then not certified, and one more if it has
   * restarted.
   */
  private static final int AHEAD_PER_VIEW = 3;

  /** The number of largest blocks that fit. */
  public static final int BLOCKS_HELD = 24;

  private final ToIntFunction<V> length;

  // Guarded by this.
  private final Map<Hash, Held<V>> held = new LinkedHashMap<>();
  private final TreeMap<View, Integer> ahead = new TreeMap<>();
  private long maxBytes;
  private long bytes;
  private long answerBytes;

  private record Held<V>(View view, V what, boolean answer) {}

  /** Creates a cache for blocks of this size. {@code length} returns an entry's size in bytes. */
  public UndecidedDataCache(int maxBlockBytes, ToIntFunction<V> length) {
    this.maxBytes = (long) BLOCKS_HELD * maxBlockBytes;
    this.length = length;
  }

  /** Makes room for blocks of this size. The cache never shrinks. */
  public synchronized void grow(int maxBlockBytes) {
    maxBytes = Math.max(maxBytes, (long) BLOCKS_HELD * maxBlockBytes);
  }

  /** Returns the entry for a commitment. */
  public synchronized Optional<V> find(Hash commitment) {
    return Optional.ofNullable(held.get(commitment)).map(Held::what);
  }

  /** Returns a matching entry of a view. */
  public synchronized Optional<V> find(View view, Predicate<V> wanted) {
    return held.values().stream()
        .filter(each -> each.view().equals(view) && wanted.test(each.what()))
        .map(Held::what)
        .findFirst();
  }

  /** Counts an unrequested entry for a view; returns false if the leader has reached the limit. */
  public synchronized boolean countAhead(View view) {
    boolean room = ahead.getOrDefault(view, 0) < AHEAD_PER_VIEW;
    if (room) {
      ahead.merge(view, 1, Integer::sum);
    }
    return room;
  }

  /**
   * Keeps an entry until its view is decided.
   *
   * @param answer whether it was requested
   * @return the evicted entries, and the previous entry for this commitment
   */
  public synchronized Map<Hash, V> put(View view, Hash commitment, V what, boolean answer) {
    // Reinsert, so that the entry in use is evicted last, whatever its view.
    Held<V> before = held.remove(commitment);
    Held<V> now =
        before == null
            ? new Held<>(view, what, answer)
            : new Held<>(View.max(view, before.view()), what, answer && before.answer());
    if (before != null) {
      count(before, -1);
    }
    held.put(commitment, now);
    count(now, 1);
    Map<Hash, V> gone = new LinkedHashMap<>();
    if (before != null) {
      gone.put(commitment, before.what());
    }
    while (bytes > maxBytes && held.size() > 1) {
      boolean answersGiveWay = answerBytes > maxBytes / 2;
      Map.Entry<Hash, Held<V>> oldest =
          held.entrySet().stream()
              .filter(each -> each.getValue().answer() == answersGiveWay)
              .findFirst()
              .orElseThrow();
      held.remove(oldest.getKey());
      count(oldest.getValue(), -1);
      gone.put(oldest.getKey(), oldest.getValue().what());
    }
    return gone;
  }

  private void count(Held<V> one, int sign) {
    int size = sign * length.applyAsInt(one.what());
    bytes += size;
    answerBytes += one.answer() ? size : 0;
  }

  /** Drops all entries up to a decided view. */
  public synchronized void prune(View decided) {
    ahead.headMap(decided, true).clear();
    held.values()
        .removeIf(each -> {
          boolean over = !each.view().isAfter(decided);
          if (over) {
            count(each, -1);
          }
          return over;
        });
  }
}
