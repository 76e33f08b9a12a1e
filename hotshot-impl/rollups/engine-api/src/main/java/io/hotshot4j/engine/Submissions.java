package io.hotshot4j.engine;

import io.hotshot4j.api.HotShotNode;
import io.hotshot4j.api.Role;
import io.hotshot4j.api.SubmitResult;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Transaction;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;

/**
 * Submits the transactions from the execution client's pool to the node, and limits the large ones.
 * The node forwards its pool in order, 64 KiB or one transaction in each view, so large
 * transactions would delay a transfer for many blocks whatever it pays. A member therefore keeps
 * only two views' worth of large ones pending, and leaves the others for its own blocks.
 * Thread-safe.
 */
final class Submissions {
  private static final int SMALL_BYTES = 4 << 10;
  private static final int VIEW_BYTES = 64 << 10;

  private final HotShotNode node;
  private final Semaphore largeBytes = new Semaphore(2 * VIEW_BYTES);

  Submissions(HotShotNode node) {
    this.node = node;
  }

  boolean leads() {
    return node.status().role() == Role.MEMBER;
  }

  CompletionStage<SubmitResult> submit(Bytes raw) {
    Transaction entry = ExecutionBlock.entry(ExecutionBlock.TRANSACTIONS_NAMESPACE, raw);
    if (raw.length() <= SMALL_BYTES || !leads()) {
      return node.submit(entry);
    }
    int cost = Math.min(raw.length(), VIEW_BYTES);
    if (!largeBytes.tryAcquire(cost)) {
      return CompletableFuture.completedFuture(SubmitResult.TOO_LARGE);
    }
    CompletionStage<SubmitResult> result = node.submit(entry);
    var _ =
        result
            .thenCompose(answer ->
                answer == SubmitResult.ACCEPTED
                    ? node.submitForReceipt(entry)
                    : CompletableFuture.completedFuture(null))
            .whenComplete((_, _) -> largeBytes.release(cost));
    return result;
  }
}
