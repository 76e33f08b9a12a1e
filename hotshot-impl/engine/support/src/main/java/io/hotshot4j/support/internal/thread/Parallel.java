package io.hotshot4j.support.internal.thread;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Function;

/**
 * Maps a list in parallel on a private thread pool. A parallel stream would use the common pool,
 * which the host application shares.
 */
public final class Parallel {
  private Parallel() {}

  /**
   * Applies a function to all items in parallel and returns the results in order. If any call
   * fails, throws the failure of the earliest such item.
   */
  public static <T, R> List<R> map(String threadName, List<T> items, Function<T, R> function) {
    int count = Runtime.getRuntime().availableProcessors();
    ExecutorService pool = Executors.newFixedThreadPool(count, DaemonThreads.named(threadName));
    try {
      List<CompletableFuture<R>> results =
          items.stream()
              .map(item -> CompletableFuture.supplyAsync(() -> function.apply(item), pool))
              .toList();
      CompletableFuture.allOf(results.toArray(CompletableFuture<?>[]::new))
          .exceptionally(failure -> null)
          .join();
      return results.stream().map(CompletableFuture::join).toList();
    } catch (CompletionException e) {
      if (e.getCause() instanceof Error error) {
        throw error;
      }
      throw e.getCause() instanceof RuntimeException cause ? cause : e;
    } finally {
      pool.shutdown();
    }
  }
}
