package io.hotshot4j.node.chain;

import io.hotshot4j.api.storage.StoredBlock;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CommitProof;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.runtime.internal.shared.StoredRecords;
import java.util.List;
import java.util.Optional;

/**
 * A decided block read from storage or from a file.
 *
 * @param kept the block, its payload and the records needed to store it again
 * @param proof the proof that it is final
 * @param encodedProof the proof as it was stored
 * @param bytes the size of both records
 */
record ChainBlock(StoredRecords.Kept kept, CommitProof proof, Bytes encodedProof, long bytes) {
  static ChainBlock of(StoredBlock stored) throws DecodeException {
    return new ChainBlock(
        StoredRecords.block(stored.block()),
        StoredRecords.proof(stored.proof()),
        stored.proof(),
        (long) stored.block().length() + stored.proof().length());
  }

  /** Returns a copy that holds less memory, for use after the payload is verified. */
  ChainBlock withoutPayload() {
    return new ChainBlock(
        new StoredRecords.Kept(kept.block(), Optional.empty(), List.of(), List.of()),
        proof,
        Bytes.EMPTY,
        bytes);
  }

  Block block() {
    return kept.block();
  }
}
