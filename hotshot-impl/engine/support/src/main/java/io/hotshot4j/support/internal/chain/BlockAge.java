package io.hotshot4j.support.internal.chain;

import java.time.Duration;
import java.util.function.LongUnaryOperator;

/**
 * Finds the oldest block within an age, by walking back until that is used up. A halt of the chain
 * or a jump of its clocks counts as one minute.
 */
public final class BlockAge {
  private static final long GAP_MILLIS = 60_000;

  /** Finding the gaps takes a few look-ups for each such part of the age. */
  private static final long PARTS = 1_000;

  /** An estimate covers this many blocks whatever their timestamps. */
  private static final long MIN_HISTORY = 100_000;

  private final LongUnaryOperator timestampMillis;
  private final long longestMillis;
  private long leftMillis;

  private BlockAge(long ageMillis, LongUnaryOperator timestampMillis) {
    this.timestampMillis = timestampMillis;
    this.longestMillis = Math.max(GAP_MILLIS, ageMillis / PARTS);
    this.leftMillis = ageMillis;
  }

  /**
   * Returns the lowest height to keep, of the stored blocks from {@code oldest} to {@code height}.
   *
   * @param timestampMillis gives the timestamp of the block at a height
   */
  public static long cutoff(
      Duration age, long oldest, long height, LongUnaryOperator timestampMillis) {
    return oldest < height
        ? new BlockAge(age.toMillis(), timestampMillis).back(oldest, height)
        : oldest;
  }

  /**
   * Estimates whether an age covers a block. A halt adds to the timestamps but not to the age, so
   * the estimate is generous.
   */
  public static boolean mayCover(Duration age, long blocksAbove, Duration timeAbove) {
    return blocksAbove <= MIN_HISTORY || timeAbove.dividedBy(2).compareTo(age) <= 0;
  }

  /** Returns the lowest height that is reached on the way from high to low. */
  private long back(long low, long high) {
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
