package io.hotshot4j.adaptor.internal;

import java.time.Duration;

/**
 * Decides whether a rollup node's execution is keeping up with HotShot. Times are in nanoseconds of
 * a monotonic clock. Thread-safe.
 */
final class Freshness {
  private static final Duration SILENCE = Duration.ofSeconds(15);
  private static final Duration LAG = Duration.ofSeconds(10);

  private long heardAt;
  private long networkHeight = -1;
  private long reached;

  /**
   * A decided HotShot height that the rollup node must execute within {@link #LAG} to count as up
   * to date; -1 until a height is known. {@link #goalSince} is when it was first seen.
   */
  private long goal = -1;

  private long goalSince;

  Freshness(long now) {
    heardAt = now;
  }

  /** Records that a HotShot node reported this as its latest height at time {@code now}. */
  synchronized void heard(long height, long now) {
    heardAt = now;
    networkHeight = height;
    if (reached > goal) {
      goalSince = now;
    }
    goal = reached > goal ? height : Math.min(goal, height);
  }

  /**
   * Records that verified blocks arrived from a HotShot node at time {@code now}, which counts as a
   * response.
   */
  synchronized void heard(long now) {
    heardAt = now;
  }

  /** Records that the rollup node has executed all HotShot blocks below a height. */
  synchronized void reached(long height) {
    reached = height;
  }

  synchronized long reached() {
    return reached;
  }

  synchronized long networkHeight() {
    return Math.max(0, Math.max(networkHeight, reached - 1));
  }

  /**
   * Returns whether {@code until} is above the latest height that a HotShot node has reported;
   * false if none has reported one.
   */
  synchronized boolean caughtUp(long until) {
    return networkHeight >= 0 && until > networkHeight;
  }

  /**
   * Returns whether the rollup node has executed blocks above the latest height that a HotShot node
   * has reported.
   */
  synchronized boolean isAhead() {
    return networkHeight >= 0 && reached - 1 > networkHeight;
  }

  /** Returns whether a HotShot node has responded within {@link #SILENCE} before {@code now}. */
  synchronized boolean responding(long now) {
    return networkHeight >= 0 && now - heardAt <= SILENCE.toNanos();
  }

  /**
   * Returns why the rollup node may lack HotShot's latest blocks, or an empty string if it is up to
   * date.
   */
  synchronized String problem(boolean hasCaughtUp, long now) {
    if (now - heardAt > SILENCE.toNanos()) {
      long seconds = Duration.ofNanos(now - heardAt).toSeconds();
      return "no HotShot node has responded for " + seconds + " s";
    }
    if (networkHeight < 0) {
      return "no HotShot node has responded yet";
    }
    return !hasCaughtUp || (reached <= goal && now - goalSince > LAG.toNanos())
        ? "catching up with HotShot: at height " + reached + " of " + networkHeight()
        : "";
  }
}
