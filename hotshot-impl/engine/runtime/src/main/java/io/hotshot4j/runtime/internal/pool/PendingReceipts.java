package io.hotshot4j.runtime.internal.pool;

import static io.hotshot4j.api.SubmitResult.ACCEPTED;
import static io.hotshot4j.api.SubmitResult.DUPLICATE;
import static io.hotshot4j.api.SubmitResult.POOL_FULL;

import io.hotshot4j.api.Receipt;
import io.hotshot4j.api.SubmitResult;
import io.hotshot4j.api.TransactionRefusedException;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.runtime.internal.lane.CompletionStages;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the callers that wait for their transactions to be applied, and completes their receipts.
 * Decisions and rejections are reported to the pool before they are reported here. Thread-safe; no
 * future is completed under the lock.
 */
public final class PendingReceipts {
  /**
   * The maximum number of callers waiting for one transaction, which limits the memory that a
   * client's retries can take.
   */
  private static final int MAX_PER_TRANSACTION = 64;

  private record Decided(BlockHeight height, CompletableFuture<BlockHeight> waiter) {}

  // Guarded by this.
  private final Map<Hash, List<CompletableFuture<BlockHeight>>> undecided = new HashMap<>();
  private final Queue<Decided> unapplied =
      new PriorityQueue<>(Comparator.comparing(Decided::height));
  private boolean closed;

  /** Submits a transaction to a pool. */
  public CompletionStage<Receipt> submit(TransactionPool pool, Transaction transaction) {
    Hash hash = transaction.hash();
    CompletableFuture<BlockHeight> waiter = new CompletableFuture<>();
    // Registers before submitting, or the decision could be missed.
    boolean hasRoom = add(hash, waiter);
    CompletableFuture<Receipt> receipt =
        CompletionStages.called(() ->
                follow(
                    hasRoom ? pool.submit(transaction) : POOL_FULL, pool.isDecided(hash), waiter))
            .toCompletableFuture();
    // Also removes the waiter if the receipt is cancelled.
    receipt.whenComplete((_, _) -> remove(hash, waiter));
    return receipt;
  }

  private static CompletableFuture<Receipt> follow(
      SubmitResult result, boolean decided, CompletableFuture<BlockHeight> waiter) {
    return result == ACCEPTED || result == DUPLICATE && !decided
        ? waiter.thenApply(height -> new Receipt(result, Optional.of(height)))
        : CompletableFuture.completedFuture(
            new Receipt(decided ? DUPLICATE : result, Optional.empty()));
  }

  private synchronized boolean add(Hash hash, CompletableFuture<BlockHeight> waiter) {
    if (closed) {
      throw ended();
    }
    var all = undecided.computeIfAbsent(hash, _ -> new ArrayList<>(1));
    return all.size() < MAX_PER_TRANSACTION && all.add(waiter);
  }

  private synchronized void remove(Hash hash, CompletableFuture<BlockHeight> waiter) {
    undecided.computeIfPresent(hash, (_, all) -> all.remove(waiter) && all.isEmpty() ? null : all);
  }

  private synchronized List<CompletableFuture<BlockHeight>> take(Hash transaction) {
    return Objects.requireNonNullElse(undecided.remove(transaction), List.of());
  }

  /**
   * Records the height at which a payload's transactions were decided. Their receipts complete once
   * that height is applied.
   */
  public synchronized void onDecided(BlockHeight height, Payload payload) {
    if (!undecided.isEmpty()) {
      for (Transaction transaction : payload.transactions()) {
        take(transaction.hash()).forEach(waiter -> unapplied.add(new Decided(height, waiter)));
      }
    }
  }

  /** Completes the receipts of transactions decided up to this height, which is now applied. */
  public void onApplied(BlockHeight height) {
    for (Decided next = poll(height); next != null; next = poll(height)) {
      next.waiter().complete(next.height());
    }
  }

  private synchronized @Nullable Decided poll(BlockHeight upTo) {
    return unapplied.isEmpty() || unapplied.element().height().isAfter(upTo)
        ? null
        : unapplied.remove();
  }

  /** Fails the receipts of a transaction that has left the pool as invalid or as blamed. */
  public void onObjection(Transaction transaction, String reason) {
    take(transaction.hash())
        .forEach(waiter -> waiter.completeExceptionally(new TransactionRefusedException(reason)));
  }

  /** Fails the receipts of a transaction that this node can no longer get decided. */
  public void fail(Hash transaction, RuntimeException cause) {
    take(transaction).forEach(waiter -> waiter.completeExceptionally(cause));
  }

  /** Fails all outstanding receipts. */
  public void close() {
    List<CompletableFuture<BlockHeight>> all = new ArrayList<>();
    synchronized (this) {
      closed = true;
      undecided.values().forEach(all::addAll);
      unapplied.forEach(each -> all.add(each.waiter()));
    }
    RuntimeException ended = ended();
    all.forEach(waiter -> waiter.completeExceptionally(ended));
  }

  private static IllegalStateException ended() {
    return new IllegalStateException("The node has stopped; the transaction may still be decided");
  }
}
