package io.hotshot4j.examples.evmnode.bridge;

import io.hotshot4j.examples.common.ProgramException;
import io.hotshot4j.support.internal.text.Problems;
import java.io.IOException;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/** Waits for the steps of a command, and reports what it waits for. */
final class Progress {
  private static final Duration QUIET = Duration.ofSeconds(15);
  private static final long MIN_PAUSE_MILLIS = 200;
  private static final long MAX_PAUSE_MILLIS = 5_000;

  /** One attempt at a step. It throws, with the reason, until the step is done. */
  interface Step<T> {
    T attempt() throws IOException;
  }

  /** Pauses between attempts. */
  interface Sleeper {
    void sleep(long millis) throws InterruptedException;
  }

  private final Consumer<String> out;
  private final Duration limit;
  private final LongSupplier nanoClock;
  private final Sleeper sleeper;
  private final long start;

  Progress(Consumer<String> out, Duration limit, LongSupplier nanoClock, Sleeper sleeper) {
    this.out = out;
    this.limit = limit;
    this.nanoClock = nanoClock;
    this.sleeper = sleeper;
    this.start = nanoClock.getAsLong();
  }

  /**
   * Repeats a step until it succeeds, also while a server is down.
   *
   * @param next what the user should do if the time is up
   */
  <T> T await(String what, String next, Step<T> step) throws InterruptedException {
    long begin = nanoClock.getAsLong();
    long told = begin - QUIET.toNanos();
    while (true) {
      try {
        return step.attempt();
      } catch (IOException e) {
        long now = nanoClock.getAsLong();
        if (now - start >= limit.toNanos()) {
          throw new ProgramException(
              "--timeout has passed while waiting for %s: %s. %s"
                  .formatted(what, Problems.text(e), next),
              e);
        }
        if (now - told >= QUIET.toNanos()) {
          told = now;
          out.accept("waiting for %s: %s".formatted(what, Problems.text(e)));
        }
        long waitedMillis = Duration.ofNanos(now - begin).toMillis();
        sleeper.sleep(Math.min(MAX_PAUSE_MILLIS, MIN_PAUSE_MILLIS + waitedMillis / 20));
      }
    }
  }
}
