package io.hotshot4j.support.internal.thread;

import io.hotshot4j.support.internal.time.Scheduler;
import io.hotshot4j.support.internal.time.Scheduler.Round;
import java.time.Duration;
import java.util.function.Function;

/** A thread that runs a task in rounds until it is closed, and reports every failure. */
public final class RepeatingTaskThread implements AutoCloseable {
  private final Round round;
  private final Function<RuntimeException, Duration> failed;
  private final Scheduler scheduler;
  private final String name;
  private volatile Scheduler.Task task = () -> {};
  private volatile boolean closed;

  /**
   * Creates a worker with a thread of this name. {@code failed} receives any exception that a round
   * throws and returns the delay before the next round.
   */
  public RepeatingTaskThread(
      String name, Round round, Function<RuntimeException, Duration> failed) {
    this(Scheduler.SYSTEM, name, round, failed);
  }

  /** Creates a worker that uses a scheduler's threads and clock, which may be simulated. */
  public RepeatingTaskThread(
      Scheduler scheduler, String name, Round round, Function<RuntimeException, Duration> failed) {
    this.scheduler = scheduler;
    this.name = name;
    this.round = round;
    this.failed = failed;
  }

  /** Starts the thread. Call at most once. */
  public void start() {
    task = scheduler.repeat(name, this::next);
  }

  /**
   * Returns whether the worker is closed, in which case a long-running iteration of its task should
   * return early.
   */
  public boolean isClosed() {
    return closed;
  }

  private Duration next() throws InterruptedException {
    requireOpen();
    Duration delay;
    try {
      delay = round.run();
    } catch (RuntimeException e) {
      requireOpen(); // Failures during a shutdown are expected.
      scheduler.onDefect(name, e);
      delay = failed.apply(e);
    }
    requireOpen(); // The round may have swallowed the interrupt.
    return delay;
  }

  private void requireOpen() throws InterruptedException {
    if (closed) {
      throw new InterruptedException();
    }
  }

  /** Stops the thread and waits for it to exit. */
  @Override
  public void close() {
    closed = true;
    task.stop();
  }
}
