package io.hotshot4j.settlement.types;

import io.hotshot4j.api.types.Bytes;
import java.util.List;

/**
 * The verified signatures of a committee on the state at the last block of its epoch.
 *
 * @param state the state that was signed
 * @param signatures each {@code r | s | v}, in ascending order of the signer's address
 * @param complete whether they are a quorum, which contracts accept
 */
public record EndSignatures(FinalizedState state, List<Bytes> signatures, boolean complete) {
  /** Creates an instance with an unmodifiable copy of {@code signatures}. */
  public EndSignatures {
    signatures = List.copyOf(signatures);
  }
}
