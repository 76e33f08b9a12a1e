package io.hotshot4j.program.internal.cli;

import io.hotshot4j.program.internal.ProgramException;
import io.hotshot4j.support.internal.text.FailureText;
import io.hotshot4j.support.internal.time.Scheduler;
import java.io.IOException;
import java.time.Duration;
import java.util.function.Consumer;

/** Waits for the steps of a command, and reports what it waits for. */
public final class Progress {
  private static final Duration QUIET = Duration.ofSeconds(15);
  private static final long MIN_PAUSE_MILLIS = 200;
  private static final long MAX_PAUSE_MILLIS = 5_000;

  /** One attempt at a step. It throws, with the reason, until the step is done. */
  public interface Step<T> {
    /** Returns the step's result, or throws an {@link IOException} that says why it is not done. */
    T attempt() throws IOException;
  }

  private final Consumer<String> out;
  private final Duration limit;
  private final Scheduler time;
  private final long start;

  /** Creates an instance and starts its time limit, which applies to all steps together. */
  public Progress(Consumer<String> out, Duration limit, Scheduler time) {
    this.out = out;
    this.limit = limit;
    this.time = time;
    this.start = time.nanoTime();
  }

  /**
   * Repeats a step until it succeeds, also while a server is down.
   *
   * @param next what the user should do if the time is up
   */
  public <T> T await(String what, String next, Step<T> step) throws InterruptedException {
    long begin = time.nanoTime();
    long told = begin - QUIET.toNanos();
    while (true) {
      try {
        return step.attempt();
      } catch (IOException e) {
        long now = time.nanoTime();
        if (now - start >= limit.toNanos()) {
          throw new ProgramException(
              "timed out while waiting for %s: %s. %s".formatted(what, FailureText.text(e), next),
              e);
        }
        if (now - told >= QUIET.toNanos()) {
          told = now;
          out.accept("waiting for %s: %s".formatted(what, FailureText.text(e)));
        }
        long waitedMillis = Duration.ofNanos(now - begin).toMillis();
        time.sleep(
            Duration.ofMillis(Math.min(MAX_PAUSE_MILLIS, MIN_PAUSE_MILLIS + waitedMillis / 20)));
      }
    }
  }
}
