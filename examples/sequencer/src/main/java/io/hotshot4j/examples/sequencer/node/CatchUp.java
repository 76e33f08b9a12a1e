package io.hotshot4j.examples.sequencer.node;

import io.hotshot4j.support.internal.time.EtaEstimator;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Measures a lagging node's catch-up rate over the last 10 to 20 seconds. Not thread-safe. */
final class CatchUp {
  /** From one line in the log to the next. */
  static final Duration INTERVAL = Duration.ofSeconds(10);

  private static final Duration MIN_SAMPLE_TIME = Duration.ofSeconds(1);

  /** How it was at a moment. */
  private record Mark(long height, long target, long nanos) {
    long rest() {
      return target - height;
    }
  }

  /** Where the pace is measured from, the mark that comes after it, and how it is now. */
  private @Nullable Mark from;

  private @Nullable Mark next;
  private @Nullable Mark now;
  private long toldNanos;

  /**
   * Looks at a node that is behind.
   *
   * @param nanos a clock that never goes back; only differences count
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

  /** It is not behind any more. */
  void end() {
    from = null;
    next = null;
    now = null;
  }

  /** Whether it is time for a line in the log, once each time. */
  boolean isDue() {
    if (now == null || now.nanos - toldNanos < INTERVAL.toNanos()) {
      return false;
    }
    toldNanos = now.nanos;
    return true;
  }

  /** Height, target, pace and the time that is left, as far as they are known. */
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
