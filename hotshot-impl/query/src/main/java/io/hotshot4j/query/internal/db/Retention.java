package io.hotshot4j.query.internal.db;

import java.time.Duration;
import java.util.function.LongUnaryOperator;

/**
 * Which blocks a node keeps beside genesis: all, the latest so many, or those up to an age.
 *
 * <p>Age is the time for which the chain has run since a block: the sum of the intervals between
 * block timestamps. No clock of this node is involved. An interval that is longer than both a
 * minute and a thousandth of the age counts as one minute, because it is either a halt of the
 * network or a jump of the leaders' clocks, and neither may cost history.
 *
 * @param blocks how many; {@link Long#MAX_VALUE} for any number
 * @param age of the oldest one, against the latest; {@link #FOR_EVER} for any age
 */
public record Retention(long blocks, Duration age) {
  /** Longer than any chain lasts. */
  public static final Duration FOR_EVER = Duration.ofMillis(Long.MAX_VALUE);

  /** Every block is kept. */
  public static final Retention ALL = new Retention(Long.MAX_VALUE, FOR_EVER);

  private static final long GAP_MILLIS = 60_000;

  /** Finding the gaps takes a few look-ups for each such part of the age. */
  private static final long PARTS = 1_000;

  /** The latest so many. */
  public static Retention ofBlocks(long blocks) {
    return new Retention(blocks, FOR_EVER);
  }

  /** Those that are no older than so long. */
  public static Retention ofAge(Duration age) {
    return new Retention(Long.MAX_VALUE, age);
  }

  /** Whether nothing is ever forgotten. */
  public boolean isAll() {
    return equals(ALL);
  }

  /** Whether block timestamps determine what is kept. */
  public boolean isByAge() {
    return !age.equals(FOR_EVER);
  }

  /**
   * The lowest height to keep.
   *
   * @param oldest the lowest one that is there
   * @param height the latest one
   * @param timestampMillis of the block at a height; ascending
   */
  long from(long oldest, long height, LongUnaryOperator timestampMillis) {
    long from = blocks > height ? oldest : Math.max(oldest, height - blocks + 1);
    return isByAge() && from < height
        ? new Walk(age.toMillis(), timestampMillis).back(from, height)
        : from;
  }

  /** Goes back along the chain until the age is used up. */
  private static final class Walk {
    private final LongUnaryOperator timestampMillis;
    private final long longestMillis;
    private long leftMillis;

    Walk(long ageMillis, LongUnaryOperator timestampMillis) {
      this.timestampMillis = timestampMillis;
      this.longestMillis = Math.max(GAP_MILLIS, ageMillis / PARTS);
      this.leftMillis = ageMillis;
    }

    /** Returns the lowest height that is reached on the way from high to low. */
    long back(long low, long high) {
      long span = Math.max(0, timestampMillis.applyAsLong(high) - timestampMillis.applyAsLong(low));
      boolean isStep = high - low == 1;
      long counted = isStep && span > longestMillis ? GAP_MILLIS : span;
      if (counted <= Math.min(longestMillis, leftMillis)) {
        leftMillis -= counted;
        return low;
      }
      if (isStep) {
        return high;
      }
      // The roundest height in between, so that the next walk looks up almost the same ones.
      long middle = (high - 1) & -Long.highestOneBit(low ^ (high - 1));
      long reached = back(middle, high);
      return reached > middle ? reached : back(low, middle);
    }
  }
}
