package io.hotshot4j.api;

/**
 * The pool's response to a submitted transaction. No constants will be added, so a {@code switch}
 * over these stays exhaustive. If the application rejects a transaction, the submission fails with
 * a {@link TransactionRefusedException} instead.
 */
public enum SubmitResult {
  /** Added to the pool, and proposed until it is decided or becomes permanently invalid. */
  ACCEPTED,
  /**
   * Already in the pool, or decided as far as this node remembers. This is no guarantee against
   * replays; see {@link HotShotNode#submit}.
   */
  DUPLICATE,
  /**
   * Rejected, even if it is a duplicate: the pool has reached its transaction or byte limit, either
   * in total or for this sender. Try again later.
   */
  POOL_FULL,
  /** Rejected: it exceeds the transaction size limit or cannot fit in a block of this network. */
  TOO_LARGE
}
