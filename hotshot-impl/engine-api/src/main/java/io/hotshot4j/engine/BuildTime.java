package io.hotshot4j.engine;

import java.time.Duration;

/**
 * How long the client may fill a block. Some clients return an empty block until they have executed
 * all transactions that fit, so with a fixed time a slow pool would never be drained. Thread-safe.
 */
final class BuildTime {
  /** Geth stops filling a block after 2 s. */
  private static final long LONGEST_MILLIS = 2500;

  private final long configuredMillis;
  private long millis;

  BuildTime(Duration configured) {
    this.configuredMillis = configured.toMillis();
    this.millis = configuredMillis;
  }

  synchronized Duration current() {
    return Duration.ofMillis(millis);
  }

  /** Records the outcome of a build. */
  synchronized void onBuilt(boolean hadPending, boolean isEmpty) {
    if (!isEmpty) {
      millis = Math.max(configuredMillis, millis / 2);
    } else if (hadPending && millis < LONGEST_MILLIS) {
      millis = Math.min(LONGEST_MILLIS, 2 * millis + 1);
    } else {
      millis = configuredMillis; // Time is not what these transactions lack.
    }
  }
}
