package io.hotshot4j.state.internal.front;

import java.security.SecureRandom;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** Real threads and clocks. */
public final class SystemScheduler implements Scheduler, AutoCloseable {
  private static final int CALLBACK_THREADS = 8;
  private static final long CLOSE_SECONDS = 5;

  private final SecureRandom random = new SecureRandom();
  private final List<Thread> threads = new CopyOnWriteArrayList<>();
  private final ScheduledThreadPoolExecutor main;
  private final ExecutorService callbacks;

  /** Creates daemon threads on demand, whose names end with that of the node. */
  public SystemScheduler(String node) {
    main =
        new ScheduledThreadPoolExecutor(
            1, named("hotshot-requests-" + node), new ThreadPoolExecutor.DiscardPolicy());
    main.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
    callbacks = Executors.newFixedThreadPool(CALLBACK_THREADS, named("hotshot-results-" + node));
  }

  private ThreadFactory named(String name) {
    return task -> {
      Thread thread = new Thread(task, name);
      thread.setDaemon(true);
      threads.add(thread);
      return thread;
    };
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
    } catch (RejectedExecutionException e) {
      task.run(); // A caller must get its answer, even from a closed node.
    }
  }

  @Override
  public long wallMillis() {
    return System.currentTimeMillis();
  }

  @Override
  public long nanoTime() {
    return System.nanoTime();
  }

  @Override
  public long nonce() {
    return random.nextLong();
  }

  /** Finishes the tasks that are due, and waits up to 5 s for the other threads to end. */
  @Override
  public void close() {
    long deadline = nanoTime() + TimeUnit.SECONDS.toNanos(CLOSE_SECONDS);
    main.execute(callbacks::shutdown);
    main.shutdown();
    try {
      for (int i = 0; i < threads.size(); i++) {
        if (!threads.get(i).equals(Thread.currentThread())) {
          TimeUnit.NANOSECONDS.timedJoin(threads.get(i), deadline - nanoTime());
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
