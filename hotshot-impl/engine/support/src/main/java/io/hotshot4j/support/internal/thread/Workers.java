package io.hotshot4j.support.internal.thread;

import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.function.Function;

/**
 * A pool of a node's threads. Thread-safe.
 *
 * @param threads the most tasks that run at once
 * @param executor runs a task later, or never if the node is closed
 */
public record Workers(int threads, Executor executor) {
  /** No threads: {@link #map} runs everything on the caller's thread. */
  public static final Workers NONE = new Workers(0, task -> {});

  /**
   * A {@code Screening} that uses its node's pools. It is the screening that gets them, because
   * wrappers of an application pass that on unchanged.
   */
  public interface User {
    /**
     * Receives the pools, which share no thread, before the first block is validated.
     *
     * @param blocks for work that a vote or a proposal waits for
     * @param forwards for checking forwarded transactions
     * @param spare for work that nothing waits for; {@link #NONE} with few processors
     */
    void use(Workers blocks, Workers forwards, Workers spare);
  }

  /**
   * Like {@link Parallel#map}, on this pool. The caller takes every item that no other thread has
   * begun, so this also ends if the pool is busy or closed, or runs in virtual time on the caller's
   * thread.
   */
  public <T, R> List<R> map(List<T> items, Function<T, R> function) {
    Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
    var results = Parallel.submit(items, function, tasks::add);
    Runnable work =
        () -> {
          for (Runnable task = tasks.poll(); task != null; task = tasks.poll()) {
            task.run();
          }
        };
    for (int helpers = Math.min(threads, items.size()) - 1; helpers > 0; helpers--) {
      executor.execute(work);
    }
    work.run();
    return Parallel.join(results);
  }
}
