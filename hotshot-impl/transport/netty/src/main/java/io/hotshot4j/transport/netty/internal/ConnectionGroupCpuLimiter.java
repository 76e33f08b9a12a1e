package io.hotshot4j.transport.netty.internal;

/**
 * Limits the share of the threads' time that a group of connections uses. The limit is for the
 * whole group, because anyone can connect under many keys. It counts time and not bytes, because a
 * tiny frame takes as long to relay as one of a thousand bytes. A paused connection loses nothing,
 * because its frames stay in its socket.
 *
 * <p>Threads: any.
 */
public final class ConnectionGroupCpuLimiter {
  /** The maximum unused processing time that idle connections can save up for a burst. */
  static final long SAVED_NANOS = 2_000_000L;

  private final double share;
  private double left = SAVED_NANOS;
  private long at;

  /**
   * Creates a limit of {@code share} times one thread's time; more than 1 spans several threads.
   *
   * @param now the current time in nanoseconds, from the clock that later calls use
   */
  public ConnectionGroupCpuLimiter(double share, long now) {
    this.share = share;
    this.at = now;
  }

  /** Returns a share without a limit, for connections that need no throttling. */
  public static ConnectionGroupCpuLimiter unlimited() {
    return new ConnectionGroupCpuLimiter(Double.POSITIVE_INFINITY, 0);
  }

  /** Returns whether the connections have any of their processing time budget left. */
  synchronized boolean isLeft(long now) {
    if (now - at > 0) {
      left = Math.min(SAVED_NANOS, left + share * (now - at));
      at = now;
    }
    return left > 0;
  }

  /** Subtracts used time from the credit. */
  synchronized void take(long nanos) {
    left -= nanos;
  }
}
