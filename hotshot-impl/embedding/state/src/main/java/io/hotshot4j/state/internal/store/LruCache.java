package io.hotshot4j.state.internal.store;

import java.util.LinkedHashMap;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/** A cache that evicts the least recently used values above a total weight. Thread-safe. */
public final class LruCache<K, V> {
  private final LinkedHashMap<K, V> values = new LinkedHashMap<>(16, 0.75f, true);
  private final ToIntFunction<V> weigher;
  private long free;

  public LruCache(long capacity, ToIntFunction<V> weigher) {
    this.free = capacity;
    this.weigher = weigher;
  }

  public synchronized @Nullable V get(K key) {
    return values.get(key);
  }

  public synchronized void put(K key, V value) {
    release(values.put(key, value));
    free -= weigher.applyAsInt(value);
    while (free < 0) {
      remove(values.firstEntry().getKey());
    }
  }

  public synchronized void remove(K key) {
    release(values.remove(key));
  }

  private void release(@Nullable V value) {
    free += value == null ? 0 : weigher.applyAsInt(value);
  }
}
