package io.hotshot4j.examples.sequencer.node;

import java.time.Duration;

/** Measures how long a sampled condition has held continuously. Not thread-safe. */
final class Since {
  private boolean so;
  private long begin;
  private long now;

  /** Says whether it is so now; the clock never goes back, and only differences count. */
  void observe(boolean isSo, long nanos) {
    if (isSo && !so) {
      begin = nanos;
    }
    so = isSo;
    now = nanos;
  }

  /** How long, up to the last look. */
  Duration duration() {
    return so ? Duration.ofNanos(now - begin) : Duration.ZERO;
  }

  boolean isLongerThan(Duration limit) {
    return duration().compareTo(limit) > 0;
  }
}
