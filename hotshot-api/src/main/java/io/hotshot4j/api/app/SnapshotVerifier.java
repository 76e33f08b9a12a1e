package io.hotshot4j.api.app;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;

/**
 * Checks the chunks of one snapshot against a state commitment, in order and in bounded memory.
 * Used by one thread at a time.
 */
public interface SnapshotVerifier {
  /**
   * Checks the next chunk, which comes from an untrusted peer.
   *
   * @return whether the snapshot is complete
   * @throws DecodeException if this is not the next chunk. The verifier is then unchanged, so that
   *     the chunk can be fetched from another peer
   */
  boolean accept(Bytes chunk) throws DecodeException;
}
