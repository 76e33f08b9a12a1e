package io.hotshot4j.harness;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Polls for conditions in real time, and throws {@link ScenarioException} after {@link #LIMIT}. */
public final class Eventually {
  /** 120 s, unless the resource {@code wait-limit.txt} of a module's tests gives other seconds. */
  public static final Duration LIMIT = Duration.ofSeconds(limitSeconds());

  private static final long PAUSE_MILLIS = 20;
  private static final long LONGEST_PAUSE_MILLIS = 100;

  private Eventually() {}

  /** Waits for a condition. An exception from it ends the wait. */
  public static void until(String what, BooleanSupplier condition) {
    value(what, () -> Optional.of(condition.getAsBoolean()).filter(isMet -> isMet));
  }

  /** Waits for a condition, and adds the state at that time to a failure. */
  public static void until(String what, BooleanSupplier condition, Supplier<?> state) {
    try {
      until(what, condition);
    } catch (ScenarioException e) {
      throw new ScenarioException(e.getMessage() + "\n" + state.get(), e);
    }
  }

  /** Waits for a condition, which counts as false while it throws an exception. */
  public static void retryUntil(String what, Callable<Boolean> condition) {
    retry(what, () -> Optional.of(condition.call()).filter(isMet -> isMet));
  }

  /** Waits for a value despite exceptions. The last of them is the cause of a failure. */
  public static <T> T retry(String what, Callable<Optional<T>> source) {
    AtomicReference<Exception> last = new AtomicReference<>();
    try {
      return value(
          what,
          () -> {
            try {
              return source.call();
            } catch (InterruptedException _) {
              Thread.currentThread().interrupt();
            } catch (Exception e) {
              last.set(e);
            }
            return Optional.empty();
          });
    } catch (ScenarioException e) {
      throw new ScenarioException("" + e.getMessage(), last.get());
    }
  }

  /** Waits for a value. An exception from its source ends the wait. */
  public static <T> T value(String what, Supplier<Optional<T>> source) {
    long begin = System.nanoTime();
    while (true) {
      Optional<T> value = source.get();
      if (value.isPresent()) {
        return value.get();
      }
      long waitedMillis = (System.nanoTime() - begin) / 1_000_000;
      if (waitedMillis > LIMIT.toMillis()) {
        throw new ScenarioException(what + ": timed out after " + LIMIT.toSeconds() + " s");
      }
      // Polling less often in a long wait leaves the processor to the awaited process.
      sleep(Math.clamp(waitedMillis / 20, PAUSE_MILLIS, LONGEST_PAUSE_MILLIS), what + ": ");
    }
  }

  /** Sleeps until a time of {@link System#nanoTime}. */
  public static void pauseUntil(long nanos) {
    pause(Math.max(0, nanos - System.nanoTime()) / 1_000_000);
  }

  /** Sleeps, and throws {@link ScenarioException} if the thread is interrupted. */
  public static void pause(long millis) {
    sleep(millis, "");
  }

  private static long limitSeconds() {
    try (InputStream file = Eventually.class.getResourceAsStream("/wait-limit.txt")) {
      return file == null ? 120 : Long.parseLong(new String(file.readAllBytes(), UTF_8).strip());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static void sleep(long millis, String context) {
    try {
      Thread.sleep(millis);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new ScenarioException(context + "interrupted", e);
    }
  }
}
