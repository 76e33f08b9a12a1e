package io.hotshot4j.runtime.internal.context;

import io.hotshot4j.support.internal.warmup.WarmUpAwareLog;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

/** Closes components in the reverse order of their addition. Any thread. */
public final class ReverseOrderCloser {
  private static final WarmUpAwareLog LOG = new WarmUpAwareLog(ReverseOrderCloser.class);

  private final Consumer<CompletableFuture<Void>> await;
  private final Executor steps;
  private final Deque<Runnable> closers = new ConcurrentLinkedDeque<>();
  private final AtomicReference<CompletableFuture<Void>> lastCall =
      new AtomicReference<>(CompletableFuture.completedFuture(null));

  /**
   * Creates an empty set of components.
   *
   * @param await waits for an earlier call to finish; used instead of a lock, which a simulated
   *     scheduler could not release
   * @param steps runs each closing step and waits for it, for a limited time
   */
  public ReverseOrderCloser(Consumer<CompletableFuture<Void>> await, Executor steps) {
    this.await = await;
    this.steps = steps;
  }

  public void add(Runnable closer) {
    closers.push(closer);
  }

  /** Closes each component once. A second caller waits for the first. */
  public void closeAll() {
    CompletableFuture<Void> done = new CompletableFuture<>();
    try {
      await.accept(lastCall.getAndSet(done));
      for (Runnable next = closers.poll(); next != null; next = closers.poll()) {
        Runnable closer = next;
        steps.execute(() -> close(closer));
      }
    } finally {
      done.complete(null);
    }
  }

  private static void close(Runnable closer) {
    try {
      closer.run();
    } catch (RuntimeException | Error e) {
      // Failure policy: the rest has to be closed all the same, or threads and locks stay behind.
      LOG.get().warn("Failed to close a component of the node; the stored state is safe", e);
    }
  }
}
