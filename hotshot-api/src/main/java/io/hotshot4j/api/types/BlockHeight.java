package io.hotshot4j.api.types;

/**
 * A position in the chain; genesis is 0 and each block is one above its parent.
 *
 * @param value between 0 and {@link View#MAX_VALUE}
 */
public record BlockHeight(long value) implements Comparable<BlockHeight> {
  /** The height of the genesis leaf. */
  public static final BlockHeight GENESIS = new BlockHeight(0);

  /** Throws an {@link IllegalArgumentException} if a value is out of range. */
  public BlockHeight {
    if (value < 0 || value > View.MAX_VALUE) {
      throw new IllegalArgumentException("height out of range: " + value);
    }
  }

  /** Returns the next height. */
  public BlockHeight next() {
    return new BlockHeight(value + 1);
  }

  /** Returns whether this height is greater than another. */
  public boolean isAfter(BlockHeight other) {
    return value > other.value;
  }

  // equals and hashCode are written out because a record's generated methods are slow until the JIT
  // compiler has optimized them, and every consensus step calls them.
  @Override
  public boolean equals(Object other) {
    return other instanceof BlockHeight that && value == that.value;
  }

  @Override
  public int hashCode() {
    return Long.hashCode(value);
  }

  @Override
  public int compareTo(BlockHeight other) {
    return Long.compare(value, other.value);
  }

  @Override
  public String toString() {
    return Long.toString(value);
  }
}
