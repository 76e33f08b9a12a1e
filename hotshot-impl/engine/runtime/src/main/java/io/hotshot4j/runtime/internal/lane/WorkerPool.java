package io.hotshot4j.runtime.internal.lane;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Runs tasks in their order on several loops. Only the first loop is permanent: the others start
 * when all are busy and end when they have been idle, because a JVM may hold many nodes.
 * Thread-safe.
 */
public final class WorkerPool implements Executor {
  static final long IDLE_NANOS = 10_000_000_000L;

  private final Scheduling scheduling;
  private final String name;
  private final int size;
  private final Consumer<Throwable> onFailure;
  private final ArrayDeque<Runnable> tasks = new ArrayDeque<>();
  private final List<Worker> workers = new ArrayList<>();
  private boolean closed;

  /** Starts a pool of up to {@code size} loops. A task that throws ends its loop. */
  public WorkerPool(Scheduling scheduling, String name, int size, Consumer<Throwable> onFailure) {
    this.scheduling = scheduling;
    this.name = name;
    this.size = size;
    this.onFailure = onFailure;
    grow();
  }

  private synchronized void grow() {
    Worker worker = new Worker();
    worker.loop.start();
    workers.add(worker);
  }

  /** Adds a task; after {@link #close} it is dropped. */
  @Override
  public synchronized void execute(Runnable task) {
    if (closed) {
      return;
    }
    tasks.add(task);
    // Prefer the oldest idle loop, so that the newer ones can end.
    Worker chosen = workers.stream().filter(each -> each.isIdle).findFirst().orElse(null);
    if (chosen == null && workers.size() < size) {
      grow();
    } else {
      chosen = chosen == null ? workers.get(0) : chosen;
      chosen.isIdle = false;
      chosen.loop.wake();
    }
  }

  /** Drops the waiting tasks, and waits for those that run. Idempotent. */
  public void close() {
    List<Worker> all;
    synchronized (this) {
      closed = true;
      tasks.clear();
      all = List.copyOf(workers);
    }
    all.forEach(each -> each.loop.close());
  }

  private final class Worker {
    final Loop loop = scheduling.loop(name, this::turn, onFailure);
    boolean isIdle;
    long busyNanos = scheduling.nanoTime();

    private long turn() {
      @Nullable Runnable task;
      synchronized (WorkerPool.this) {
        task = tasks.poll();
        isIdle = task == null;
        if (task == null) {
          return rest();
        }
      }
      task.run();
      busyNanos = scheduling.nanoTime();
      return 0;
    }

    private long rest() {
      if (workers.indexOf(this) == 0) {
        return Turn.IDLE;
      }
      long left = busyNanos + IDLE_NANOS - scheduling.nanoTime();
      if (left <= 0) {
        workers.remove(this);
        loop.close();
      }
      return Math.max(0, left);
    }
  }
}
