package io.hotshot4j.examples.sequencer.http;

import io.hotshot4j.api.types.Hash;
import io.hotshot4j.program.internal.http.ApiError;
import io.hotshot4j.query.ChainReader;
import io.hotshot4j.query.QueryException;
import io.hotshot4j.query.TransactionPlace;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Finishes requests that wait for a transaction that the mempool reported as a duplicate. If it was
 * decided in a block that is now pruned, no later block will contain it, so the request would
 * otherwise time out.
 *
 * @param timer schedules the checks, and must not block
 * @param lookups runs the checks, which read the database
 */
record Duplicates(
    ChainReader chain, NodeGateway node, ScheduledExecutorService timer, Executor lookups) {
  /**
   * The pause between checks of whether a duplicate transaction is decided. It covers the delay
   * between the mempool seeing a block decided and the node's status showing its height.
   */
  private static final long PAUSE_MILLIS = 250;

  private static final long UNKNOWN = Long.MAX_VALUE;

  /**
   * Schedules checks that complete {@code result} if the duplicate transaction is already decided.
   * Does nothing if no block has been pruned, or the transaction is still pending.
   */
  void resolve(Hash hash, CompletableFuture<Waiters.Decided> result) {
    if (chain.oldest() > 1) {
      later(hash, result, UNKNOWN);
    }
  }

  private void later(Hash hash, CompletableFuture<Waiters.Decided> result, long decided) {
    try {
      var _ =
          timer.schedule(
              () -> lookups.execute(() -> check(hash, result, decided)),
              PAUSE_MILLIS,
              TimeUnit.MILLISECONDS);
    } catch (RejectedExecutionException _) {
      // The server is stopping, and has refused the request.
    }
  }

  /**
   * Completes the result if the transaction's block is found or is certainly pruned, and otherwise
   * schedules another check. That block is at or below the height {@code decided}.
   */
  private void check(Hash hash, CompletableFuture<Waiters.Decided> result, long decided) {
    if (result.isDone() || node.isPending(hash) || node.isInDoubt(hash)) {
      return;
    }
    long next = decided;
    try {
      boolean canTell =
          chain.height() >= decided
              && chain.incompleteness().isEmpty()
              && chain.firstMissing(0, decided + 1).isEmpty();
      Optional<TransactionPlace> place = chain.transaction(hash);
      if (place.isPresent()) {
        result.complete(
            new Waiters.Decided(hash.toString(), place.get().height(), place.get().index()));
        return;
      }
      if (canTell) {
        result.completeExceptionally(
            ApiError.of(
                410,
                "already_decided",
                "transaction %s was decided below block %s, and this node has pruned its block; do not repeat the request"
                    .formatted(hash, chain.oldest())));
        return;
      }
      next = Math.min(decided, node.status().map(it -> it.decidedHeight().value()).orElse(UNKNOWN));
    } catch (QueryException _) {
      // The database logs its own failures, and may be back before the timeout.
    }
    later(hash, result, next);
  }
}
