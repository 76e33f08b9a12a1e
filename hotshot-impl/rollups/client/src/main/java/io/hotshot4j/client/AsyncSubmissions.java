package io.hotshot4j.client;

import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.support.internal.thread.FutureFailures;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;

/**
 * Submits transactions asynchronously, with failover from node to node. It retries them while the
 * nodes' pools are full, and limits the memory that they hold. Thread-safe.
 */
final class AsyncSubmissions {
  static final int MAX_BYTES = 32 << 20;

  /**
   * The estimated memory of the objects that track one pending transaction, beyond its own bytes.
   */
  static final int OVERHEAD_BYTES = 512;

  /**
   * The most retries of a submission while the nodes' pools are full. The default pauses before
   * them add up to 11 seconds.
   */
  static final int RETRIES = 7;

  private final FailoverList failover;
  private final Connections connections;
  private final ClientTimeouts timeouts;
  private final OverdueWatch overdue;
  private final Semaphore room = new Semaphore(MAX_BYTES, true);

  /**
   * The latest backoff delay for each retry number. Submissions share a delay, so that they are
   * resent together in batches. Guarded by this.
   */
  private final Map<Integer, CompletableFuture<Void>> pauses = new HashMap<>();

  AsyncSubmissions(
      FailoverList failover,
      Connections connections,
      ClientTimeouts timeouts,
      OverdueWatch overdue) {
    this.failover = failover;
    this.connections = connections;
    this.timeouts = timeouts;
    this.overdue = overdue;
  }

  /**
   * Waits until the transaction fits within the memory limit for pending submissions, and starts to
   * submit it.
   */
  CompletableFuture<Hash> submit(Transaction transaction) {
    int bytes = (int) Math.min(MAX_BYTES, (long) OVERHEAD_BYTES + transaction.bytes().length());
    try {
      if (!connections.isOwnThread()) {
        room.acquire(bytes);
      } else if (!room.tryAcquire(bytes)) {
        // Do not block a client thread, which may be the one that would free capacity.
        return notSent(
            "%s MiB of submissions are pending, and a callback cannot wait for them; submit later"
                .formatted(MAX_BYTES >> 20),
            new RejectedExecutionException());
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return notSent("interrupted before the request", e);
    }
    Submission submission = new Submission(transaction, bytes);
    submission.send();
    return submission.result;
  }

  private CompletableFuture<Hash> notSent(String problem, Throwable cause) {
    return CompletableFuture.failedFuture(
        new ClientException(failover.inUse().uri(), problem, cause));
  }

  private CompletableFuture<Void> pause(int retry) {
    Duration length = timeouts.pause(retry);
    CompletableFuture<Void> pause;
    synchronized (this) {
      pause = pauses.get(retry);
      if (pause != null && !pause.isDone()) {
        return pause;
      }
      pause = connections.after(length);
      pauses.put(retry, pause);
    }
    failover.allFailed(length);
    return pause;
  }

  /**
   * The state of one transaction's submission, across failovers and retries. One thread at a time
   * uses it.
   */
  private final class Submission {
    private final CompletableFuture<Hash> result = new CompletableFuture<>();
    private final Transaction transaction;
    private final int bytes;
    private Round round = new Round(failover);
    private int retries;

    Submission(Transaction transaction, int bytes) {
      this.transaction = transaction;
      this.bytes = bytes;
    }

    void send() {
      if (result.isDone()) {
        room.release(bytes); // The caller has cancelled it.
        return;
      }
      long sentAt = overdue.now();
      round
          .node()
          .submit(transaction)
          .whenComplete((hash, failure) -> {
            try {
              if (failure == null) {
                round.succeeded();
                overdue.accepted(round.node(), hash, sentAt);
                room.release(bytes);
                result.complete(hash);
              } else {
                failed(FutureFailures.cause(failure));
              }
            } catch (RuntimeException | Error e) {
              fail(e); // Thrown by the listener.
            }
          });
    }

    private void failed(Throwable cause) {
      if (!(cause instanceof NodeFault fault)) {
        fail(HotShotClient.unanswered(round.node().uri(), cause));
      } else if (round.failed(fault)) {
        send();
      } else if (round.metFullPool() && retries < RETRIES) {
        pause(retries++)
            .thenRun(() -> {
              round = new Round(failover);
              send();
            });
      } else {
        fail(round.failure());
      }
    }

    private void fail(Throwable failure) {
      room.release(bytes);
      result.completeExceptionally(failure);
    }
  }
}
