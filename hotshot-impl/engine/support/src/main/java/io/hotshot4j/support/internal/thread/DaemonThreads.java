package io.hotshot4j.support.internal.thread;

import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;

/**
 * The threads of one component, so that closing it can wait for them. They are daemons, so a host
 * that forgets to close the component can still exit. Thread-safe.
 */
public final class DaemonThreads {
  /** Limited, because a thread may run a host's callback that waits for the closing thread. */
  private static final long END_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final Set<Thread> all = ConcurrentHashMap.newKeySet();

  /** Adds a thread that has not started. */
  public <T extends Thread> T add(T thread) {
    thread.setDaemon(true);
    all.removeIf(each -> each.getState() == Thread.State.TERMINATED);
    all.add(thread);
    return thread;
  }

  /** Returns a factory that adds platform threads, for tasks that compute. */
  public ThreadFactory platform(String name) {
    return task -> add(new Thread(task, name));
  }

  /**
   * Returns an executor that adds a virtual thread for each task. Its tasks should mostly wait:
   * while one computes, it holds a carrier that the host's virtual threads need too.
   */
  public ExecutorService virtual(String name) {
    return Executors.newThreadPerTaskExecutor(
        task -> add(Thread.ofVirtual().name(name).unstarted(task)));
  }

  /** Shuts executors down, and waits briefly for all threads unless the caller is one of them. */
  public void end(List<? extends ExecutorService> executors) {
    executors.forEach(ExecutorService::shutdown);
    if (!ownsCurrent()) {
      joinAll(END_NANOS);
    }
  }

  /** Returns whether the calling thread is one of these. */
  public boolean ownsCurrent() {
    return all.contains(Thread.currentThread());
  }

  /** Waits until all threads have ended, also those that start meanwhile. See {@link #join}. */
  public void joinAll(long nanos) {
    long deadline = System.nanoTime() + nanos;
    while (all.stream().anyMatch(Thread::isAlive) && deadline - System.nanoTime() > 0) {
      all.forEach(thread -> join(thread, deadline - System.nanoTime()));
    }
  }

  /**
   * Returns a factory of daemon threads that no {@code DaemonThreads} instance tracks or waits for.
   */
  public static ThreadFactory named(String name) {
    return Thread.ofPlatform().name(name).daemon().factory();
  }

  /**
   * Starts and returns a named daemon thread that no {@code DaemonThreads} instance tracks or waits
   * for.
   */
  public static Thread start(String name, Runnable task) {
    Thread thread = named(name).newThread(task);
    thread.start();
    return thread;
  }

  /** Waits at most this long for a thread to end. An interrupt is kept for the caller. */
  public static void join(Thread thread, long nanos) {
    long deadline = System.nanoTime() + nanos;
    boolean interrupted = false;
    for (long left = nanos; left > 0 && thread.isAlive(); left = deadline - System.nanoTime()) {
      try {
        TimeUnit.NANOSECONDS.timedJoin(thread, left);
      } catch (InterruptedException _) {
        interrupted = true;
      }
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }
}
