package io.hotshot4j.support.internal.chain;

import java.time.Duration;
import java.util.function.LongUnaryOperator;

/**
 * Finds the oldest block within a retention age, by walking back from the newest block until the
 * age is used up. A halt of the chain or a jump of its clocks counts as one minute.
 */
public final class RetentionAgeSearch {
  private static final long GAP_MILLIS = 60_000;

  /**
   * The number of intervals into which the retention period is divided to search for gaps in the
   * timestamps. Each interval costs a few lookups.
   */
  private static final long PARTS = 1_000;

  /**
   * The number of most recent blocks that {@code mayCover} accepts regardless of their timestamps.
   */
  private static final long MIN_HISTORY = 100_000;

  private final LongUnaryOperator timestampMillis;
  private final long longestMillis;
  private long leftMillis;

  private RetentionAgeSearch(long ageMillis, LongUnaryOperator timestampMillis) {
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
        ? new RetentionAgeSearch(age.toMillis(), timestampMillis).back(oldest, height)
        : oldest;
  }

  /**
   * Estimates whether a block is within a retention age, given the number of blocks and the time
   * since it. The estimate errs towards true, because a halt advances the timestamps but does not
   * count towards the age.
   */
  public static boolean mayCover(Duration age, long blocksAbove, Duration timeAbove) {
    return blocksAbove <= MIN_HISTORY || timeAbove.dividedBy(2).compareTo(age) <= 0;
  }

  /**
   * Walks back from {@code high} towards {@code low}, subtracting the time between blocks from what
   * remains of the retention period, and returns the lowest height reached.
   */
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
    // Split at the height with the most trailing zero bits, so that successive searches look up
    // almost the same heights.
    long middle = (high - 1) & -Long.highestOneBit(low ^ (high - 1));
    long reached = back(middle, high);
    return reached > middle ? reached : back(low, middle);
  }
}
