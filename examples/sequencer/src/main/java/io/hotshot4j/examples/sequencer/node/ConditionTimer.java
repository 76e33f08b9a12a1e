package io.hotshot4j.examples.sequencer.node;

import java.time.Duration;

/** Measures how long a sampled condition has held continuously. Not thread-safe. */
final class ConditionTimer {
  private boolean so;
  private long begin;
  private long now;

  /** Records whether the condition holds at a monotonic time in nanoseconds. */
  void observe(boolean isSo, long nanos) {
    if (isSo && !so) {
      begin = nanos;
    }
    so = isSo;
    now = nanos;
  }

  /** Returns how long the condition had held at the last sample, or zero if it did not hold. */
  Duration duration() {
    return so ? Duration.ofNanos(now - begin) : Duration.ZERO;
  }

  boolean isLongerThan(Duration limit) {
    return duration().compareTo(limit) > 0;
  }
}
