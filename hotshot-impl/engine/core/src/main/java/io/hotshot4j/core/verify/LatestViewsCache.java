package io.hotshot4j.core.verify;

import io.hotshot4j.api.types.View;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Caches values by view, and keeps only the highest views. Any thread. */
final class LatestViewsCache<T> {
  /**
   * The maximum number of values for one view. Members may hold different timeout certificates for
   * a view, and a node with all their timeouts can form more.
   */
  static final int EACH = 4;

  private final int views;
  private final TreeMap<View, List<T>> byView = new TreeMap<>(); // Guarded by this.

  /** Creates a cache for this number of views. */
  LatestViewsCache(int views) {
    this.views = views;
  }

  /** Adds a value, unless an equivalent one is cached, or its view is too low or full. */
  synchronized void add(View view, T one, Predicate<T> alike) {
    boolean tooLow = byView.size() == views && byView.firstKey().isAfter(view);
    if (tooLow || find(view, alike).isPresent()) {
      return;
    }
    List<T> ofView = byView.computeIfAbsent(view, _ -> new ArrayList<>(1));
    if (ofView.size() < EACH) {
      ofView.add(one);
    }
    if (byView.size() > views) {
      byView.pollFirstEntry();
    }
  }

  synchronized Optional<T> find(View view, Predicate<T> alike) {
    List<T> ofView = byView.getOrDefault(view, List.of());
    for (int i = 0; i < ofView.size(); i++) { // A hot path, so it avoids an iterator.
      if (alike.test(ofView.get(i))) {
        return Optional.of(ofView.get(i));
      }
    }
    return Optional.empty();
  }
}
