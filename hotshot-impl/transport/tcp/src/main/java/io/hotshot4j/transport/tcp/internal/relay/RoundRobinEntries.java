package io.hotshot4j.transport.tcp.internal.relay;

import java.util.Iterator;
import java.util.Map;

/** Serves the entries of a map in rotation. */
final class RoundRobinEntries {
  private RoundRobinEntries() {}

  /** Removes and returns the first entry. Putting it back into a linked map makes it the last. */
  static <K, V> Map.Entry<K, V> takeFirst(Map<K, V> map) {
    Iterator<Map.Entry<K, V>> entries = map.entrySet().iterator();
    Map.Entry<K, V> first = Map.Entry.copyOf(entries.next());
    entries.remove();
    return first;
  }

  /** Makes an entry the last of a linked map. */
  static <K, V> void putLast(Map<K, V> map, K key, V value) {
    map.remove(key);
    map.put(key, value);
  }
}
