package io.hotshot4j.api.app;

import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Hash;

/**
 * The state in the database of a {@link DurableApplication}.
 *
 * @param height the height of the last block that it includes, or 0 for the state of the genesis
 * @param commitment the commitment to it, as in that block's header; not {@link Hash#ZERO}
 */
public record DurableState(BlockHeight height, Hash commitment) {
  /** Throws an {@link IllegalArgumentException} if the commitment is zero. */
  public DurableState {
    if (commitment.equals(Hash.ZERO)) {
      throw new IllegalArgumentException(
          "The state commitment is zero, which cannot be verified. Commit to the whole state");
    }
  }
}
