package io.hotshot4j.server.internal.api;

import java.util.function.LongSupplier;

/**
 * Limits the signed requests that wait at a node which has not shown yet how many it can serve. The
 * node's own estimate of the delay needs several seconds of evidence. By then, a cold JVM would
 * have accepted more than it can run before they expire. Thread-safe.
 */
final class SlowStart {
  /** The number of requests that may wait at first. */
  static final int INITIAL = 64;

  /** Each request that runs within this time lets one more wait. */
  static final long QUICK_NANOS = 3_000_000_000L;

  /**
   * If no request begins or ends for this long, {@link #INITIAL} more may wait. The machine may
   * have postponed the waiting ones until another has run, and the node is then idle.
   */
  static final long STANDSTILL_NANOS = 3_000_000_000L;

  /**
   * The limit ends this long after its first refusal. It knows no priorities, and must not last on
   * a network whose blocks are never quick.
   */
  static final long DURATION_NANOS = 60_000_000_000L;

  private final LongSupplier nanoTime;
  private long limit = INITIAL;
  private long waiting;
  private long lastChangeNanos;
  private boolean hasRefused;
  private long firstRefusalNanos;

  SlowStart(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
  }

  /** A request that waits for its outcome. */
  final class Waiting {
    private final long sinceNanos = nanoTime.getAsLong();

    private Waiting() {}

    /** Call it once, when the request has its outcome. */
    void end(boolean hasRun) {
      onEnd(hasRun && nanoTime.getAsLong() - sinceNanos <= QUICK_NANOS);
    }
  }

  /** Returns whether to refuse what arrives now. A batch is admitted or refused as a whole. */
  synchronized boolean refuses() {
    if (waiting < limit) {
      return false;
    }
    if (nanoTime.getAsLong() - lastChangeNanos >= STANDSTILL_NANOS) {
      limit = waiting + INITIAL;
      return false;
    }
    if (!hasRefused) {
      hasRefused = true;
      firstRefusalNanos = nanoTime.getAsLong();
    }
    return nanoTime.getAsLong() - firstRefusalNanos < DURATION_NANOS;
  }

  synchronized Waiting begin() {
    waiting++;
    lastChangeNanos = nanoTime.getAsLong();
    return new Waiting();
  }

  private synchronized void onEnd(boolean wasQuick) {
    waiting--;
    lastChangeNanos = nanoTime.getAsLong();
    limit += wasQuick ? 1 : 0;
  }
}
