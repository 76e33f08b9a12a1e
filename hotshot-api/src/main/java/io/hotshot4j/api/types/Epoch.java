package io.hotshot4j.api.types;

/**
 * A range of views with one committee. Every statement includes its epoch.
 *
 * @param value between 0 and {@link View#MAX_VALUE}
 */
public record Epoch(long value) implements Comparable<Epoch> {
  /** The epoch of the genesis committee. */
  public static final Epoch FIRST = new Epoch(1);

  /** Throws an {@link IllegalArgumentException} if a value is out of range. */
  public Epoch {
    if (value < 0 || value > View.MAX_VALUE) {
      throw new IllegalArgumentException("epoch out of range: " + value);
    }
  }

  /** Returns the next epoch. */
  public Epoch next() {
    return new Epoch(value + 1);
  }

  // equals and hashCode are written out because a record's generated methods are slow until the JIT
  // compiler has optimized them, and every consensus step calls them.
  @Override
  public boolean equals(Object other) {
    return other instanceof Epoch that && value == that.value;
  }

  @Override
  public int hashCode() {
    return Long.hashCode(value);
  }

  @Override
  public int compareTo(Epoch other) {
    return Long.compare(value, other.value);
  }

  @Override
  public String toString() {
    return Long.toString(value);
  }
}
