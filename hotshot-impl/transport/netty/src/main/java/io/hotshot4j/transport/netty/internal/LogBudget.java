package io.hotshot4j.transport.netty.internal;

import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Limits the log lines per second that untrusted clients cause. Events beyond the limit show only
 * in the transport's counters.
 *
 * <p>Threads: any.
 */
public final class LogBudget {
  static final int LINES_PER_SECOND = 20;

  private final LongSupplier nanoClock;
  private long begin;
  private int written;

  public LogBudget(LongSupplier nanoClock) {
    this.nanoClock = nanoClock;
    this.begin = nanoClock.getAsLong();
  }

  /** Returns whether another line may be logged in this second, and counts it. */
  public synchronized boolean allowsLine() {
    long now = nanoClock.getAsLong();
    if (now - begin >= TimeUnit.SECONDS.toNanos(1)) {
      begin = now;
      written = 0;
    }
    return written++ < LINES_PER_SECOND;
  }
}
