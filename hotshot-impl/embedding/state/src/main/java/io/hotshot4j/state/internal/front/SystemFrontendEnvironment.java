package io.hotshot4j.state.internal.front;

import io.hotshot4j.support.internal.thread.DaemonThreads;
import java.security.SecureRandom;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ForkJoinWorkerThread;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.RejectedExecutionHandler;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** The {@code FrontendEnvironment} that uses real threads and the system's clocks. */
public final class SystemFrontendEnvironment implements FrontendEnvironment, AutoCloseable {
  private static final int CALLBACK_THREADS = 4;

  /**
   * The maximum size of the callback pool, which adds a thread while a caller's code waits for a
   * future.
   */
  static final int MAX_CALLBACK_THREADS = 128;

  private static final int QUERY_THREADS = 16;
  private static final int QUESTION_THREADS =
      Math.max(2, Runtime.getRuntime().availableProcessors() / 2);
  private static final long IDLE_SECONDS = 60;
  private static final int CHECKING_THREADS =
      Math.clamp(Runtime.getRuntime().availableProcessors(), 2, 8);
  private static final long CLOSE_SECONDS = 5;

  private final LongSupplier wallMillis;
  private final SecureRandom random = new SecureRandom();
  private final DaemonThreads threads = new DaemonThreads();
  private final ScheduledThreadPoolExecutor main;
  private final ExecutorService callbacks;
  private final ThreadPoolExecutor queries;
  private final ThreadPoolExecutor questions;
  private volatile @Nullable Thread mainThread;
  private final ThreadPoolExecutor checker;

  /** Creates daemon threads on demand, whose names end with that of the node. */
  public SystemFrontendEnvironment(String node, LongSupplier wallMillis) {
    this.wallMillis = wallMillis;
    main =
        new ScheduledThreadPoolExecutor(
            1,
            task -> mainThread = adopt(new Thread(task), "hotshot-requests-" + node),
            new ThreadPoolExecutor.DiscardPolicy());
    main.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
    checker = pool(CHECKING_THREADS, "hotshot-checks-" + node, (_, _) -> {});
    callbacks =
        new ForkJoinPool(
            CALLBACK_THREADS,
            pool -> adopt(new CallbackThread(pool), "hotshot-results-" + node),
            null,
            true,
            0,
            MAX_CALLBACK_THREADS,
            1,
            _ -> true,
            IDLE_SECONDS,
            TimeUnit.SECONDS);
    queries = pool(QUERY_THREADS, "hotshot-queries-" + node, (task, _) -> task.run());
    questions = pool(QUESTION_THREADS, "hotshot-questions-" + node, (task, _) -> task.run());
  }

  private ThreadPoolExecutor pool(int count, String name, RejectedExecutionHandler whenClosed) {
    var pool =
        new ThreadPoolExecutor(
            count,
            count,
            IDLE_SECONDS,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(),
            task -> adopt(new Thread(task), name),
            whenClosed);
    pool.allowCoreThreadTimeOut(true);
    return pool;
  }

  private static final class CallbackThread extends ForkJoinWorkerThread {
    CallbackThread(ForkJoinPool pool) {
      super(pool);
    }
  }

  static boolean isCallbackThread() {
    return Thread.currentThread() instanceof CallbackThread;
  }

  /** Returns whether the caller runs on any of these threads. */
  public boolean ownsCurrentThread() {
    return threads.ownsCurrent();
  }

  /** Returns whether the caller runs on the thread of {@link #execute}. */
  public boolean isMainThread() {
    return Thread.currentThread().equals(mainThread);
  }

  private <T extends Thread> T adopt(T thread, String name) {
    thread.setName(name);
    return threads.add(thread);
  }

  @Override
  public void execute(Runnable task) {
    main.execute(task);
  }

  @Override
  public void schedule(long delayMillis, Runnable task) {
    main.schedule(task, delayMillis, TimeUnit.MILLISECONDS);
  }

  @Override
  public void callBack(Runnable task) {
    try {
      callbacks.execute(task);
    } catch (RejectedExecutionException _) {
      task.run(); // A caller must get its answer, even from a closed node.
    }
  }

  @Override
  public void query(Runnable task) {
    queries.execute(task);
  }

  @Override
  public void question(Runnable task) {
    questions.execute(task);
  }

  @Override
  public void check(Runnable task) {
    checker.execute(task);
  }

  @Override
  public int checkingThreads() {
    return CHECKING_THREADS;
  }

  @Override
  public long wallMillis() {
    return wallMillis.getAsLong();
  }

  @Override
  public long nanoTime() {
    return System.nanoTime();
  }

  @Override
  public long nonce() {
    return random.nextLong();
  }

  /**
   * Shuts down after the tasks that are due. Waits up to 5 s for them, unless called from one of
   * this scheduler's threads.
   */
  @Override
  public void close() {
    long deadline = nanoTime() + TimeUnit.SECONDS.toNanos(CLOSE_SECONDS);
    main.execute(queries::shutdown);
    main.execute(questions::shutdown);
    checker.shutdown();
    checker.getQueue().clear();
    main.execute(callbacks::shutdown);
    main.shutdown();
    if (threads.ownsCurrent()) {
      return;
    }
    try {
      callbacks.awaitTermination(CLOSE_SECONDS, TimeUnit.SECONDS);
      threads.joinAll(deadline - nanoTime());
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }
}
