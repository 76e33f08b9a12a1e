package io.hotshot4j.support.internal.thread;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Ends futures at their deadlines, on a thread of its own. The timeouts of {@link
 * CompletableFuture} share one thread with the whole JVM, which the host may block. Thread-safe.
 */
public final class FutureTimeouts implements AutoCloseable {
  private final ScheduledExecutorService timer;

  /** Creates an instance whose timer thread is started when it is first needed. */
  public FutureTimeouts(ThreadFactory threads) {
    var pool = new ScheduledThreadPoolExecutor(1, threads);
    pool.setRemoveOnCancelPolicy(true);
    timer = pool;
  }

  /** Fails a future with a {@link TimeoutException} unless it completes in time, and returns it. */
  public <T> CompletableFuture<T> orTimeout(CompletableFuture<T> future, Duration timeout) {
    Runnable end = () -> future.completeExceptionally(new TimeoutException());
    try {
      Future<?> task =
          timer.schedule(end, TimeUnit.NANOSECONDS.convert(timeout), TimeUnit.NANOSECONDS);
      future.whenComplete((_, _) -> task.cancel(false));
    } catch (RejectedExecutionException _) {
      end.run();
    }
    return future;
  }

  /** Lets the thread end after the last pending deadline. Later deadlines expire at once. */
  @Override
  public void close() {
    timer.shutdown();
  }
}
