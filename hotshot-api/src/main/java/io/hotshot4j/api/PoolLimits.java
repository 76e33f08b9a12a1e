package io.hotshot4j.api;

/**
 * The limits of the pool of pending transactions (the mempool).
 *
 * <p>A full pool makes room by evicting transactions of this node's clients that are {@linkplain
 * StepListener#onSkipped skipped}. If nothing waits in it but transactions of failed drafts, it
 * exceeds its limits by up to a quarter, one transaction at a time, because only a success shows
 * that they are at fault. An observer does neither.
 *
 * @param transactions the maximum number of transactions, at least 1
 * @param bytes their maximum total size, at least 1
 * @param transactionBytes the maximum size of one transaction, 1 byte to 1 MiB
 */
public record PoolLimits(int transactions, long bytes, int transactionBytes) {
  /** The size of the largest transaction that any node accepts: 1 MiB. */
  public static final int MAX_TRANSACTION_BYTES = 1 << 20;

  private static final PoolLimits DEFAULTS =
      new PoolLimits(100_000, 64L << 20, MAX_TRANSACTION_BYTES);

  /** Throws an {@link IllegalArgumentException} if a value is out of range. */
  public PoolLimits {
    if (transactions < 1
        || bytes < 1
        || transactionBytes < 1
        || transactionBytes > MAX_TRANSACTION_BYTES) {
      throw new IllegalArgumentException(
          "pool limits must be at least 1, and the transaction size limit at most 1 MiB");
    }
  }

  /** Returns the defaults: 100,000 transactions, 64 MiB in total, 1 MiB per transaction. */
  public static PoolLimits defaults() {
    return DEFAULTS;
  }
}
