package io.hotshot4j.state.internal.store;

import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.support.internal.time.Scheduler;
import io.hotshot4j.support.internal.warmup.WarmUpAwareLog;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;

/**
 * The background thread that writes batches of state changes to the backend. It also starts a flush
 * itself when the unwritten changes are old, or blocks have stopped arriving.
 */
public final class Flusher implements AutoCloseable {
  private static final WarmUpAwareLog LOG = new WarmUpAwareLog(Flusher.class);

  private static final Duration QUIET = Duration.ofSeconds(1);

  private static final Duration IDLE = Duration.ofHours(1);
  private static final Duration CLOSE = Duration.ofSeconds(5);

  private final VersionedStore versions;
  private final Scheduler time;
  private final Consumer<Throwable> onFailure;
  private final CompletableFuture<Void> ended = new CompletableFuture<>();
  private volatile CompletableFuture<Void> signal = new CompletableFuture<>();
  private volatile boolean isClosing;
  private volatile Scheduler.Task task = () -> {};

  private Flusher(VersionedStore versions, Scheduler time, Consumer<Throwable> onFailure) {
    this.versions = versions;
    this.time = time;
    this.onFailure = onFailure;
  }

  /**
   * Starts the thread that writes the store's changes to the backend from now on. Call it before
   * the first block. The thread ends with its first failure.
   */
  public static Flusher start(
      VersionedStore versions,
      BackendBatchSettings batching,
      Scheduler time,
      Consumer<Throwable> onFailure) {
    Flusher flusher = new Flusher(versions, time, onFailure);
    versions.writeBehind(batching, () -> flusher.signal.complete(null));
    flusher.task = time.daemons().start("hotshot-flushes", () -> flusher.run(batching.maxAge()));
    return flusher;
  }

  private void run(Duration maxAge) {
    try {
      writeUntilClosed(maxAge);
      versions.flush();
    } catch (Exception | VirtualMachineError | LinkageError | AssertionError e) {
      // Failure policy: the node stops, and its next start replays the blocks.
      if (isClosing) {
        LOG.get()
            .info(
                "the next start replays the blocks above height {}: {}",
                versions.storedHeight(),
                e.getMessage());
      } else {
        onFailure.accept(e);
      }
    }
    ended.complete(null);
  }

  private void writeUntilClosed(Duration maxAge) throws InterruptedException {
    long sinceNanos = time.nanoTime();
    while (!isClosing) {
      versions.writeFlush();
      BlockHeight seen = versions.current().height();
      if (await(signal, seen.equals(versions.storedHeight()) ? IDLE : QUIET)) {
        signal = new CompletableFuture<>();
        sinceNanos = time.nanoTime();
      } else if (seen.equals(versions.current().height()) && versions.hasFewChanges()) {
        // Flush after a quiet second only if there are few changes. Under load, a quiet second only
        // means a slow block.
        versions.flush();
      } else if (time.nanoTime() - sinceNanos >= maxAge.toNanos()) {
        versions.beginFlush();
      }
    }
  }

  private boolean await(CompletableFuture<Void> event, Duration limit) throws InterruptedException {
    try {
      time.await(event, limit);
      return true;
    } catch (TimeoutException | ExecutionException _) {
      return false;
    }
  }

  /**
   * Stops the thread after a last flush. Waits at most 5 s for that flush, because its blocks can
   * be replayed from the consensus log.
   */
  @Override
  public void close() {
    isClosing = true;
    signal.complete(null);
    try {
      if (await(ended, CLOSE)) {
        task.stop();
      } else {
        // Interrupt and join the flushing thread from another thread, because the backend may never
        // return.
        time.daemons().start("hotshot-closing-backend", task::stop);
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }
}
