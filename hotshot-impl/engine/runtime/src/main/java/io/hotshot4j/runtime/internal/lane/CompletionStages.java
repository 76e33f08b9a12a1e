package io.hotshot4j.runtime.internal.lane;

import io.hotshot4j.support.internal.thread.FutureFailures;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Runs continuations of stages without losing their exceptions. */
public final class CompletionStages {
  private CompletionStages() {}

  /** Calls the host's code, and returns a failed stage if that throws or returns null. */
  public static <T> CompletionStage<T> called(
      Supplier<? extends @Nullable CompletionStage<T>> call) {
    try {
      CompletionStage<T> stage = call.get();
      return stage != null
          ? stage
          : CompletableFuture.failedStage(
              new NullPointerException("returned null instead of a stage"));
    } catch (RuntimeException e) {
      // Failure policy: throwing means the same as a failed stage, and the caller deals with that.
      return CompletableFuture.failedStage(e);
    }
  }

  /**
   * Calls {@code next} with the value or the failure: here and now if the stage is complete, else
   * on the executor. Plain {@code whenComplete} would swallow what {@code next} throws.
   */
  public static <T> void then(
      CompletionStage<T> stage,
      Executor executor,
      BiConsumer<@Nullable T, @Nullable Throwable> next) {
    CompletableFuture<T> future = stage.toCompletableFuture();
    if (!future.isDone()) {
      stage.whenComplete(
          (value, failure) -> executor.execute(() -> next.accept(value, unwrapped(failure))));
      return;
    }
    T value = null;
    Throwable failure = null;
    try {
      value = future.join();
    } catch (CompletionException | CancellationException e) {
      failure = unwrapped(e);
    }
    next.accept(value, failure);
  }

  /** Like {@link #then}, for an asynchronous continuation. The result fails if that throws. */
  public static <T> CompletionStage<Void> after(
      CompletionStage<T> first, Executor executor, Supplier<CompletionStage<Void>> next) {
    return first.toCompletableFuture().isDone()
        ? first.thenCompose(_ -> next.get())
        : first.thenComposeAsync(_ -> next.get(), executor);
  }

  private static @Nullable Throwable unwrapped(@Nullable Throwable failure) {
    return failure == null ? null : FutureFailures.cause(failure);
  }
}
