package io.hotshot4j.client;

import java.time.Duration;

/**
 * A client's timeouts, and its pauses between retries.
 *
 * @param poll how long a node may hold back its answer until there is a new block
 * @param answer how long a response may take beyond {@code poll}; also the initial time limit for a
 *     submitted transaction to be decided
 * @param lag how long another node may have had a block before the client switches to it, and the
 *     time between checks for overdue transactions
 * @param firstPause the pause after all nodes have failed once; it doubles each further time
 * @param longestPause the longest such pause, and how long a node gets no batches after it has
 *     rejected one
 */
record ClientTimeouts(
    Duration poll, Duration answer, Duration lag, Duration firstPause, Duration longestPause) {
  static final ClientTimeouts DEFAULT =
      new ClientTimeouts(
          Duration.ofSeconds(5),
          Duration.ofSeconds(10),
          Duration.ofSeconds(2),
          Duration.ofMillis(100),
          Duration.ofSeconds(5));

  /**
   * Returns the exponential backoff before the next retry, after {@code earlier} pauses in a row.
   */
  Duration pause(int earlier) {
    return Duration.ofNanos(
        Math.min(longestPause.toNanos(), firstPause.toNanos() << Math.min(earlier, 16)));
  }
}
