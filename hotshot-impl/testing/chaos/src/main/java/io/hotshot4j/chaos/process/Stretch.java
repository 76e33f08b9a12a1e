package io.hotshot4j.chaos.process;

import java.time.Duration;

/** The longest time that something was so without a break. One thread. */
final class Stretch {
  private boolean so;
  private long begin;
  private long longest;

  /** It is so since then, or since earlier. */
  void since(long nanos) {
    if (!so) {
      so = true;
      begin = nanos;
    }
  }

  /** It is so still, if it was. */
  void look(long nanos) {
    if (so) {
      longest = Math.max(longest, nanos - begin);
    }
  }

  /** It was so until then, if it was. */
  void end(long nanos) {
    look(nanos);
    so = false;
  }

  /** The longest so far, and begins anew; what lasts still keeps its beginning. */
  Duration take() {
    Duration taken = Duration.ofNanos(longest);
    longest = 0;
    return taken;
  }
}
