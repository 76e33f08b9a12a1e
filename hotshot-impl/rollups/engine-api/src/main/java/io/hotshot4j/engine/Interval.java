package io.hotshot4j.engine;

import java.time.InstantSource;

/** A cooldown period, which limits how often an action is repeated. Thread-safe. */
final class Interval {
  private final long minMillis;
  private final long maxMillis;
  private final InstantSource clock;
  private long millis;
  private long began = Long.MIN_VALUE / 2;

  private Interval(long minMillis, long maxMillis, InstantSource clock) {
    this.minMillis = minMillis;
    this.maxMillis = maxMillis;
    this.clock = clock;
  }

  static Interval ofSeconds(long seconds, InstantSource clock) {
    return doubling(seconds, seconds, clock);
  }

  /**
   * Returns an interval that lasts {@code first} seconds and doubles each time it begins again, up
   * to {@code most} seconds.
   */
  static Interval doubling(long first, long most, InstantSource clock) {
    return new Interval(1000 * first, 1000 * most, clock);
  }

  /** Returns whether the interval has ended. A clock that is set far back also ends it. */
  synchronized boolean isOver() {
    return Math.abs(clock.millis() - began) >= millis;
  }

  /** Begins the next interval if the last one is over, and returns whether it was. */
  synchronized boolean begin() {
    boolean isOver = isOver();
    if (isOver) {
      began = clock.millis();
      millis = Math.max(minMillis, Math.min(2 * millis, maxMillis));
    }
    return isOver;
  }
}
