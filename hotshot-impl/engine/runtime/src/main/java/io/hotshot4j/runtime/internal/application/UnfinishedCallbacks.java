package io.hotshot4j.runtime.internal.application;

import io.hotshot4j.runtime.internal.lane.CompletionStages;
import io.hotshot4j.runtime.internal.lane.Lane;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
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

  /**
   * Calls the application.
   *
   * @param next receives the result or the failure
   * @param discarded runs instead if the call completes after {@link #discard}
   */
  <T> void call(
      Supplier<CompletionStage<T>> call,
      BiConsumer<@Nullable T, @Nullable Throwable> next,
      Runnable discarded) {
    long started = generation;
    running++;
    CompletionStages.then(
        CompletionStages.called(call),
        lane::execute,
        (result, failure) -> {
          running--;
          if (started == generation) {
            next.accept(result, failure);
          } else {
            discarded.run();
          }
          if (running == 0) {
            idle.complete(null);
          }
        });
  }

  /** Receives the outcome of a call, and the time until its stage completed. */
  interface Timed<T> {
    void accept(@Nullable T result, @Nullable Throwable failure, long nanos);
  }

  /** Like {@link #call}, and measures the call without the wait for the lane afterwards. */
  <T> void timed(
      Supplier<CompletionStage<T>> call, LongSupplier nanoTime, Timed<T> next, Runnable discarded) {
    long began = nanoTime.getAsLong();
    AtomicLong ended = new AtomicLong();
    call(
        () ->
            CompletionStages.called(call)
                .whenComplete((any, failure) -> ended.set(nanoTime.getAsLong())),
        (result, failure) -> next.accept(result, failure, ended.get() - began),
        discarded);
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
