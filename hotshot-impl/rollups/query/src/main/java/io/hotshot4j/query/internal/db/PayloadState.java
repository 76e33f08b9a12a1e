package io.hotshot4j.query.internal.db;

import io.hotshot4j.api.types.BlockHeader;
import io.hotshot4j.api.types.Payload;

/** The state of a block's payload on this node; stored by ordinal. */
enum PayloadState {
  /** The payload has not arrived yet. */
  MISSING,

  /** The node has the payload that the header commits to. */
  HELD,

  /**
   * The header commits to no valid payload with ordered namespaces, so the block counts as empty.
   */
  VOID;

  static PayloadState of(BlockHeader header, Payload payload) {
    boolean none =
        payload.transactions().isEmpty()
            && (header.payloadLength() > 0
                || !header.payloadCommitment().equals(Payload.EMPTY.merkleRoot()));
    return none ? VOID : HELD;
  }
}
