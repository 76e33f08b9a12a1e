package io.hotshot4j.transport.cdn;

import java.util.concurrent.ThreadLocalRandom;

/** Waits that double up to a limit, each shortened at random by up to a half. */
final class Backoff {
  private final long firstMillis;
  private final long lastMillis;
  private long nextMillis;

  /** From the first wait to the longest. */
  Backoff(long firstMillis, long lastMillis) {
    this.firstMillis = firstMillis;
    this.lastMillis = lastMillis;
    this.nextMillis = firstMillis;
  }

  /** For connections: from 100 ms to 2 s. */
  static Backoff ofConnections() {
    return new Backoff(100, 2_000);
  }

  long nextMillis() {
    long full = nextMillis;
    nextMillis = Math.min(lastMillis, 2 * full);
    return full - ThreadLocalRandom.current().nextLong(full / 2 + 1);
  }

  void reset() {
    nextMillis = firstMillis;
  }
}
