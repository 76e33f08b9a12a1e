package io.hotshot4j.engine;

import java.time.InstantSource;

/** A fixed time during which something is not repeated. Thread-safe. */
final class Interval {
  private final long millis;
  private final InstantSource clock;
  private long began = Long.MIN_VALUE / 2;

  private Interval(long millis, InstantSource clock) {
    this.millis = millis;
    this.clock = clock;
  }

  static Interval ofSeconds(long seconds, InstantSource clock) {
    return new Interval(1000 * seconds, clock);
  }

  /** A clock that is set far back also ends it. */
  synchronized boolean isOver() {
    return Math.abs(clock.millis() - began) >= millis;
  }

  /** Begins the next interval if the last one is over, and returns whether it was. */
  synchronized boolean begin() {
    boolean isOver = isOver();
    began = isOver ? clock.millis() : began;
    return isOver;
  }
}
