package io.hotshot4j.runtime.internal.health;

/**
 * Tracks whether the application keeps up with the network. A busy network is always some blocks
 * ahead, so lag is measured as the time that the application takes to reach a height that the
 * network had. Catching up has stricter limits than falling behind, so the answer does not flap.
 * Not thread-safe.
 */
public final class ApplicationLagDetector {
  /** The application is behind once its lag exceeds both this time and {@code BEHIND_BLOCKS}. */
  private static final long BEHIND_NANOS = 3_000_000_000L;

  public static final long BEHIND_BLOCKS = 8;

  /**
   * The application has caught up if it reaches the target height within this time, or is then
   * within {@code CAUGHT_UP_BLOCKS} of the network.
   */
  private static final long CAUGHT_UP_NANOS = 1_000_000_000L;

  private static final long CAUGHT_UP_BLOCKS = 4;

  private long target;
  private long sinceNanos;
  private boolean behind = true;

  /** Creates a tracker that initially counts as behind, with the network's height as its target. */
  ApplicationLagDetector(long network, long nowNanos) {
    target = network;
    sinceNanos = nowNanos;
  }

  void observe(long applied, long network, long nowNanos) {
    long blocks = network - applied;
    long nanos = nowNanos - sinceNanos;
    if (blocks > BEHIND_BLOCKS && nanos > BEHIND_NANOS && applied < target) {
      behind = true;
    } else if (applied >= target) {
      behind &= blocks > CAUGHT_UP_BLOCKS && nanos > CAUGHT_UP_NANOS;
      target = network;
      sinceNanos = nowNanos;
    }
  }

  boolean isBehind() {
    return behind;
  }
}
