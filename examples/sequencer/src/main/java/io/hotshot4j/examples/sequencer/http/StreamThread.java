package io.hotshot4j.examples.sequencer.http;

import com.google.common.util.concurrent.MoreExecutors;
import java.time.Duration;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A {@link StreamScheduler} backed by one thread and the system clock. It drops tasks that are
 * submitted after it is closed.
 */
final class StreamThread implements StreamScheduler, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(StreamThread.class);

  private final ScheduledThreadPoolExecutor executor =
      new ScheduledThreadPoolExecutor(1, Thread.ofPlatform().name("api-streams").factory());

  StreamThread() {
    executor.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
  }

  @Override
  public void run(Runnable task) {
    runLater(task, 0);
  }

  @Override
  public void runLater(Runnable task, long nanos) {
    try {
      executor.schedule(guarded(task), nanos, TimeUnit.NANOSECONDS);
    } catch (RejectedExecutionException e) {
      LOG.trace("the stream thread has stopped", e);
    }
  }

  void runEverySecond(Runnable task) {
    executor.scheduleWithFixedDelay(guarded(task), 1, 1, TimeUnit.SECONDS);
  }

  /** Wraps a task to log its exceptions, which would otherwise silently end its repetition. */
  private static Runnable guarded(Runnable task) {
    return () -> {
      try {
        task.run();
      } catch (RuntimeException e) {
        LOG.error(
            "a task on the stream thread failed. Please report this bug with the stack" + " trace",
            e);
      }
    };
  }

  @Override
  public long nanoTime() {
    return System.nanoTime();
  }

  /** Stops the thread once its queued tasks are done, waiting at most a second. */
  @Override
  public void close() {
    MoreExecutors.shutdownAndAwaitTermination(executor, Duration.ofSeconds(1));
  }
}
