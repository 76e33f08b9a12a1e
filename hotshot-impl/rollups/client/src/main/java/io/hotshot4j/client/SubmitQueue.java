package io.hotshot4j.client;

import io.hotshot4j.api.PoolLimits;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.support.internal.thread.FutureFailures;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;

/**
 * Queues and batches the transactions submitted to one node. A transaction is sent at once unless
 * too many requests are in flight, and those that accumulate meanwhile share the next request. If a
 * batch does not get through, transactions are sent one by one for a while. Thread-safe.
 */
final class SubmitQueue {
  static final int BATCHES_IN_FLIGHT = 4;

  /**
   * The most single-transaction requests in flight, which is how many requests of one client a node
   * serves at a time.
   */
  static final int SINGLES_IN_FLIGHT = 16;

  static final int BATCH_TRANSACTIONS = 4_096;

  /**
   * The size limit of a batch. It is a quarter of a node's limit, so that a batch takes no longer
   * than the largest transaction.
   */
  static final int BATCH_BYTES = PoolLimits.MAX_TRANSACTION_BYTES;

  private record Entry(Transaction transaction, CompletableFuture<Hash> result) {
    /**
     * Returns whether the transaction is too large for any node. It is then sent alone, so that it
     * cannot get a batch rejected.
     */
    boolean isOversized() {
      return transaction.bytes().length() > PoolLimits.MAX_TRANSACTION_BYTES;
    }
  }

  /** The contents of one request. */
  private record Load(List<Entry> entries, boolean isBatch) {}

  private final SubmitRoutes routes;
  private final Executor completer;
  private final LongSupplier nanoClock;
  private final long fallbackNanos;

  // The transactions that are not sent yet; the callers limit their number. This queue and the
  // following fields are guarded by this.
  private final Deque<Entry> waiting = new ArrayDeque<>();
  private int inFlight;
  private long singlesUntilNanos;

  /**
   * Creates an empty queue.
   *
   * @param completer completes the results; it must not reject tasks
   * @param fallback how long after an undelivered batch the next one is tried
   */
  SubmitQueue(SubmitRoutes routes, Executor completer, LongSupplier nanoClock, Duration fallback) {
    this.routes = routes;
    this.completer = completer;
    this.nanoClock = nanoClock;
    this.fallbackNanos = fallback.toNanos();
    this.singlesUntilNanos = nanoClock.getAsLong();
  }

  /**
   * Queues a transaction, and returns a future of its hash that completes once the node has it.
   * Cancelling the future withdraws a transaction that has not been sent yet.
   */
  CompletableFuture<Hash> submit(Transaction transaction) {
    Entry entry = new Entry(transaction, new CompletableFuture<>());
    synchronized (this) {
      waiting.add(entry);
    }
    sendWaiting();
    return entry.result();
  }

  private void sendWaiting() {
    for (Optional<Load> next = next(); next.isPresent(); next = next()) {
      Load load = next.get();
      CompletableFuture.completedFuture(load)
          .thenCompose(this::send)
          .whenCompleteAsync(
              (results, failure) -> {
                if (failure == null) {
                  answered(load, results);
                } else {
                  failed(load, FutureFailures.cause(failure));
                }
              },
              completer);
    }
  }

  private synchronized Optional<Load> next() {
    boolean batches = nanoClock.getAsLong() - singlesUntilNanos >= 0;
    if (inFlight >= (batches ? BATCHES_IN_FLIGHT : SINGLES_IN_FLIGHT)) {
      return Optional.empty();
    }
    int limit = batches ? BATCH_TRANSACTIONS : 1;
    List<Entry> entries = new ArrayList<>();
    long bytes = 0;
    while (!waiting.isEmpty() && entries.size() < limit) {
      Entry entry = waiting.remove();
      if (entry.result().isCancelled()) {
        continue;
      }
      bytes += SubmitRoutes.framedLength(entry.transaction());
      if (bytes > BATCH_BYTES && !entries.isEmpty()) {
        waiting.addFirst(entry);
        break;
      }
      entries.add(entry);
    }
    if (entries.isEmpty()) {
      return Optional.empty();
    }
    inFlight++;
    return Optional.of(new Load(entries, batches && !entries.getFirst().isOversized()));
  }

  private CompletableFuture<List<Optional<NodeFault>>> send(Load load) {
    if (load.isBatch()) {
      return routes.batch(load.entries().stream().map(Entry::transaction).toList());
    }
    Entry entry = load.entries().getFirst();
    return routes
        .single(entry.transaction())
        .exceptionallyCompose(failure ->
            FutureFailures.cause(failure) instanceof NodeFault fault
                    && fault.isRefusal()
                    && !entry.isOversized()
                ? retryAsBatch(entry.transaction(), fault)
                : CompletableFuture.failedFuture(failure));
  }

  /**
   * Resends a refused transaction as a batch of one, because a node that was just upgraded accepts
   * some bytes only in a batch.
   */
  private CompletableFuture<List<Optional<NodeFault>>> retryAsBatch(
      Transaction transaction, NodeFault refusal) {
    return routes
        .batch(List.of(transaction))
        .exceptionallyCompose(
            failure -> CompletableFuture.failedFuture(isUndelivered(failure) ? refusal : failure));
  }

  private static boolean isUndelivered(Throwable failure) {
    return FutureFailures.cause(failure) instanceof NodeFault fault && fault.isUndelivered();
  }

  /**
   * Completes the results of an answered request. It sends the next request first, because
   * completing a result runs the caller's code.
   */
  private void answered(Load load, List<Optional<NodeFault>> results) {
    synchronized (this) {
      inFlight--;
    }
    sendWaiting();
    for (int i = 0; i < results.size(); i++) {
      Entry entry = load.entries().get(i);
      results
          .get(i)
          .ifPresentOrElse(
              entry.result()::completeExceptionally,
              () -> entry.result().complete(entry.transaction().hash()));
    }
  }

  private void failed(Load load, Throwable cause) {
    List<Entry> lost = new ArrayList<>(load.entries());
    synchronized (this) {
      inFlight--;
      // A node that lacks the route may close the connection on a long body before its 404 is read.
      if (load.isBatch() && isUndelivered(cause)) {
        singlesUntilNanos = nanoClock.getAsLong() + fallbackNanos;
        while (!lost.isEmpty()) {
          waiting.addFirst(lost.removeLast());
        }
      } else if (cause instanceof CancellationException
          || (cause instanceof NodeFault fault && fault.isSilence())) {
        // Fail the waiting ones too, or each further request would wait for its own timeout.
        lost.addAll(waiting);
        waiting.clear();
      }
    }
    sendWaiting();
    lost.forEach(entry -> entry.result().completeExceptionally(cause));
  }
}
