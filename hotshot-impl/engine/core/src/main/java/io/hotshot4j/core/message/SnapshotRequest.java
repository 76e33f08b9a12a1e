package io.hotshot4j.core.message;

import io.hotshot4j.api.types.Hash;

/**
 * Requests a snapshot of the application's state, for a node that lacks the chain.
 *
 * @param snapshot the SHA-256 of the requested content, or {@link Hash#ZERO} to request a
 *     description of the peer's latest snapshot
 * @param chunk the index of the requested chunk, from 0
 */
public record SnapshotRequest(Hash snapshot, int chunk) implements RequestMessage {
  /** Asks which snapshot a peer offers. */
  public static final SnapshotRequest OFFER = new SnapshotRequest(Hash.ZERO, 0);

  /**
   * Returns whether this requests a description of the peer's latest snapshot rather than a chunk
   * of it.
   */
  public boolean isForOffer() {
    return snapshot.equals(Hash.ZERO);
  }
}
