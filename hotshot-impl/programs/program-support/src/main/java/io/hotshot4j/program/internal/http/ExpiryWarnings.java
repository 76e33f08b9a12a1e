package io.hotshot4j.program.internal.http;

import com.google.common.collect.Comparators;
import java.time.Duration;
import java.time.Instant;

/**
 * Decides when to warn about one certificate: daily from shortly before it expires, and at once
 * when it has expired. Not thread-safe.
 */
final class ExpiryWarnings {
  private static final Duration LONGEST_NOTICE = Duration.ofDays(14);
  private static final Duration INTERVAL = Duration.ofDays(1);

  /**
   * The divisor of a certificate's lifetime that gives the longest notice of its expiry. Warnings
   * start no earlier than the last sixth, by when a short-lived certificate has usually been
   * renewed.
   */
  private static final int NOTICE_PARTS = 6;

  private final Instant expiry;
  private Instant next;

  ExpiryWarnings(Instant validFrom, Instant expiry) {
    this.expiry = expiry;
    Duration part = Duration.between(validFrom, expiry).dividedBy(NOTICE_PARTS).abs();
    next = expiry.minus(Comparators.min(part, LONGEST_NOTICE));
  }

  Instant expiry() {
    return expiry;
  }

  /** Returns whether a warning is due, and if so counts it as given. */
  boolean take(Instant now) {
    if (now.isBefore(next)) {
      return false;
    }
    next = now.isBefore(expiry) ? Comparators.min(now.plus(INTERVAL), expiry) : now.plus(INTERVAL);
    return true;
  }
}
