package io.hotshot4j.runtime.internal.payload;

import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.core.message.VidShare;
import io.hotshot4j.transport.PeerId;
import java.util.Optional;

/** Receives the answers to requests for the payloads of decided blocks. Any thread. */
public interface RetrievalSink {
  /** The sink of a node that retrieves no payloads. */
  RetrievalSink NOTHING = new RetrievalSink() {};

  /** Whether the payload of this block is being retrieved. */
  default boolean takes(Hash leaf) {
    return false;
  }

  /**
   * Returns the share assignment for the block with this VID commitment, or empty if that block's
   * payload is not being retrieved.
   */
  default Optional<PayloadAssignment> takesShares(Hash vid) {
    return Optional.empty();
  }

  /**
   * Returns whether to accept a share as evidence that no payload matches its block, and if so
   * counts it against the sender's quota. Only a peer that was asked for the payload may send
   * evidence.
   */
  default boolean admitsEvidence(PeerId from, Hash vid) {
    return false;
  }

  /** A peer has answered, with the verified payload or without one. */
  default void onBlock(PeerId from, Hash leaf, Optional<Payload> payload) {}

  /** A share has arrived and has been verified. */
  default void onShare(VidShare message, VerifiedPayloadShare share) {}
}
