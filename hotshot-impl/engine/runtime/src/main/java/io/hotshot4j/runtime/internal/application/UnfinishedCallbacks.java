package io.hotshot4j.runtime.internal.application;

import io.hotshot4j.runtime.internal.lane.CompletionStages;
import io.hotshot4j.runtime.internal.lane.Lane;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the builds and validations that the application has not completed. They read a state that
 * a restore may replace. On the application lane.
 */
final class UnfinishedCallbacks {
  private final Lane lane;
  private int running;
  private long generation;
  private CompletableFuture<Void> idle = CompletableFuture.completedFuture(null);

  UnfinishedCallbacks(Lane lane) {
    this.lane = lane;
  }

  /** Receives the outcome of a call, and the time until its stage completed. */
  interface Timed<T> {
    void accept(@Nullable T result, @Nullable Throwable failure, long nanos);
  }

  /**
   * Calls the application, and measures the call without the wait for the lane afterwards.
   *
   * @param discarded runs instead of {@code next} if the call completes after {@link #discard}
   */
  <T> void call(
      Supplier<CompletionStage<T>> call, LongSupplier nanoTime, Timed<T> next, Runnable discarded) {
    long started = generation;
    long began = nanoTime.getAsLong();
    AtomicLong ended = new AtomicLong();
    running++;
    CompletionStages.then(
        CompletionStages.called(call).whenComplete((_, _) -> ended.set(nanoTime.getAsLong())),
        lane::execute,
        (result, failure) -> {
          running--;
          if (started == generation) {
            next.accept(result, failure, ended.get() - began);
          } else {
            discarded.run();
          }
          if (running == 0) {
            idle.complete(null);
          }
        });
  }

  /** Returns a number that changes with each {@link #discard}. */
  long generation() {
    return generation;
  }

  /** Discards the results of all running calls, and completes the future when they have ended. */
  void discard(CompletableFuture<Void> ended) {
    generation++;
    idle = ended;
    if (running == 0) {
      ended.complete(null);
    }
  }
}
