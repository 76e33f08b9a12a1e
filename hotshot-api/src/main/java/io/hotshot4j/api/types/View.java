package io.hotshot4j.api.types;

/**
 * A round of consensus, with one leader, one proposal and at most one quorum certificate.
 *
 * @param value between 0 and {@link View#MAX_VALUE}; a node's view never decreases
 */
public record View(long value) implements Comparable<View> {
  /** The largest view, epoch or height. It is small enough that sums cannot overflow. */
  public static final long MAX_VALUE = (1L << 62) - 1;

  /** The view of the genesis leaf, in which no member proposes or votes. */
  public static final View GENESIS = new View(0);

  private static final long RECOVERY_GAP = 1_000_000;

  /** Throws an {@link IllegalArgumentException} if a value is out of range. */
  public View {
    if (value < 0 || value > View.MAX_VALUE) {
      throw new IllegalArgumentException("view out of range: " + value);
    }
  }

  /** Returns the next view. */
  public View next() {
    return new View(value + 1);
  }

  /** Returns the view that is this many views later. */
  public View plus(long views) {
    return new View(value + views);
  }

  /** Returns whether this view comes after another. */
  public boolean isAfter(View other) {
    return value > other.value;
  }

  /** Returns whether this view immediately follows another. */
  public boolean follows(View other) {
    return value == other.value + 1;
  }

  /**
   * Returns whether a recovery from backups or a forced rejoin lies between an earlier view and
   * this one. Either makes the views jump further than failed views ever do. Honest members may
   * have voted twice in the views before the jump.
   */
  public boolean hasRecoverySince(View earlier) {
    return value - earlier.value > RECOVERY_GAP;
  }

  /** Returns the later of two views. */
  public static View max(View left, View right) {
    return left.value >= right.value ? left : right;
  }

  // equals and hashCode are written out because a record's generated methods are slow until the JIT
  // compiler has optimized them, and every consensus step calls them.
  @Override
  public boolean equals(Object other) {
    return other instanceof View that && value == that.value;
  }

  @Override
  public int hashCode() {
    return Long.hashCode(value);
  }

  @Override
  public int compareTo(View other) {
    return Long.compare(value, other.value);
  }

  @Override
  public String toString() {
    return Long.toString(value);
  }
}
