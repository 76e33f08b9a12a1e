package io.hotshot4j.examples.sequencer.node;

import io.hotshot4j.support.internal.time.EtaEstimator;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Measures a lagging node's catch-up rate over the last 10 to 20 seconds. Not thread-safe. */
final class CatchUp {
  /** The interval between progress lines in the log. */
  static final Duration INTERVAL = Duration.ofSeconds(10);

  private static final Duration MIN_SAMPLE_TIME = Duration.ofSeconds(1);

  /** A sample of the node's height and its target. */
  private record Mark(long height, long target, long nanos) {
    long rest() {
      return target - height;
    }
  }

  /** The sample from which the rate is measured, the one that will replace it, and the latest. */
  private @Nullable Mark from;

  private @Nullable Mark next;
  private @Nullable Mark now;
  private long toldNanos;

  /**
   * Records a sample of a node that is behind.
   *
   * @param nanos monotonic time, from any origin
   */
  void observe(long height, long target, long nanos) {
    Mark mark = new Mark(height, target, nanos);
    if (from == null || next == null) {
      from = mark;
      next = mark;
      toldNanos = nanos;
    } else if (nanos - next.nanos >= INTERVAL.toNanos()) {
      from = next;
      next = mark;
    }
    now = mark;
  }

  /** Discards the samples, because the node has caught up. */
  void end() {
    from = null;
    next = null;
    now = null;
  }

  /** Returns true once per interval, when a progress line should be logged. */
  boolean isDue() {
    if (now == null || now.nanos - toldNanos < INTERVAL.toNanos()) {
      return false;
    }
    toldNanos = now.nanos;
    return true;
  }

  /** Describes the height, target, rate and remaining time, as far as they are known. */
  String text() {
    return now == null ? "" : "at height " + now.height + " of " + now.target + pace();
  }

  /** Returns the speed and the time left, after a comma; empty until they are measured. */
  String pace() {
    Mark begun = from;
    Mark latest = now;
    if (begun == null || latest == null) {
      return "";
    }
    Duration time = Duration.ofNanos(latest.nanos - begun.nanos);
    if (time.compareTo(MIN_SAMPLE_TIME) < 0) {
      return "";
    }
    long pace = Math.round((latest.height - begun.height) * 1000.0 / time.toMillis());
    long nearer = begun.rest() - latest.rest();
    return ", "
        + pace
        + " blocks per second"
        + (nearer > 0 ? ", " + EtaEstimator.of(latest.rest(), nearer, time) + " left" : "");
  }
}
