package io.hotshot4j.query.internal.db;

import java.time.Duration;
import java.util.function.LongUnaryOperator;

/**
 * Which blocks a node keeps beside genesis: all, the latest so many, or those that are no older
 * than so long. The chain's own time counts, so that an idle or halted network loses nothing.
 *
 * @param blocks how many; {@link Long#MAX_VALUE} for any number
 * @param age of the oldest one, against the latest; {@link #FOR_EVER} for any age
 */
public record Retention(long blocks, Duration age) {
  /** Longer than any chain lasts. */
  public static final Duration FOR_EVER = Duration.ofMillis(Long.MAX_VALUE);

  /** Every block is kept. */
  public static final Retention ALL = new Retention(Long.MAX_VALUE, FOR_EVER);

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

  /**
   * The lowest height to keep.
   *
   * @param oldest the lowest one that is there
   * @param height the latest one
   * @param timestampMillis of the block at a height; ascending
   */
  long from(long oldest, long height, LongUnaryOperator timestampMillis) {
    long from = blocks > height ? oldest : Math.max(oldest, height - blocks + 1);
    if (age.equals(FOR_EVER) || from >= height) {
      return from;
    }
    long limit = timestampMillis.applyAsLong(height) - age.toMillis();
    long until = height;
    while (from < until) {
      long middle = from + (until - from) / 2;
      if (timestampMillis.applyAsLong(middle) < limit) {
        from = middle + 1;
      } else {
        until = middle;
      }
    }
    return from;
  }
}
