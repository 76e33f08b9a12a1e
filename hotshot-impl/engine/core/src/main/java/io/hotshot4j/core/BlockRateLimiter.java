package io.hotshot4j.core;

import io.hotshot4j.api.Timing;
import java.time.Duration;

/**
 * Limits the rate of blocks with a token bucket that counts the blocks of all leaders and is
 * refilled by this replica's own clock. The bucket never goes negative, so blocks that ignored the
 * limit delay the next one by at most one interval.
 */
final class BlockRateLimiter {
  /** The time in which an empty bucket fills. It holds the tokens of that time. */
  static final long FILL_NANOS = 60_000_000_000L;

  /**
   * The number of tokens at the start. A full bucket would let each restart and each epoch add a
   * minute's blocks to the long-run rate.
   */
  static final int INITIAL_TOKENS = 16;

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

  /** Puts the initial tokens into the bucket, which fills from now on. Later calls do nothing. */
  void start(long now) {
    if (nextNanos == Long.MIN_VALUE) {
      nextNanos = now - (INITIAL_TOKENS - 1) * intervalNanos;
    }
  }

  /**
   * Takes a token from the bucket for a certified block. Large blocks are exempt from the rate
   * limit, and go to {@code onLargeBlock} instead.
   */
  void onBlock(long now) {
    long full = now - FILL_NANOS + intervalNanos;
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
