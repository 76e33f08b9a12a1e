package io.hotshot4j.harness;

import io.hotshot4j.support.internal.time.Scheduler;
import java.time.Duration;
import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeoutException;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Runs blocking code in virtual time. Each task has a thread, but only one runs at a time, until it
 * sleeps or ends, so a seed replays exactly. The test's thread is the first task, and lets time
 * pass with {@link #sleep}. No other thread may sleep here, or start or stop a task.
 */
public final class VirtualTime implements Scheduler {
  private static final long START_MILLIS = 1_700_000_000_000L;
  private static final Duration POLL = Duration.ofMillis(10);

  private record Wakeup(long nanos, long order, Turn task) {}

  private final PriorityQueue<Wakeup> queue =
      new PriorityQueue<>(Comparator.comparingLong(Wakeup::nanos).thenComparingLong(Wakeup::order));
  private final Random random;
  private final Turn first = new Turn();
  private Turn running = first;
  private volatile long nanos;
  private long wakeups;
  private @Nullable Throwable failure;

  /** Creates a time that starts at the same instant for every seed. */
  public VirtualTime(long seed) {
    random = new Random(seed);
  }

  @Override
  public long nanoTime() {
    return nanos;
  }

  @Override
  public long currentTimeMillis() {
    return START_MILLIS + nanos / 1_000_000;
  }

  @Override
  public RandomGenerator random() {
    return random;
  }

  /** On the test's thread, this also throws if another task has ended with an exception. */
  @Override
  public void sleep(Duration time) throws InterruptedException {
    if (!Thread.currentThread().isInterrupted()) {
      pause(time);
    }
    if (Thread.interrupted()) {
      throw new InterruptedException();
    }
  }

  @Override
  public <T> T await(Future<T> result, Duration limit)
      throws InterruptedException, ExecutionException, TimeoutException {
    if (!until(result::isDone, POLL, limit)) {
      throw new TimeoutException();
    }
    return result.get();
  }

  @Override
  public Task start(String name, Runnable body) {
    Turn task = new Turn();
    Thread thread = Thread.ofPlatform().name(name).daemon().start(() -> run(task, body));
    wake(task, Duration.ZERO);
    return () -> {
      if (queue.removeIf(wakeup -> wakeup.task().equals(task))) {
        thread.interrupt();
        wake(task, Duration.ZERO);
        for (pause(Duration.ZERO); !task.hasEnded; ) {
          pause(POLL);
        }
      }
    };
  }

  private void run(Turn task, Runnable body) {
    task.permit.acquireUninterruptibly();
    try {
      body.run();
    } catch (RuntimeException | Error e) {
      failure = e;
    } finally {
      task.hasEnded = true;
      handOver();
    }
  }

  private void pause(Duration time) {
    Turn own = running;
    wake(own, time);
    handOver();
    own.permit.acquireUninterruptibly();
    if (failure != null && own.equals(first)) {
      throw new AssertionError("a task has failed", failure);
    }
  }

  private void wake(Turn task, Duration after) {
    queue.add(new Wakeup(nanos + Math.max(0, after.toNanos()), wakeups++, task));
  }

  private void handOver() {
    Wakeup next = queue.remove();
    nanos = next.nanos();
    running = next.task();
    running.permit.release();
  }

  private static final class Turn {
    final Semaphore permit = new Semaphore(0);
    boolean hasEnded;
  }
}
