package io.hotshot4j.testkit;

import static org.junit.jupiter.api.Assertions.fail;

import io.hotshot4j.api.storage.ConsensusStorage;
import io.hotshot4j.api.storage.Durability;
import io.hotshot4j.api.storage.WriteBatch;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;

/** Waits for what has to happen, up to a limit. */
final class Waiting {
  private static final long PAUSE_NANOS = 1_000_000;

  private final Duration patience;

  Waiting(Duration patience) {
    this.patience = patience;
  }

  /** Fails if the condition does not come true. */
  void until(String what, BooleanSupplier condition) {
    if (!happens(condition)) {
      fail(what + " did not happen within " + patience);
    }
  }

  /** Whether the condition comes true. */
  boolean happens(BooleanSupplier condition) {
    long deadline = System.nanoTime() + patience.toNanos();
    while (!condition.getAsBoolean()) {
      if (System.nanoTime() > deadline) {
        return false;
      }
      LockSupport.parkNanos(PAUSE_NANOS);
    }
    return true;
  }

  /** Waits for a stage's result. */
  <T> T result(String what, CompletionStage<T> stage) {
    try {
      return stage.toCompletableFuture().get(patience.toNanos(), TimeUnit.NANOSECONDS);
    } catch (ExecutionException e) {
      return fail(what + " failed: " + e.getCause(), e.getCause());
    } catch (TimeoutException _) {
      return fail(what + " did not complete within " + patience);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return fail(what + " was interrupted");
    }
  }

  /** Appends a batch and waits until it is synced. */
  void append(ConsensusStorage storage, WriteBatch batch) {
    result("an append", storage.append(batch, Durability.SYNCED));
  }

  /** The same for the {@linkplain Records#step steps} in an inclusive range. */
  void appendSteps(ConsensusStorage storage, long first, long last) {
    for (long number = first; number <= last; number++) {
      append(storage, Records.step(number));
    }
  }

  /** Waits for a stage to fail, and returns the cause. */
  Throwable failure(String what, CompletionStage<?> stage) {
    try {
      Object result = stage.toCompletableFuture().get(patience.toNanos(), TimeUnit.NANOSECONDS);
      return fail(what + " should have failed, but completed with " + result);
    } catch (ExecutionException e) {
      return e.getCause() == null ? e : e.getCause();
    } catch (TimeoutException _) {
      return fail(what + " neither failed nor completed within " + patience);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return fail(what + " was interrupted");
    }
  }

  /** Runs something on a thread of its own and fails if it throws or does not return. */
  void returns(String what, Runnable action) {
    ends(what, Worker.start("tck-" + what.replace(' ', '-'), action));
  }

  /** Runs an action on 4 threads at once, passing each its index, and waits for all of them. */
  void inParallel(String what, String threadPrefix, IntConsumer action) {
    List<Worker> workers =
        IntStream.range(0, 4)
            .mapToObj(i -> Worker.start(threadPrefix + i, () -> action.accept(i)))
            .toList();
    workers.forEach(worker -> ends(what, worker));
  }

  /** Waits for a worker, and fails if its action has thrown. */
  void ends(String what, Worker worker) {
    try {
      worker.thread().join(patience.toMillis());
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      fail(what + " was interrupted");
    }
    if (worker.thread().isAlive()) {
      fail(what + " did not return within " + patience);
    }
    result(what + " on thread " + worker.thread().getName(), worker.outcome());
  }

  /** A daemon thread, and the outcome of its action. */
  record Worker(Thread thread, CompletionStage<Void> outcome) {
    static Worker start(String name, Runnable action) {
      CompletableFuture<Void> begin = new CompletableFuture<>();
      CompletionStage<Void> outcome = begin.thenRun(action);
      Thread thread = Thread.ofPlatform().name(name).daemon().start(() -> begin.complete(null));
      return new Worker(thread, outcome);
    }
  }
}
