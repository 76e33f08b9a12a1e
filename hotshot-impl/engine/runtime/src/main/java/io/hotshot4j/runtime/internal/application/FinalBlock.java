package io.hotshot4j.runtime.internal.application;

import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.app.StateRef;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.CommitProof;
import io.hotshot4j.api.types.Payload;
import java.util.Optional;

/**
 * A decided block.
 *
 * @param block leaf and header
 * @param proof the commit proof
 * @param payload absent where payloads are dispersed and this node does not hold it
 */
public record FinalBlock(Block block, CommitProof proof, Optional<Payload> payload) {
  /** The approximate size of a header and a proof in a small committee. */
  private static final int BESIDE_PAYLOAD = 2_048;

  BlockHeight height() {
    return block.height();
  }

  /** Returns whether the payload is present. */
  public boolean isWhole() {
    return payload.isPresent();
  }

  /** Returns the block in the form that the application receives. */
  DecidedBlock withState(Optional<StateRef> state) {
    return new DecidedBlock(block, payload.orElseThrow(), proof, state);
  }

  /** Returns the approximate size in bytes. */
  public int length() {
    return BESIDE_PAYLOAD + payload.map(each -> each.encoded().length()).orElse(0);
  }
}
