package io.hotshot4j.examples.chaos.process;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Waits for conditions of the world outside, with a deadline far beyond what they take. */
final class Eventually {
  static final Duration LIMIT = Duration.ofSeconds(120);
  private static final long PAUSE_MILLIS = 20;
  private static final long LONGEST_PAUSE_MILLIS = 100;

  private Eventually() {}

  static void until(String what, BooleanSupplier condition) {
    until(what, PAUSE_MILLIS, condition);
  }

  /** The same for a condition that is too costly to test often. */
  static void until(String what, long pauseMillis, BooleanSupplier condition) {
    value(what, pauseMillis, () -> condition.getAsBoolean() ? Optional.of(true) : Optional.empty());
  }

  static void ended(List<Thread> threads, String what) {
    threads.forEach(thread -> until(thread.getName() + " " + what, () -> !thread.isAlive()));
  }

  static <T> T value(String what, Supplier<Optional<T>> source) {
    return value(what, PAUSE_MILLIS, source);
  }

  private static <T> T value(String what, long pauseMillis, Supplier<Optional<T>> source) {
    long begin = System.nanoTime();
    long end = begin + LIMIT.toNanos();
    while (true) {
      Optional<T> value = source.get();
      if (value.isPresent()) {
        return value.get();
      }
      if (System.nanoTime() > end) {
        throw new ScenarioException(what + ": timed out after " + LIMIT.toSeconds() + " s");
      }
      // Asking less often in a long wait leaves the processor to what is awaited.
      long waitedMillis = (System.nanoTime() - begin) / 1_000_000;
      pause(Math.max(pauseMillis, Math.min(LONGEST_PAUSE_MILLIS, waitedMillis / 20)));
    }
  }

  static void pauseUntil(long nanos) {
    while (System.nanoTime() < nanos) {
      pause(PAUSE_MILLIS);
    }
  }

  static void pause(long millis) {
    try {
      Thread.sleep(millis);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new ScenarioException("interrupted", e);
    }
  }
}
