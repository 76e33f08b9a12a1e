package io.hotshot4j.transport.tcp.internal.fallback;

/**
 * Probes the first transport's path to one peer, and marks it as in doubt while an answer is
 * overdue. The timeout follows the measured round trips, as TCP's does (RFC 6298). Thread-safe.
 */
final class PrimaryPathFailureDetector {
  private static final long MILLISECOND = 1_000_000L;
  static final long BUSY_INTERVAL = 200 * MILLISECOND;
  static final long IDLE_INTERVAL = 1_000 * MILLISECOND;

  /**
   * The minimum margin of the timeout over the smoothed round trip. Shorter process pauses are
   * common, and sending over both transports would not help then.
   */
  static final long MIN_TIMEOUT = 150 * MILLISECOND;

  static final long FIRST_TIMEOUT = 500 * MILLISECOND;
  static final long MAX_TIMEOUT = 2_000 * MILLISECOND;

  private volatile boolean isInDoubt;
  private volatile boolean wasUsed = true;

  // Guarded by this.
  private long smoothed = -1;
  private long variation;
  private long probedAt;
  private long unansweredSince;
  private boolean isWaiting;
  private long answeredAt;

  PrimaryPathFailureDetector(long now) {
    this.probedAt = now - IDLE_INTERVAL;
    this.answeredAt = probedAt;
  }

  boolean isInDoubt() {
    return isInDoubt;
  }

  void onUsed() {
    if (!wasUsed) {
      wasUsed = true;
    }
  }

  /**
   * Marks the path as in doubt if an answer is overdue, and returns whether to send a probe now.
   */
  synchronized boolean isProbeDue(long now) {
    if (isWaiting && now - unansweredSince > timeout()) {
      isInDoubt = true;
    }
    if (now - probedAt < (wasUsed || isWaiting || isInDoubt ? BUSY_INTERVAL : IDLE_INTERVAL)) {
      return false;
    }
    if (!isWaiting) {
      isWaiting = true;
      unansweredSince = now;
    }
    probedAt = now;
    wasUsed = false;
    return true;
  }

  /**
   * Records the answer to a probe and updates the round-trip estimate. Only an answer within the
   * timeout marks the path as healthy again, not one that was delayed by an outage.
   */
  synchronized void onAnswer(long sentAt, long now) {
    long sample = now - sentAt;
    if (sample < 0 || sentAt - probedAt > 0) {
      return;
    }
    isInDoubt = sample > timeout();
    isWaiting = sentAt != probedAt;
    unansweredSince = probedAt;
    if (sample <= MAX_TIMEOUT) {
      variation = smoothed < 0 ? sample / 2 : (3 * variation + Math.abs(smoothed - sample)) / 4;
      smoothed = smoothed < 0 ? sample : (7 * smoothed + sample) / 8;
    }
  }

  /**
   * Returns whether to answer the peer's probe. Answers are limited to an average of two per {@code
   * BUSY_INTERVAL}.
   */
  synchronized boolean mayAnswer(long now) {
    if (answeredAt - now > 0) {
      return false;
    }
    answeredAt = now - Math.min(now - answeredAt, MAX_TIMEOUT) + BUSY_INTERVAL / 2;
    return true;
  }

  private long timeout() {
    return smoothed < 0
        ? FIRST_TIMEOUT
        : Math.min(MAX_TIMEOUT, smoothed + Math.max(MIN_TIMEOUT, 4 * variation));
  }
}
