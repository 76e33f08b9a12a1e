package io.hotshot4j.transport.netty.internal;

import java.util.concurrent.ThreadLocalRandom;

/** Waits that double up to a limit, each shortened at random by up to a half. */
public final class Backoff {
  private final long firstMillis;
  private final long lastMillis;
  private long nextMillis;

  /** From the first wait to the longest. */
  public Backoff(long firstMillis, long lastMillis) {
    this.firstMillis = firstMillis;
    this.lastMillis = lastMillis;
    this.nextMillis = firstMillis;
  }

  /** For connections: from 100 ms to 2 s. */
  public static Backoff ofConnections() {
    return new Backoff(100, 2_000);
  }

  public long nextMillis() {
    long full = nextMillis;
    nextMillis = Math.min(lastMillis, 2 * full);
    return full - ThreadLocalRandom.current().nextLong(full / 2 + 1);
  }

  public void reset() {
    nextMillis = firstMillis;
  }
}
