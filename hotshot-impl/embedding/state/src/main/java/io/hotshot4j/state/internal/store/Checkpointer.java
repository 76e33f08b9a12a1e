package io.hotshot4j.state.internal.store;

import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.support.internal.time.Scheduler;
import io.hotshot4j.support.internal.warmup.NodeLog;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;

/**
 * The thread that writes checkpoints. It also begins one when the changes are old or have ceased.
 */
public final class Checkpointer implements AutoCloseable {
  private static final NodeLog LOG = new NodeLog(Checkpointer.class);

  private static final Duration QUIET = Duration.ofSeconds(1);

  private static final Duration IDLE = Duration.ofHours(1);
  private static final Duration CLOSE = Duration.ofSeconds(5);

  private final Versions versions;
  private final Scheduler time;
  private final Consumer<Throwable> onFailure;
  private final CompletableFuture<Void> ended = new CompletableFuture<>();
  private volatile CompletableFuture<Void> signal = new CompletableFuture<>();
  private volatile boolean isClosing;
  private volatile Scheduler.Task task = () -> {};

  private Checkpointer(Versions versions, Scheduler time, Consumer<Throwable> onFailure) {
    this.versions = versions;
    this.time = time;
    this.onFailure = onFailure;
  }

  /** Takes over the writing, before the first block. The thread ends with its first failure. */
  public static Checkpointer start(
      Versions versions, Batching batching, Scheduler time, Consumer<Throwable> onFailure) {
    Checkpointer checkpointer = new Checkpointer(versions, time, onFailure);
    versions.writeBehind(batching, () -> checkpointer.signal.complete(null));
    checkpointer.task =
        time.daemons().start("hotshot-checkpoints", () -> checkpointer.run(batching.maxAge()));
    return checkpointer;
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
      versions.writeCheckpoint();
      BlockHeight seen = versions.current().height();
      if (await(signal, seen.equals(versions.storedHeight()) ? IDLE : QUIET)) {
        signal = new CompletableFuture<>();
        sinceNanos = time.nanoTime();
      } else if (seen.equals(versions.current().height()) && versions.hasFewChanges()) {
        // Under load, a quiet second is only a slow block.
        versions.flush();
      } else if (time.nanoTime() - sinceNanos >= maxAge.toNanos()) {
        versions.beginCheckpoint();
      }
    }
  }

  private boolean await(CompletableFuture<Void> event, Duration limit) throws InterruptedException {
    try {
      time.await(event, limit);
      return true;
    } catch (TimeoutException | ExecutionException e) {
      return false;
    }
  }

  /** Writes a last checkpoint, but waits only briefly for it, because the log has its blocks. */
  @Override
  public void close() {
    isClosing = true;
    signal.complete(null);
    try {
      if (await(ended, CLOSE)) {
        task.stop();
      } else {
        // Another thread interrupts it and waits, because the backend may never return.
        time.daemons().start("hotshot-closing-backend", task::stop);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
