package io.hotshot4j.sim.internal.pacing;

import io.hotshot4j.sim.kit.VirtualTime;

/**
 * Chooses the seeds that have the default view timeout, and the time scale of a seed's faults. The
 * other seeds' timeouts are so short that they cap most adaptive waits.
 */
public final class TimeScale {
  /** The longest view timeout that a seed draws, unless it has the default. */
  public static final long LONGEST_MILLIS = 2_000;

  /** With this salt, no regression seed or mutant-killing seed from before it has the default. */
  private static final long SALT = 0x59110D2C008A05A7L;

  private TimeScale() {}

  /** Returns whether a seed has the default view timeout, as one in eight does. */
  public static boolean hasDefaultTimeout(long seed) {
    return seed > PacingPlan.RESERVED_SEEDS && (seed * SALT) >>> 61 == 0;
  }

  /**
   * Returns the duration from which delays and outages are drawn. It stays far below the default
   * view timeout, so that the adaptive rules end the views.
   */
  public static long nanos(long viewTimeoutNanos) {
    return Math.min(viewTimeoutNanos, LONGEST_MILLIS * VirtualTime.MILLI);
  }
}
