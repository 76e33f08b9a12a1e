package io.hotshot4j.state.internal.receipt;

import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.state.receipt.BlockReceipt;
import io.hotshot4j.state.receipt.ReceiptHandler;
import io.hotshot4j.state.receipt.Subscription;
import io.hotshot4j.state.request.RequestException;
import io.hotshot4j.support.internal.thread.DaemonThreads;
import io.hotshot4j.support.internal.thread.FutureFailures;
import io.hotshot4j.support.internal.warmup.WarmUpAwareLog;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The receipt subscriptions of a node, which survive its restarts within the process. Each has a
 * thread that reads from the log at its own pace, so nothing is queued for a slow one. Any thread.
 */
public final class Subscriptions {
  private static final WarmUpAwareLog LOG = new WarmUpAwareLog(Subscriptions.class);
  private static final long CLOSE_NANOS = 5_000_000_000L;

  /**
   * The interval at which an idle subscriber polls, to notice a restart of the node, that its state
   * is no longer in doubt, or a repaired backend.
   */
  private static final long RETRY_MILLIS = 250;

  private final Set<Follower> open = ConcurrentHashMap.newKeySet();
  private final ReentrantLock turn = new ReentrantLock(true);

  // Guarded by this.
  private boolean isStopped;

  /**
   * Starts a subscription.
   *
   * @param source returns the node's current receipt log, which a restart replaces, or empty while
   *     its state is in doubt
   */
  public synchronized Subscription add(
      Supplier<Optional<ReceiptLog>> source, BlockHeight from, ReceiptHandler handler) {
    if (isStopped) {
      throw new RequestException(
          RequestException.Reason.UNAVAILABLE, false, "the node has stopped");
    }
    ReceiptReader reader = new ReceiptReader(from, turn);
    source.get().ifPresent(reader::requireRetained);
    Follower follower = new Follower(source, reader, handler);
    open.add(follower);
    follower.thread.start();
    return follower;
  }

  /**
   * Returns whether the calling thread is reading receipts from the backend for a subscription.
   * Such a thread retries a failed read itself.
   */
  public boolean isReading() {
    return turn.isHeldByCurrentThread();
  }

  /** Makes the subscribers look for new receipts. Does not block. */
  public void wake() {
    open.forEach(Follower::wake);
  }

  /** Ends all subscriptions, with the node's failure if it has one. Does not block. */
  public synchronized void stop(@Nullable Throwable failure) {
    if (!isStopped) {
      isStopped = true;
      Throwable cause = failure == null ? null : FutureFailures.cause(failure);
      open.forEach(follower -> follower.stop(cause));
    }
  }

  /** Waits up to 5 s in all for the threads of stopped subscriptions. */
  public void awaitEnd() {
    long deadline = System.nanoTime() + CLOSE_NANOS;
    List.copyOf(open).forEach(follower -> follower.awaitEnd(deadline - System.nanoTime()));
  }

  private final class Follower implements Subscription {
    private final Supplier<Optional<ReceiptLog>> source;
    private final ReceiptReader reader;
    private final ReceiptHandler handler;
    private final Thread thread = DaemonThreads.named("hotshot-receipts").newThread(this::run);
    private final Semaphore signal = new Semaphore(0);
    private final CompletableFuture<Void> ended = new CompletableFuture<>();
    private volatile boolean isStopping;
    private volatile @Nullable Throwable nodeFailure;
    private boolean isFailing;

    Follower(Supplier<Optional<ReceiptLog>> source, ReceiptReader reader, ReceiptHandler handler) {
      this.source = source;
      this.reader = reader;
      this.handler = handler;
    }

    private void run() {
      long height = reader.height();
      try {
        for (; !isStopping; height = reader.height()) {
          Optional<BlockReceipt> receipt = poll();
          if (receipt.isEmpty()) {
            pause();
          } else if (!isStopping) {
            handler.handle(receipt.get());
          }
        }
        end(nodeFailure);
      } catch (Throwable e) {
        // Failure policy: only this subscription ends. Log the failure, because the subscriber may
        // not be watching ended().
        if (!isStopping) {
          LOG.get()
              .warn(
                  "A subscription to receipts has ended at height {}; fix the handler if it has"
                      + " thrown, and subscribe again",
                  height,
                  e);
        }
        end(e);
      } finally {
        open.remove(this);
      }
    }

    private Optional<BlockReceipt> poll() {
      Optional<ReceiptLog> log = source.get();
      try {
        Optional<BlockReceipt> receipt = log.isEmpty() ? Optional.empty() : reader.poll(log.get());
        isFailing = false;
        return receipt;
      } catch (IOException e) {
        if (!isFailing && !isStopping) {
          LOG.get()
              .warn(
                  "Cannot read the receipt for height {}; retrying: {}. The subscription"
                      + " continues once the state backend works",
                  reader.height(),
                  e.getMessage());
        }
        isFailing = true;
        return Optional.empty();
      }
    }

    private void pause() throws InterruptedException {
      if (signal.tryAcquire(RETRY_MILLIS, TimeUnit.MILLISECONDS)) {
        signal.drainPermits();
      }
    }

    private void wake() {
      if (signal.availablePermits() == 0) {
        signal.release();
      }
    }

    private synchronized void stop(@Nullable Throwable failure) {
      if (!isStopping) {
        nodeFailure = failure;
        isStopping = true;
        signal.release();
      }
    }

    private void awaitEnd(long nanos) {
      if (!Thread.currentThread().equals(thread)) {
        DaemonThreads.join(thread, nanos);
        end(nodeFailure); // In case the handler or the backend is blocked.
      }
    }

    private void end(@Nullable Throwable failure) {
      if (failure == null) {
        ended.complete(null);
      } else {
        ended.completeExceptionally(failure);
      }
    }

    @Override
    public CompletionStage<Void> ended() {
      return ended.minimalCompletionStage();
    }

    @Override
    public void close() {
      stop(null);
      awaitEnd(CLOSE_NANOS);
    }
  }
}
