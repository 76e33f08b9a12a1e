package io.hotshot4j.examples.sequencer.node;

import io.hotshot4j.support.internal.time.EtaEstimator;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Measures a lagging node's catch-up rate over the last 10 to 20 seconds. Not thread-safe. */
final class CatchUp {
  /** The interval between progress lines in the log. */
  static final Duration INTERVAL = Duration.ofSeconds(10);

  private static final Duration MIN_SAMPLE_TIME = Duration.ofSeconds(1);

  /** The node's block height, and the height that it must reach, at one moment. */
  private record Mark(long height, long target, long nanos) {
    long rest() {
      return target - height;
    }
  }

  /**
   * The progress sample from which the catch-up rate is measured. {@code next} will replace it, and
   * {@code now} is the latest sample.
   */
  private @Nullable Mark from;

  private @Nullable Mark next;
  private @Nullable Mark now;
  private long toldNanos;

  /**
   * Records a lagging node's block height, and the height that it must reach.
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

  /**
   * Returns text such as ", 50 blocks per second" with the time left, or an empty string until the
   * rate is measured.
   */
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
