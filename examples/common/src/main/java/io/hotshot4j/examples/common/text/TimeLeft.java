package io.hotshot4j.examples.common.text;

import java.time.Duration;

/** How long something takes, for people who wait for it. */
public final class TimeLeft {
  private static final long MINUTE = 60;
  private static final long HOUR = 60 * MINUTE;

  private TimeLeft() {}

  /**
   * How long the rest takes if it goes on like this.
   *
   * @param rest units that are left
   * @param done units done in the time before, 1 or more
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
