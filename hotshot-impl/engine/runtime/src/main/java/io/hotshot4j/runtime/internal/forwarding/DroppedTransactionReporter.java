package io.hotshot4j.runtime.internal.forwarding;

import io.hotshot4j.api.TransactionInDoubtException;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.runtime.internal.context.NodeEventReporter;
import io.hotshot4j.runtime.internal.pool.PendingReceipts;
import java.util.List;

/**
 * Reports accepted transactions that this node will not get decided. It fails their receipts, and
 * logs their hashes for the clients that have none. Any thread.
 */
public record DroppedTransactionReporter(NodeEventReporter reporter, PendingReceipts receipts) {
  private static final int HASHES_PER_LINE = 1_000;

  /** Reports transactions that the blocks up to a height, which this node lacks, may contain. */
  public void onInDoubt(List<Hash> transactions, long height) {
    reporter.trouble(
        ("dropping %d accepted transactions as in doubt: this node has not seen all blocks up to"
                + " height %d, and they may contain them. Clients must resubmit those that have had"
                + " no effect")
            .formatted(transactions.size(), height));
    var cause = new TransactionInDoubtException(new BlockHeight(height));
    fail(transactions, cause, "transactions in doubt");
  }

  /** Fails the receipts of transactions, and logs their hashes after a label. */
  void fail(List<Hash> transactions, RuntimeException cause, String label) {
    transactions.forEach(hash -> receipts.fail(hash, cause));
    for (int from = 0; from < transactions.size(); from += HASHES_PER_LINE) {
      int until = Math.min(transactions.size(), from + HASHES_PER_LINE);
      reporter.info(label + ": " + transactions.subList(from, until));
    }
  }
}
