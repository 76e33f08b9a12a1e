package io.hotshot4j.support.internal.l1;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** A transaction has not been mined, for a reason other than a provider's failure. */
public final class SendException extends IOException {
  private static final long serialVersionUID = 1L;

  /** The reason. */
  public enum Kind {
    /** The payer cannot afford the transaction. */
    NO_FUNDS,
    /** The base fee has reached the maximum gas price. */
    PRICE_ABOVE_LIMIT,
    /** The transaction would exceed the daily gas limit. */
    OVER_BUDGET,
    /** The payer's mnemonic has an unknown word or a wrong checksum. */
    INVALID_PAYER,
    /** The contract refuses the call in a simulation. The cause is the provider's answer. */
    REVERTED,
    /** The provider's pool refuses the transaction. */
    REJECTED,
    /** This transaction, or an earlier one of the account, still waits to be mined. */
    PENDING
  }

  private final Kind kind;

  SendException(Kind kind, String message) {
    this(kind, message, null);
  }

  SendException(Kind kind, String message, @Nullable Throwable cause) {
    super(message, cause);
    this.kind = kind;
  }

  /** Returns the reason. */
  public Kind kind() {
    return kind;
  }
}
