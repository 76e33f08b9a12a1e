package io.hotshot4j.api.app;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Payload;

/**
 * The content of a new block. The engine adds the view, height, parent and {@linkplain BlockStamp
 * timestamp}.
 *
 * @param payload the transactions
 * @param stateCommitment the commitment to the state after the block
 * @param header the application's part of the header, of at most {@link
 *     io.hotshot4j.api.types.BlockHeader#MAX_APPLICATION_BYTES} bytes
 */
public record BlockDraft(Payload payload, Hash stateCommitment, Bytes header) {
  /**
   * Returns a draft with the parent's state commitment, which the leader corrects if necessary: it
   * calls {@link Application#validate} on the block and proposes it with the commitment of the
   * resulting state. The leader skips this call for an application whose blocks have not changed
   * the state so far. Computing the commitment in {@code build} avoids the call.
   *
   * <p>The call is skipped while the commitment is zero, or while that kind of block, with or
   * without transactions, has never changed the state. The first block that does change it can then
   * have a wrong commitment, which costs one view.
   */
  public static BlockDraft of(Payload payload, StateRef parentState) {
    return new BlockDraft(payload, parentState.commitment(), Bytes.EMPTY);
  }
}
