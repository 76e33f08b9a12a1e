package io.hotshot4j.support.internal.time;

import java.time.Duration;
import java.time.InstantSource;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;

/**
 * The clocks, threads and randomness of code that must also run in virtual time. Such code blocks
 * only in these methods, and holds no lock meanwhile that another task takes. Thread-safe.
 */
public interface Scheduler {
  /** Real time, with a thread for each task. */
  Scheduler SYSTEM = of(InstantSource.system());

  /** Returns real threads and timeouts, with this source for {@link #currentTimeMillis}. */
  static Scheduler of(InstantSource clock) {
    return new SystemScheduler(false, clock);
  }

  /** A task that has been started. */
  interface Task {
    /** Interrupts the task and waits until it has ended. */
    void stop();
  }

  /** One round of a repeated task. */
  interface Round {
    /** Runs the round, and returns the delay before the next one. */
    Duration run() throws InterruptedException;
  }

  /** Like {@link System#nanoTime}. */
  long nanoTime();

  /** Like {@link System#currentTimeMillis}. */
  long currentTimeMillis();

  /** Returns randomness for the calling task. It is not suitable for secrets. */
  RandomGenerator random();

  /** Pauses the calling task. */
  void sleep(Duration time) throws InterruptedException;

  /** Polls a condition, which must not block, for a limited time. Returns whether it holds. */
  default boolean until(BooleanSupplier condition, Duration poll, Duration limit)
      throws InterruptedException {
    for (long began = nanoTime(); !condition.getAsBoolean(); sleep(poll)) {
      if (nanoTime() - began >= limit.toNanos()) {
        return false;
      }
    }
    return true;
  }

  /** Like {@link Future#get}, with a time limit. */
  <T> T await(Future<T> result, Duration limit)
      throws InterruptedException, ExecutionException, TimeoutException;

  /** Starts a task. */
  Task start(String name, Runnable task);

  /** Starts a task that runs rounds until it is interrupted. They need not share a thread. */
  default Task repeat(String name, Round round) {
    return start(
        name,
        () -> {
          try {
            while (true) {
              sleep(round.run());
            }
          } catch (InterruptedException _) {
            // The task has been stopped.
          }
        });
  }

  /** Like {@link CompletableFuture#join}, for a future that completes in bounded time. */
  default <T> T join(CompletableFuture<T> result) {
    return result.join();
  }

  /** Receives an exception that a task has survived. In a simulation, it fails the run. */
  default void onDefect(String task, RuntimeException defect) {}

  /** Returns a scheduler with the same clock whose tasks do not keep the JVM alive. */
  default Scheduler daemons() {
    return this;
  }
}
