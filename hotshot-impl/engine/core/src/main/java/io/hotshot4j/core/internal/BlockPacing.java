package io.hotshot4j.core.internal;

import io.hotshot4j.api.types.BlockLimits;
import java.time.Duration;

/**
 * A member's policy for the rate of blocks. It affects when it proposes, and never how it votes.
 *
 * @param spacing the average time between blocks that are not large; zero for no limit
 * @param trailingBlock whether another block is decided after each one with transactions
 */
public record BlockPacing(Duration spacing, boolean trailingBlock) {
  /** No limit on the block rate, and no extra block after one with transactions. */
  public static final BlockPacing NONE = new BlockPacing(Duration.ZERO, false);

  private static final int LARGE_FRACTION = 32;

  /**
   * Returns whether a payload has more than a 32nd of the transactions or bytes that a block may
   * have. Such a block is exempt from the limit on the block rate, because its fixed cost no longer
   * matters.
   */
  public static boolean isLarge(BlockLimits limits, int transactions, long bytes) {
    return bytes > limits.maxBlockBytes() / LARGE_FRACTION
        || transactions > Math.max(1, limits.maxTransactions() / LARGE_FRACTION);
  }
}
