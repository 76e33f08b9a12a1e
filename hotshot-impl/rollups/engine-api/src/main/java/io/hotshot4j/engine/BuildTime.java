package io.hotshot4j.engine;

import java.time.Duration;

/**
 * How long the client may fill a block. Some clients return an empty block until they have executed
 * all transactions that fit, so with a fixed time a slow pool would never be drained. An empty
 * block may also mean that the pending transactions cannot be included, which must not slow the
 * chain. Thread-safe.
 */
final class BuildTime {
  /** The longest build time. More would not help, since Geth stops filling a block after 2 s. */
  private static final long LONGEST_MILLIS = 2500;

  /**
   * After the longest build time has not helped, this many builds pass before it is tried again.
   */
  private static final int PAUSE = 50;

  /**
   * The factor by which each block with transactions lowers {@link #tooShortMillis}, to probe
   * whether a shorter time is enough again.
   */
  private static final double DECAY = 127 / 128.0;

  private final long configuredMillis;

  /** The longest build time that leaves enough of the block period for deciding the block. */
  private final long withinPeriodMillis;

  private long millis;

  /** The time that was last too short for the pending transactions. */
  private double tooShortMillis;

  private int pausedBuilds;

  BuildTime(Duration configured, Duration period) {
    this.configuredMillis = configured.toMillis();
    this.withinPeriodMillis = Math.min(LONGEST_MILLIS, period.toMillis() / 2);
    this.millis = configuredMillis;
  }

  synchronized Duration current() {
    return Duration.ofMillis(millis);
  }

  /** Returns whether the client has needed more than the configured time. */
  synchronized boolean isRaised() {
    return millis > configuredMillis;
  }

  /** Records the outcome of a build. */
  synchronized void onBuilt(boolean hadPending, boolean isEmpty) {
    pausedBuilds = Math.max(0, pausedBuilds - 1);
    if (millis < configuredMillis) {
      millis = Math.min(configuredMillis, 2 * millis + 1);
    } else if (!hadPending) {
      startOver();
    } else if (isEmpty) {
      lengthen(millis);
    } else {
      tooShortMillis *= DECAY;
      long needed = Math.min(millis, (long) (1.5 * tooShortMillis));
      millis = Math.max(configuredMillis, Math.max(needed, millis / 2));
    }
  }

  /** Records an empty block that the client held back for this long, because it was not done. */
  synchronized void onUnfinished(long heldMillis) {
    pausedBuilds = Math.max(0, pausedBuilds - 1);
    lengthen(millis + heldMillis);
  }

  private void lengthen(long tried) {
    tooShortMillis = (double) tried;
    if (millis < withinPeriodMillis) {
      millis = Math.min(withinPeriodMillis, 2 * tried + 1);
    } else if (millis < LONGEST_MILLIS && pausedBuilds == 0) {
      millis = LONGEST_MILLIS;
    } else {
      pausedBuilds = millis < LONGEST_MILLIS ? pausedBuilds : PAUSE;
      startOver(); // More time does not get these transactions included.
    }
  }

  private void startOver() {
    millis = configuredMillis;
    tooShortMillis = 0;
  }

  /**
   * Records a block that used little gas. That resets a build time that is long enough to slow the
   * chain, since such a block does not need it.
   */
  synchronized void onLightBlock() {
    if (millis > Math.max(configuredMillis, withinPeriodMillis)) {
      pausedBuilds = PAUSE;
      startOver();
    }
  }

  /**
   * Shortens the build time after a block exceeded the network's limits. A block cannot be trimmed,
   * but with less time a client builds a smaller or an empty one.
   */
  synchronized void onTooLarge() {
    millis /= 8;
    tooShortMillis = 0;
  }
}
