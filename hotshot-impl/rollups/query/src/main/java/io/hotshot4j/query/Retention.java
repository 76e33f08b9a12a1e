package io.hotshot4j.query;

import java.time.Duration;

/**
 * The policy for which blocks a node keeps besides the genesis block: all, a number of the latest,
 * or those up to an age.
 *
 * <p>Age is the time for which the chain has run since a block: the sum of the intervals between
 * block timestamps. No clock of this node is involved. An interval that is longer than both a
 * minute and a thousandth of the age counts as one minute, because it is either a halt of the
 * network or a jump of the leaders' clocks, and neither may cost history.
 *
 * @param blocks how many of the latest blocks are kept; {@link Long#MAX_VALUE} for any number
 * @param age the greatest age of a kept block, relative to the latest block; {@link #FOR_EVER} for
 *     any age
 */
public record Retention(long blocks, Duration age) {
  /** The age that means no limit. It is longer than any chain lasts. */
  public static final Duration FOR_EVER = Duration.ofMillis(Long.MAX_VALUE);

  /** Every block is kept. */
  public static final Retention ALL = new Retention(Long.MAX_VALUE, FOR_EVER);

  /** Keeps this number of the latest blocks. */
  public static Retention ofBlocks(long blocks) {
    return new Retention(blocks, FOR_EVER);
  }

  /** Keeps the blocks up to this age. */
  public static Retention ofAge(Duration age) {
    return new Retention(Long.MAX_VALUE, age);
  }

  /** Returns whether no block is ever pruned. */
  public boolean isAll() {
    return equals(ALL);
  }

  /** Returns whether block timestamps determine what is kept. */
  public boolean isByAge() {
    return !age.equals(FOR_EVER);
  }
}
