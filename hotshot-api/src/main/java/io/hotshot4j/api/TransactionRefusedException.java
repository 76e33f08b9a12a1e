package io.hotshot4j.api;

/**
 * Signals that a submitted transaction can never be valid and is not in the pool. The message is
 * the reason returned by {@link io.hotshot4j.api.app.Application#objectionTo}.
 *
 * <p>A receipt also fails with this exception if a {@linkplain PoolLimits full pool} evicts its
 * transaction. Other nodes may still decide that one.
 */
public class TransactionRefusedException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  /** Creates an exception with the application's rejection reason. */
  public TransactionRefusedException(String reason) {
    super(reason);
  }
}
