package io.hotshot4j.api;

/**
 * What became of a submitted transaction. There will be no further constants, so a {@code switch}
 * over these is complete. What the application objects to fails with a {@link
 * TransactionRefusedException} instead.
 */
public enum SubmitResult {
  /** In the pool: kept and proposed until it is decided, or can never be valid any more. */
  ACCEPTED,
  /** Already in the pool, or decided lately. */
  DUPLICATE,
  /**
   * Refused, whether it is known or not: the pool holds as many transactions or bytes as it may, in
   * total or of this sender. Try again later.
   */
  POOL_FULL,
  /** Refused: longer than a transaction may be, or too long for any block of this network. */
  TOO_LARGE
}
