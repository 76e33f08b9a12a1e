package io.hotshot4j.api;

import io.hotshot4j.api.types.BlockHeight;

/**
 * A node has dropped a transaction because it cannot tell whether it is decided. The node has
 * skipped blocks that may contain it, with a snapshot, or cannot get their payloads. Look for the
 * transaction's effect before you submit it again, or it may be decided twice.
 */
public final class TransactionInDoubtException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  /** Creates the exception for a node that has not seen all transactions up to this height. */
  public TransactionInDoubtException(BlockHeight height) {
    super(
        ("the transaction is in doubt: this node has not seen all blocks up to height %s, and they"
                + " may contain it. Submit it again only if it has had no effect")
            .formatted(height.value()));
  }
}
