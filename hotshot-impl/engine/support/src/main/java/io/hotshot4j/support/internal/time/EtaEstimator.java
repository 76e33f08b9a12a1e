package io.hotshot4j.support.internal.time;

import java.time.Duration;

/** Estimates the remaining time of a job, for progress messages. */
public final class EtaEstimator {
  private static final long MINUTE = 60;
  private static final long HOUR = 60 * MINUTE;

  private EtaEstimator() {}

  /**
   * Returns the remaining time at the current rate.
   *
   * @param rest the units of work that remain
   * @param done the units completed in {@code time}, 1 or more
   */
  public static String of(long rest, long done, Duration time) {
    long seconds = Math.round((double) rest / done * time.toMillis() / 1000);
    if (seconds < 2 * MINUTE) {
      return seconds + " s";
    }
    return seconds < 2 * HOUR
        ? seconds / MINUTE + " min"
        : seconds / HOUR + " h " + seconds % HOUR / MINUTE + " min";
  }
}
