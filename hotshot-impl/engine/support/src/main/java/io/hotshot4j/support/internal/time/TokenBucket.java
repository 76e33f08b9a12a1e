package io.hotshot4j.support.internal.time;

import java.util.function.LongSupplier;

/** A token bucket rate limiter that refills with time and can go into debt. Thread-safe. */
public final class TokenBucket {
  /**
   * The longest elapsed time that one refill counts, so that multiplying it by the rate cannot
   * overflow.
   */
  private static final long MAX_MICROS = 3_600_000_000L;

  private final long capacity;
  private final long perSecond;
  private final LongSupplier nanoTime;

  // Guarded by this.
  private long tokens;
  private long lastNanos;

  /** Creates a full bucket. */
  public TokenBucket(long capacity, long perSecond, LongSupplier nanoTime) {
    this.capacity = capacity;
    this.perSecond = perSecond;
    this.nanoTime = nanoTime;
    this.tokens = capacity;
    this.lastNanos = nanoTime.getAsLong();
  }

  /** Returns the nanoseconds until a token is available, or 0 if one is available now. */
  public synchronized long nanosUntilOpen() {
    refill();
    return tokens > 0 ? 0 : (1 - tokens) * 1_000_000 / perSecond * 1_000 + 1_000;
  }

  /** Takes tokens, even if fewer are left. */
  public synchronized void take(long amount) {
    tokens -= amount;
  }

  /** Takes tokens, but leaves a debt of at most the capacity. */
  public synchronized void takeWithLimitedDebt(long amount) {
    refill();
    tokens = Math.max(-capacity, tokens - amount);
  }

  private void refill() {
    long now = nanoTime.getAsLong();
    long added = Math.min((now - lastNanos) / 1_000, MAX_MICROS) * perSecond / 1_000_000;
    if (added > 0) {
      tokens = Math.min(capacity, tokens + added);
      lastNanos = now;
    }
  }
}
