package io.hotshot4j.examples.sequencer.http;

import io.hotshot4j.program.internal.http.ApiError;
import io.javalin.http.Context;
import io.javalin.http.Handler;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.eclipse.jetty.ee10.servlet.ServletContextRequest;

/** Lets an HTTP request wait without holding a thread, then continue on the server's pool. */
record Deferred(Context context, Executor threads) {
  private static final long LONGEST_PAUSE_MILLIS = 100;

  static Deferred of(Context context) {
    return new Deferred(
        context,
        ServletContextRequest.getServletContextRequest(context.req())
            .getConnectionMetaData()
            .getConnector()
            .getServer()
            .getThreadPool());
  }

  /**
   * Returns a future that completes once the block at a height is stored, or after {@code most}.
   */
  CompletableFuture<?> arrival(Chain chain, long height, Duration most) {
    return most.isZero() || chain.reader().height() >= height
        ? CompletableFuture.completedFuture(null)
        : chain.reader().arrival(height, most).handleAsync((_, _) -> null, threads);
  }

  /**
   * Repeats an attempt, with growing pauses, until it has a result.
   *
   * @param deadline the {@link System#nanoTime} after which the future fails with {@code late}
   */
  <T> CompletableFuture<T> poll(
      Supplier<CompletableFuture<Optional<T>>> attempt, long deadline, Supplier<ApiError> late) {
    return poll(attempt, deadline, late, 1);
  }

  private <T> CompletableFuture<T> poll(
      Supplier<CompletableFuture<Optional<T>>> attempt,
      long deadline,
      Supplier<ApiError> late,
      long pause) {
    return attempt
        .get()
        .thenCompose(result -> {
          if (result.isPresent()) {
            return CompletableFuture.completedFuture(result.get());
          }
          if (System.nanoTime() - deadline >= 0) {
            throw late.get();
          }
          return CompletableFuture.supplyAsync(
                  () -> Math.min(LONGEST_PAUSE_MILLIS, pause + pause / 4 + 1),
                  CompletableFuture.delayedExecutor(pause, TimeUnit.MILLISECONDS, threads))
              .thenCompose(next -> poll(attempt, deadline, late, next));
        });
  }

  /** Runs a handler inside a future's stage, wrapping its checked exceptions. */
  void run(Handler handler) {
    try {
      handler.handle(context);
    } catch (RuntimeException e) {
      throw e;
    } catch (Exception e) {
      throw new CompletionException(e);
    }
  }
}
