package io.hotshot4j.state.typed;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.state.internal.typed.EarlierRules;
import io.hotshot4j.state.internal.typed.TableScan;
import io.hotshot4j.state.machine.StateView;
import io.hotshot4j.state.machine.Store;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

/**
 * A sorted map in the state, under the keys that start with its name and a slash. It holds no data
 * itself, so it can be a constant. Each operation costs the same work as that of the {@link Store},
 * but a scan over strings adds a unit for each space or punctuation mark in a key.
 *
 * <p>A key is a number, boolean, string, instant, {@link Bytes}, {@link Account} or enum, or a
 * record of those. Records sort by their first component first, numbers by value, strings as {@link
 * String#compareTo} orders them, enums by name, and bytes and accounts as unsigned bytes. Only in
 * blocks under state rules before version 4 do strings sort as the bytes of {@link #storeKey}.
 *
 * @param <K> the type of keys
 * @param <V> the type of values
 */
public sealed class Table<K, V> permits Counters {
  private final String name;
  private final Codec<K> keys;
  private final Codec<V> values;
  private final TableKeyCodec form;

  Table(String name, Class<K> keyType, Class<V> valueType) {
    if (!name.matches("[A-Za-z][\\w-]{0,63}")) {
      throw new IllegalArgumentException(
          "a table's name must be a letter and up to 63 letters, digits, _ or -, not '"
              + name
              + "'");
    }
    this.name = name;
    this.keys = Codec.of(keyType);
    this.values = Codec.of(valueType);
    this.form = new TableKeyCodec(name, keys.shape);
  }

  /**
   * Returns a table. No other table of the machine may have its name.
   *
   * @throws UnsupportedOperationException if a type cannot be encoded
   */
  public static <K, V> Table<K, V> of(String name, Class<K> keyType, Class<V> valueType) {
    return new Table<>(name, keyType, valueType);
  }

  /** Returns the name. */
  public String name() {
    return name;
  }

  /** Returns the codec for keys as JSON. The store has them as {@link #storeKey} returns them. */
  public Codec<K> keys() {
    return keys;
  }

  /** Returns the codec of the stored values. */
  public Codec<V> values() {
    return values;
  }

  /** Returns an entry's key in the store, which a proof needs. It is UTF-8 text. */
  public Bytes storeKey(K key) {
    requireAllowedByRules();
    return form.encode(Shape.present(key));
  }

  /** Returns what the store's keys start with if their first components have these values. */
  public Bytes storePrefix(Object... leading) {
    requireAllowedByRules();
    return form.prefix(leading);
  }

  /** Returns the value of a key. */
  public Optional<V> get(StateView state, K key) {
    return state.get(storeKey(key)).map(values::decode);
  }

  /** Sets the value of a key. */
  public void put(Store state, K key, V value) {
    state.put(storeKey(key), values.encode(value));
  }

  /** Removes a key if it is present. */
  public void delete(Store state, K key) {
    state.delete(storeKey(key));
  }

  /**
   * Returns entries in ascending order, as lazily as {@link StateView#scan(Bytes, Bytes)}.
   *
   * @param leading values that the first components of the key must have; fewer than it has in all
   */
  public Stream<Map.Entry<K, V>> scan(StateView state, Object... leading) {
    return rows(state, leading, Optional.empty(), false);
  }

  /** Like {@link #scan}, from a key on. */
  public Stream<Map.Entry<K, V>> scanFrom(StateView state, K from, Object... leading) {
    return rows(state, leading, Optional.of(storeKey(from)), false);
  }

  /** Like {@link #scan}, in descending order. */
  public Stream<Map.Entry<K, V>> scanBackward(StateView state, Object... leading) {
    return rows(state, leading, Optional.empty(), true);
  }

  /** Like {@link #scanBackward}, for the keys that are less than {@code before}. */
  public Stream<Map.Entry<K, V>> scanBefore(StateView state, K before, Object... leading) {
    return rows(state, leading, Optional.of(storeKey(before)), true);
  }

  private Stream<Map.Entry<K, V>> rows(
      StateView state, Object[] leading, Optional<Bytes> bound, boolean isBackward) {
    return storeEntries(state, form.prefix(leading), bound, isBackward).map(this::entry);
  }

  /**
   * Returns entries as the store has them, in the table's order. It serves scans with a cursor, or
   * with a prefix that ends inside a string.
   *
   * @param prefix what the store's keys start with, which includes the table's name and slash
   * @param bound the store's key at which a forward scan begins, or before which a backward one
   *     does
   */
  public Stream<Map.Entry<Bytes, Bytes>> storeEntries(
      StateView state, Bytes prefix, Optional<Bytes> bound, boolean isBackward) {
    requireAllowedByRules();
    TableScan.ByteScan asBytes =
        (key, backward) -> backward ? state.scanBackward(prefix, key) : state.scan(prefix, key);
    if (!form.hasString() || EarlierRules.apply()) {
      return bound
          .map(key -> asBytes.scan(key, isBackward))
          .orElseGet(() -> isBackward ? state.scanBackward(prefix) : state.scan(prefix));
    }
    // The writes of a view that a user has implemented are unknown, so any row may follow one.
    return state instanceof TableScan.View own
        ? own.scanTable(prefix, bound, isBackward)
        : TableScan.of(prefix, bound, isBackward, asBytes, new AtomicLong()::incrementAndGet);
  }

  /**
   * Decodes an entry of the store.
   *
   * @throws IllegalArgumentException if it is not an entry of this table
   */
  @SuppressWarnings("unchecked") // The form is that of K.
  public Map.Entry<K, V> entry(Map.Entry<Bytes, Bytes> stored) {
    return Map.entry((K) form.decode(stored.getKey()), values.decode(stored.getValue()));
  }

  /** Checks at each use, because a static table may first be created inside or outside a block. */
  private void requireAllowedByRules() {
    keys.requireAllowedByRules();
    values.requireAllowedByRules();
  }
}
