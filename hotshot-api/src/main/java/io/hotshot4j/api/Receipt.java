package io.hotshot4j.api;

import io.hotshot4j.api.types.BlockHeight;
import java.util.Optional;

/**
 * The final outcome of {@link HotShotNode#submitForReceipt}.
 *
 * @param result the pool's response to the submission
 * @param height the height of the block that contains the transaction. Empty if the pool did not
 *     accept it, or if it was already decided: the pool remembers decided hashes but not heights
 */
public record Receipt(SubmitResult result, Optional<BlockHeight> height) {
  /** Returns whether the transaction is final. If not, {@link #result} gives the reason. */
  public boolean isDecided() {
    return result == SubmitResult.ACCEPTED || result == SubmitResult.DUPLICATE;
  }
}
