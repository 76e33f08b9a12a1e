package io.hotshot4j.state.internal.store;

import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.CommitProof;

/** A decided block without its payload. */
public record DecidedHeader(Block block, CommitProof proof) {
  public static DecidedHeader of(DecidedBlock decided) {
    return new DecidedHeader(decided.block(), decided.proof());
  }
}
