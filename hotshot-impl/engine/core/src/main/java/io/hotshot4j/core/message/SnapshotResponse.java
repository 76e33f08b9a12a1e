package io.hotshot4j.core.message;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CommitProof;
import io.hotshot4j.api.types.Hash;
import java.util.Optional;

/**
 * The reply to a {@link SnapshotRequest}: a description of the sender's latest snapshot, and the
 * requested chunk if it belongs to that snapshot. Every chunk but the last has {@link
 * #MAX_CHUNK_BYTES}, or as many as fit in a frame if that is fewer.
 *
 * @param offer the latest snapshot, if any
 * @param chunk the chunk's index
 * @param bytes the chunk; empty if none was requested
 */
public record SnapshotResponse(Optional<Offer> offer, int chunk, Bytes bytes)
    implements ResponseMessage {
  /** The maximum number of content bytes in a response. */
  public static final int MAX_CHUNK_BYTES = 256 * 1024;

  /** The reply of a node that has no snapshot. */
  public static final SnapshotResponse NONE =
      new SnapshotResponse(Optional.empty(), 0, Bytes.EMPTY);

  /**
   * Describes a snapshot.
   *
   * @param block the block after which it was taken
   * @param proof that block's commit proof
   * @param length the content's size in bytes
   * @param hash the content's SHA-256
   */
  public record Offer(Block block, CommitProof proof, int length, Hash hash) {}
}
