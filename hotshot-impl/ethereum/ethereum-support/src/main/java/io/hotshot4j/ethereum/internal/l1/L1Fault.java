package io.hotshot4j.ethereum.internal.l1;

import io.hotshot4j.support.internal.text.FailureText;
import java.io.IOException;

/**
 * A failure to read from L1 or to send to it, or a finding that a contract must not be used. The
 * message is safe to log.
 */
public class L1Fault extends IOException {
  private static final long serialVersionUID = 1L;

  /** The category of an L1 failure. */
  public enum Kind {
    /** No provider gave a usable answer. */
    PROVIDER,
    /** The address is not that of a contract that this network can use. */
    CONTRACT,
    /** L1, as the provider shows it, contradicts what this node has decided. */
    OTHER_HISTORY,
    /** L1 shows that the HotShot chain is further ahead than this node has seen so far. */
    NODE_BEHIND,
    /** The payer cannot afford the transaction. */
    NO_FUNDS,
    /** L1's base fee has reached the configured maximum gas price. */
    PRICE_ABOVE_LIMIT,
    /** The transaction would exceed the daily gas limit. */
    OVER_BUDGET,
    /** The payer's mnemonic has an unknown word or a wrong checksum. */
    INVALID_PAYER,
    /** The contract call reverts in gas estimation. */
    WOULD_REVERT,
    /** The provider's transaction pool rejects the transaction. */
    REJECTED,
    /** This transaction, or an earlier one of the account, still waits to be mined. */
    PENDING,
    /** A {@link BatchWriter}'s transaction was mined, and has reverted. */
    REVERTED,
    /** Posting a batch or a light client update failed for a reason that no other kind covers. */
    POST,
    /** Proving message delivery to an inbox contract failed for a reason no other kind covers. */
    CONFIRM,
    /** The node's own code has thrown an unexpected exception. */
    DEFECT
  }

  private final Kind kind;

  /** Creates a fault. The message should tell the operator what to do. */
  public L1Fault(Kind kind, String message) {
    super(message);
    this.kind = kind;
  }

  /**
   * Converts an exception to a fault. A fault is returned as it is, any other I/O error gets the
   * kind {@code PROVIDER}, and the rest {@code DEFECT}.
   */
  public static L1Fault of(Exception failure) {
    return failure instanceof L1Fault typed
        ? typed
        : new L1Fault(
            failure instanceof IOException ? Kind.PROVIDER : Kind.DEFECT,
            FailureText.text(failure));
  }

  /** Returns the category of this failure. */
  public Kind kind() {
    return kind;
  }

  @Override
  public String getMessage() {
    return String.valueOf(super.getMessage());
  }
}
