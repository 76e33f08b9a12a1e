package io.hotshot4j.api;

import io.hotshot4j.api.types.BlockHeight;
import java.util.Optional;

/**
 * What became of a transaction in the end: see {@link HotShotNode#submitForReceipt}.
 *
 * @param result what the pool said to the submission
 * @param height of the block that holds the transaction. Empty if the pool did not take it, or if
 *     it was decided before it was submitted: the pool remembers that, and not where
 */
public record Receipt(SubmitResult result, Optional<BlockHeight> height) {
  /** Whether the transaction is final. If not, {@link #result} says why it was not taken. */
  public boolean isDecided() {
    return result == SubmitResult.ACCEPTED || result == SubmitResult.DUPLICATE;
  }
}
