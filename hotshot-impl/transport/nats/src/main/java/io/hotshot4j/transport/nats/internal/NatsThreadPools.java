package io.hotshot4j.transport.nats.internal;

import io.hotshot4j.support.internal.thread.DaemonThreads;
import java.util.List;
import java.util.concurrent.AbstractExecutorService;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** All threads of one transport, including those on which jnats runs. */
final class NatsThreadPools {
  private static final long JOIN_NANOS = TimeUnit.SECONDS.toNanos(10);

  /** An executor in the form that jnats takes. It has no threads of its own to shut down. */
  private static final class Service extends AbstractExecutorService {
    private final Executor executor;

    Service(Executor executor) {
      this.executor = executor;
    }

    @Override
    public void execute(Runnable task) {
      executor.execute(task);
    }

    @Override
    public void shutdown() {}

    @Override
    public List<Runnable> shutdownNow() {
      return List.of();
    }

    @Override
    public boolean isShutdown() {
      return false;
    }

    @Override
    public boolean isTerminated() {
      return false;
    }

    @Override
    public boolean awaitTermination(long timeout, TimeUnit unit) {
      return false;
    }
  }

  private final DaemonThreads all = new DaemonThreads();
  private final AtomicInteger numbers = new AtomicInteger();

  final ExecutorService direct = new Service(Runnable::run);
  final ExecutorService pool =
      new ThreadPoolExecutor(
          0,
          Integer.MAX_VALUE,
          1,
          TimeUnit.SECONDS,
          new SynchronousQueue<>(),
          task -> create("io-" + numbers.incrementAndGet(), task));
  final ScheduledThreadPoolExecutor timer =
      new ScheduledThreadPoolExecutor(1, task -> create("timer", task));

  NatsThreadPools() {
    timer.setRemoveOnCancelPolicy(true);
  }

  Thread create(String name, Runnable task) {
    return all.add(new Thread(task, "hotshot-nats-" + name));
  }

  /** Returns a view of the pool that reports the end of each task. */
  ExecutorService watched(Runnable onEnd) {
    return new Service(task ->
        pool.execute(() -> {
          task.run();
          onEnd.run();
        }));
  }

  void shutDown() {
    timer.shutdownNow();
    pool.shutdownNow();
  }

  /** Waits up to 10 seconds for all threads to end. Returns at once if called by one of them. */
  void join() {
    if (!all.ownsCurrent()) {
      all.joinAll(JOIN_NANOS);
    }
  }
}
