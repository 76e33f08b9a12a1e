package io.hotshot4j.core;

import io.hotshot4j.api.Timing;
import java.time.Duration;

/**
 * Limits the rate of blocks with a token bucket that counts the blocks of all leaders and is
 * refilled by this replica's own clock. The bucket never goes negative, so blocks that ignored the
 * limit delay the next one by at most one interval.
 */
final class BlockRateLimiter {
  /** The number of blocks that may follow each other without a wait. */
  static final int BURST = 16;

  private final long intervalNanos;
  private long nextNanos = Long.MIN_VALUE;

  /**
   * Creates a limiter with the given spacing between blocks. The spacing is capped at a quarter of
   * the view timeout, so that the view can still complete, and at the maximum propose time.
   */
  BlockRateLimiter(Duration spacing, Timing timing) {
    long most = Math.min(timing.viewTimeout().toNanos() / 4, timing.maxProposeTime().toNanos());
    intervalNanos = Math.min(spacing.toNanos(), most);
  }

  /**
   * Takes a token from the bucket for a certified block. Large blocks are exempt from the rate
   * limit, and go to {@code onLargeBlock} instead.
   */
  void onBlock(long now) {
    long full = now - (BURST - 1) * intervalNanos;
    nextNanos = Math.min(Math.max(nextNanos, full), now) + intervalNanos;
  }

  /**
   * Records a large certified block, which lets the next two blocks be proposed without waiting:
   * one for the remaining transactions of its batch, and one to decide that block.
   */
  void onLargeBlock(long now) {
    nextNanos = Math.min(nextNanos, now - intervalNanos);
  }

  /** Returns when the next block may be proposed. That may be in the past. */
  long nextNanos() {
    return nextNanos;
  }
}
