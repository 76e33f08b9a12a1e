package io.hotshot4j.examples.sequencer.demo;

import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;

/** Waits for the demo's processes. */
final class Polling {
  static final Duration LIMIT = Duration.ofMinutes(2);
  static final Duration PAUSE = Duration.ofMillis(200);

  private Polling() {}

  /**
   * Polls until a value is available, and fails after {@link #LIMIT}.
   *
   * @param check runs after each miss, and throws if the value can no longer appear
   */
  static <T> T until(String what, Supplier<Optional<T>> source, Runnable check) {
    long end = System.nanoTime() + LIMIT.toNanos();
    while (true) {
      Optional<T> found = source.get();
      if (found.isPresent()) {
        return found.get();
      }
      check.run();
      if (System.nanoTime() - end > 0) {
        throw new DemoException("no " + what + " within " + LIMIT.toSeconds() + " seconds");
      }
      pause();
    }
  }

  static void pause() {
    try {
      Thread.sleep(PAUSE);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new DemoException("interrupted", e);
    }
  }
}
