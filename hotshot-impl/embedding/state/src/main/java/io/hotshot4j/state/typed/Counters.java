package io.hotshot4j.state.typed;

import io.hotshot4j.state.machine.StateView;
import io.hotshot4j.state.machine.Store;
import org.jspecify.annotations.Nullable;

/**
 * A table of numbers that are never negative, such as balances. A counter at 0 has no entry.
 *
 * <p>A negative amount or result throws {@link IllegalArgumentException}, and an overflow throws
 * {@link ArithmeticException}. Nothing is written then.
 *
 * @param <K> the type of keys
 */
public final class Counters<K> extends Table<K, Long> {
  /** The reserved part of each counter; null unless these are {@link #reservable}. */
  private final @Nullable Counters<K> reserved;

  private Counters(String name, Class<K> keyType, @Nullable Counters<K> reserved) {
    super(name, keyType, Long.class);
    this.reserved = reserved;
  }

  /** Returns counters, under the same conditions as {@link Table#of}. */
  public static <K> Counters<K> of(String name, Class<K> keyType) {
    return new Counters<>(name, keyType, null);
  }

  /**
   * Returns counters of which a part can be {@linkplain #reserve reserved}, such as the cash of an
   * open order. That part stays in its counter, where a bridge's exit finds it, but {@link #take}
   * and {@link #move} leave it alone. They read one more entry for that, so making existing
   * counters reservable needs a new version of the machine.
   */
  public static <K> Counters<K> reservable(String name, Class<K> keyType) {
    return new Counters<>(name, keyType, of(name + "_reserved", keyType));
  }

  /**
   * Returns the table of the reserved parts, whose name ends with {@code _reserved}.
   *
   * @throws UnsupportedOperationException unless these counters are {@link #reservable}
   */
  public Counters<K> reserved() {
    if (reserved == null) {
      throw new UnsupportedOperationException(
          "nothing can be reserved in " + name() + "; create it with Counters.reservable");
    }
    return reserved;
  }

  /** Returns a counter's value, including its reserved part. */
  public long value(StateView state, K key) {
    return get(state, key).orElse(0L);
  }

  /** Returns the part of a counter that is not reserved. */
  public long available(StateView state, K key) {
    return value(state, key) - reservedPart(state, key);
  }

  /** Reserves more of a counter's {@linkplain #available available} part. */
  public void reserve(Store state, K key, long amount) {
    requireAvailable(available(state, key), amount);
    reserved().add(state, key, amount);
  }

  /** Makes a reserved amount available again. */
  public void release(Store state, K key, long amount) {
    reserved().take(state, key, amount);
  }

  @Override
  public void put(Store state, K key, Long value) {
    if (notNegative(value) == 0) {
      delete(state, key);
    } else {
      super.put(state, key, value);
    }
  }

  /** Increases a counter, and returns its new value. */
  public long add(Store state, K key, long amount) {
    long sum = Math.addExact(value(state, key), notNegative(amount));
    put(state, key, sum);
    return sum;
  }

  /** Decreases a counter, and returns its new value. */
  public long take(Store state, K key, long amount) {
    long rest = rest(state, key, amount);
    put(state, key, rest);
    return rest;
  }

  /** Takes an amount from one counter, and adds it to another. */
  public void move(Store state, K from, K to, long amount) {
    long rest = rest(state, from, amount);
    if (!storeKey(from).equals(storeKey(to))) {
      add(state, to, amount);
      put(state, from, rest);
    }
  }

  private long rest(StateView state, K key, long amount) {
    long value = value(state, key);
    requireAvailable(value - reservedPart(state, key), amount);
    return value - amount;
  }

  private long reservedPart(StateView state, K key) {
    return reserved == null ? 0 : reserved.value(state, key);
  }

  private void requireAvailable(long available, long amount) {
    if (available < notNegative(amount)) {
      throw new IllegalArgumentException(
          "too little " + name() + ": has " + available + ", needs " + amount);
    }
  }

  private long notNegative(long amount) {
    if (amount < 0) {
      throw new IllegalArgumentException(
          "an amount of " + name() + " must be at least 0, not " + amount);
    }
    return amount;
  }
}
