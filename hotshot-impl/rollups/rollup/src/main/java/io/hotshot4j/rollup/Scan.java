package io.hotshot4j.rollup;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.state.typed.Table;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Describes which page of a state machine's {@link Table} to read with {@link RollupReader#scan}.
 * Immutable.
 *
 * @param <K> the type of keys
 * @param <V> the type of values
 */
public final class Scan<K, V> {
  final Table<K, V> table;
  private final Map<String, String> parameters;

  /**
   * The entries of one page.
   *
   * @param next the cursor of the next page; empty at the end
   * @param <K> the type of keys
   * @param <V> the type of values
   */
  public record Page<K, V>(List<Map.Entry<K, V>> rows, Optional<String> next) {}

  private Scan(Table<K, V> table, Map<String, String> parameters) {
    this.table = table;
    this.parameters = parameters;
  }

  /** Selects the first 100 entries of a table, in ascending order. */
  public static <K, V> Scan<K, V> of(Table<K, V> table) {
    return new Scan<>(table, Map.of());
  }

  /** Selects only keys whose first components have these values, as {@link Table#scan} does. */
  public Scan<K, V> prefix(Object... leading) {
    return withPrefix(table.storePrefix(leading));
  }

  /**
   * Selects only keys that begin with {@code beginning}, which must be a string or bytes, or have
   * one as its last component.
   */
  public Scan<K, V> startsWith(K beginning) {
    return withPrefix(table.storeKey(beginning));
  }

  /** Returns a copy that lists the entries in descending order of their keys. */
  public Scan<K, V> descending() {
    return with("order", "descending");
  }

  /** Sets the most entries in a page, from 1 to 1,000. A page has fewer if they are large. */
  public Scan<K, V> limit(int rows) {
    return with("limit", Integer.toString(rows));
  }

  /** Returns a copy that starts at a cursor, the {@link Page#next} of the previous page. */
  public Scan<K, V> from(String cursor) {
    return with("from", cursor);
  }

  private Scan<K, V> withPrefix(Bytes stored) {
    return with("prefix", stored.utf8().substring(table.name().length() + 1));
  }

  private Scan<K, V> with(String name, String value) {
    Map<String, String> next = new TreeMap<>(parameters);
    next.put(name, value);
    return new Scan<>(table, next);
  }

  Map<String, String> parameters() {
    return parameters;
  }
}
