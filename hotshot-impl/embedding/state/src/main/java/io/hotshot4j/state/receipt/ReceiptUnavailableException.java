package io.hotshot4j.state.receipt;

import io.hotshot4j.api.HotShotException;
import io.hotshot4j.api.types.BlockHeight;

/**
 * Signals that a node cannot deliver a block's receipt any more. Another node may still have it.
 */
public final class ReceiptUnavailableException extends HotShotException {
  private static final long serialVersionUID = 1L;

  private final long oldestAvailable;

  /** Creates an exception. */
  public ReceiptUnavailableException(String message, BlockHeight oldestAvailable) {
    super(message);
    this.oldestAvailable = oldestAvailable.value();
  }

  /**
   * Returns the first height above the missing receipts, from which a subscriber can continue. It
   * rises as the node prunes its receipts.
   */
  public BlockHeight oldestAvailable() {
    return new BlockHeight(oldestAvailable);
  }
}
