package io.hotshot4j.engine;

import java.time.Duration;

/**
 * Adapts the time that the execution client gets to fill a block with transactions. Some clients
 * return an empty block until they have executed all transactions that fit, so with a fixed time a
 * slow pool would never be drained. An empty block may also mean that the pending transactions
 * cannot be included, which must not slow the chain. Thread-safe.
 */
final class BuildTime {
  /** The longest build time. More would not help, since Geth stops filling a block after 2 s. */
  private static final long LONGEST_MILLIS = 2500;

  /**
   * The number of builds to wait before trying the longest build time again, after it has failed to
   * get transactions included.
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

  /** The latest build time that was too short to include the pending transactions. */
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

  /** Returns whether the build time is currently above the configured one. */
  synchronized boolean isRaised() {
    return millis > configuredMillis;
  }

  /**
   * Adjusts the build time after a build: up if the block is empty although transactions were
   * pending, and otherwise back towards the configured time.
   */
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

  /**
   * Lengthens the build time after the execution client held back its answer for {@code heldMillis}
   * and then returned an empty block, because it had not finished building.
   */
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
   * Resets the build time after a block that used little gas, if the time is long enough to slow
   * the chain. Such a block does not need it.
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
