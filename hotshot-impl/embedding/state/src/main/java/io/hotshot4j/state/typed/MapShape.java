package io.hotshot4j.state.typed;

import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.Collections;
import java.util.Iterator;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The JSON form of a map: an array of pairs, in the order that a table has for these keys. */
record MapShape(Scalar key, Shape item) implements Shape {
  @Override
  public Object read(Cursor in) {
    SortedMap<String, Map.Entry<Object, Object>> entries = new TreeMap<>();
    in.expect("[");
    if (!in.take("]")) {
      do {
        in.expect("[");
        Object next = key.read(in);
        String rank = rank(next);
        if (!entries.isEmpty() && rank.compareTo(entries.lastKey()) <= 0) {
          throw in.expected("a map's keys in ascending order, each once,");
        }
        in.expect(",");
        entries.put(rank, Map.entry(next, item.read(in)));
        in.expect("]");
      } while (in.take(","));
      in.expect("]");
    }
    return new Decoded(this, entries);
  }

  @Override
  public void write(Object value, StringBuilder out) {
    out.append('[');
    String separator = "";
    for (Map.Entry<?, ?> each : sorted(value)) {
      key.write(each.getKey(), out.append(separator).append('['));
      item.write(Shape.present(each.getValue()), out.append(','));
      out.append(']');
      separator = ",";
    }
    out.append(']');
  }

  @Override
  public void addAccounts(Object value, Set<Account> accounts) {
    for (Map.Entry<?, ?> each : sorted(value)) {
      key.addAccounts(each.getKey(), accounts);
      item.addAccounts(Shape.present(each.getValue()), accounts);
    }
  }

  @Override
  public String schema() {
    return "{\"type\":\"map\",\"key\":" + key.schema() + ",\"item\":" + item.schema() + "}";
  }

  @Override
  public boolean needsFourthRules() {
    return true;
  }

  /** Returns a text that sorts as the key does. */
  private String rank(Object value) {
    return key instanceof Scalar.Text ? (String) value : key.toKey(value);
  }

  private Iterable<Map.Entry<?, ?>> sorted(Object map) {
    SortedMap<String, Map.Entry<?, ?>> entries = new TreeMap<>();
    for (Map.Entry<?, ?> each : ((Map<?, ?>) map).entrySet()) {
      if (entries.put(rank(Shape.present(each.getKey())), each) != null) {
        throw new IllegalArgumentException("two keys of a map have the same encoding");
      }
    }
    return entries.values();
  }

  /**
   * An immutable map that iterates in the order of its encoding. It uses no hash codes, because a
   * client could choose keys that collide, and decoding would then take quadratic time.
   */
  private static final class Decoded extends AbstractMap<Object, Object> {
    private final MapShape shape;
    private final SortedMap<String, Entry<Object, Object>> entries;

    Decoded(MapShape shape, SortedMap<String, Entry<Object, Object>> entries) {
      this.shape = shape;
      this.entries = Collections.unmodifiableSortedMap(entries);
    }

    @Override
    public @Nullable Object get(@Nullable Object key) {
      try {
        Entry<Object, Object> found = entries.get(shape.rank(Shape.present(key)));
        return found != null && found.getKey().equals(key) ? found.getValue() : null;
      } catch (ClassCastException | IllegalArgumentException _) {
        return null; // A key that has no encoding is in no map.
      }
    }

    @Override
    public boolean containsKey(@Nullable Object key) {
      return get(key) != null;
    }

    @Override
    public Set<Entry<Object, Object>> entrySet() {
      return new AbstractSet<>() {
        @Override
        public Iterator<Entry<Object, Object>> iterator() {
          return entries.values().iterator();
        }

        @Override
        public int size() {
          return entries.size();
        }
      };
    }
  }
}
