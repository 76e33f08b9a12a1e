package io.hotshot4j.support.internal.thread;

import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;

/**
 * A pool of a node's threads. Thread-safe.
 *
 * @param threads the most tasks that run at once
 * @param executor runs a task later, or never if the node is closed
 */
public record Workers(int threads, Executor executor) {
  /** No threads: {@link #runAll} runs everything on the caller's thread. */
  public static final Workers NONE = new Workers(0, _ -> {});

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
   * Returns a pool whose serial executors share one queue, so a blocked task delays no other. Once
   * it is closed, it drops the tasks that wait.
   */
  public static Workers of(List<Executor> lanes, BooleanSupplier isClosed) {
    Deque<Executor> idle = new ConcurrentLinkedDeque<>(lanes);
    return new Workers(idle.size(), new SharedQueue(new ConcurrentLinkedDeque<>(), idle, isClosed));
  }

  private record SharedQueue(Deque<Runnable> tasks, Deque<Executor> idle, BooleanSupplier isClosed)
      implements Executor {
    @Override
    public void execute(Runnable task) {
      tasks.add(task);
      dispatch();
    }

    /** Gives an idle lane the next task. Called after each addition to either queue. */
    private void dispatch() {
      if (isClosed.getAsBoolean()) {
        tasks.clear();
      }
      Executor lane = tasks.isEmpty() ? null : idle.poll();
      if (lane != null) {
        lane.execute(() -> {
          Optional.ofNullable(tasks.poll()).ifPresent(Runnable::run);
          idle.push(lane);
          dispatch();
        });
      }
    }
  }

  /**
   * Runs all tasks, and then throws the failure of the first in the list that has failed. The
   * caller runs every task that no other thread has begun, so this also ends if the pool is busy or
   * closed, or runs in virtual time on the caller's thread.
   */
  public void runAll(List<? extends Runnable> tasks) {
    Throwable[] failures = new Throwable[tasks.size()];
    AtomicInteger next = new AtomicInteger();
    AtomicInteger left = new AtomicInteger(failures.length);
    CompletableFuture<Void> done = new CompletableFuture<>();
    Runnable work =
        () -> {
          for (int i = next.getAndIncrement(); i < failures.length; i = next.getAndIncrement()) {
            try {
              tasks.get(i).run();
            } catch (RuntimeException | Error e) {
              // Failure policy: the caller gets it, as if it had run the task itself.
              failures[i] = e;
            } finally {
              if (left.decrementAndGet() == 0) {
                done.complete(null);
              }
            }
          }
        };
    for (int helpers = Math.min(threads, failures.length) - 1; helpers > 0; helpers--) {
      executor.execute(work);
    }
    work.run();
    if (left.get() > 0) {
      done.join();
    }
    for (Throwable each : failures) {
      if (each instanceof Error error) {
        throw error;
      } else if (each instanceof RuntimeException exception) {
        throw exception;
      }
    }
  }
}
