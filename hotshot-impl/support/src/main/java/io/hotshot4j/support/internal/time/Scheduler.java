package io.hotshot4j.support.internal.time;

import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeoutException;
import java.util.random.RandomGenerator;

/**
 * The clocks, threads and randomness of code that must also run in virtual time. Such code blocks
 * only in these methods, and holds no lock meanwhile that another task takes. Thread-safe.
 */
public interface Scheduler {
  /** Real time, with a thread for each task. */
  Scheduler SYSTEM = new SystemScheduler();

  /** A task that has been started. */
  interface Task {
    /** Interrupts the task and waits until it has ended. */
    void stop();
  }

  /** Like {@link System#nanoTime}. */
  long nanoTime();

  /** Like {@link System#currentTimeMillis}. */
  long currentTimeMillis();

  /** Returns randomness for the calling task. It is not suitable for secrets. */
  RandomGenerator random();

  /** Pauses the calling task. */
  void sleep(Duration time) throws InterruptedException;

  /** Like {@link Future#get}, with a time limit. */
  <T> T await(Future<T> result, Duration limit)
      throws InterruptedException, ExecutionException, TimeoutException;

  /** Starts a task. */
  Task start(String name, Runnable task);
}
