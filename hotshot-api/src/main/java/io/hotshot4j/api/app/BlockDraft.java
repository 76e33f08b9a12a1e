package io.hotshot4j.api.app;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Payload;

/**
 * The content of a new block. The engine adds the view, height, parent and timestamp.
 *
 * @param payload the transactions
 * @param stateCommitment the commitment to the state after the block
 * @param header the application's part of the header
 */
public record BlockDraft(Payload payload, Hash stateCommitment, Bytes header) {
  /** Returns a draft that leaves the state unchanged, for applications without state. */
  public static BlockDraft of(Payload payload, StateRef parentState) {
    return new BlockDraft(payload, parentState.commitment(), Bytes.EMPTY);
  }
}
