package io.hotshot4j.runtime.internal.net;

import java.util.function.LongSupplier;

/** An allowance that refills with time and may be overdrawn once. Any thread. */
final class TokenBucket {
  /** Longer is not counted, so that the product cannot overflow. */
  private static final long MOST_MICROS = 3_600_000_000L;

  private final long capacity;
  private final long perSecond;
  private final LongSupplier nanoTime;

  // Guarded by this.
  private long tokens;
  private long lastNanos;

  TokenBucket(long capacity, long perSecond, LongSupplier nanoTime) {
    this.capacity = capacity;
    this.perSecond = perSecond;
    this.nanoTime = nanoTime;
    this.tokens = capacity;
    this.lastNanos = nanoTime.getAsLong();
  }

  /** Nanoseconds until something is left, 0 if there is. */
  synchronized long nanosUntilOpen() {
    long now = nanoTime.getAsLong();
    long added = Math.min((now - lastNanos) / 1_000, MOST_MICROS) * perSecond / 1_000_000;
    if (added > 0) {
      tokens = Math.min(capacity, tokens + added);
      lastNanos = now;
    }
    return tokens > 0 ? 0 : (1 - tokens) * 1_000_000 / perSecond * 1_000 + 1_000;
  }

  synchronized void take(long amount) {
    tokens -= amount;
  }
}
