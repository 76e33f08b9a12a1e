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
public final class Parallel implements AutoCloseable {
  private final ExecutorService pool;

  /** Creates a pool for several lists. Its threads start on demand, up to one per processor. */
  public Parallel(String threadName) {
    int count = Runtime.getRuntime().availableProcessors();
    pool = Executors.newFixedThreadPool(count, DaemonThreads.named(threadName));
  }

  /** Calls {@link #map(List, Function)} on a new pool, and closes the pool. */
  public static <T, R> List<R> map(String threadName, List<T> items, Function<T, R> function) {
    try (var parallel = new Parallel(threadName)) {
      return parallel.map(items, function);
    }
  }

  /**
   * Applies a function to all items in parallel and returns the results in order. If any call
   * fails, throws the failure of the earliest such item.
   */
  public <T, R> List<R> map(List<T> items, Function<T, R> function) {
    try {
      List<CompletableFuture<R>> results =
          items.stream()
              .map(item -> CompletableFuture.supplyAsync(() -> function.apply(item), pool))
              .toList();
      CompletableFuture.allOf(results.toArray(CompletableFuture<?>[]::new))
          .exceptionally(_ -> null)
          .join();
      return results.stream().map(CompletableFuture::join).toList();
    } catch (CompletionException e) {
      if (e.getCause() instanceof Error error) {
        throw error;
      }
      throw e.getCause() instanceof RuntimeException cause ? cause : e;
    }
  }

  /** Lets the threads end, without waiting for them. */
  @Override
  public void close() {
    pool.shutdown();
  }
}
