package io.hotshot4j.runtime.internal.verify;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.core.message.Message;
import io.hotshot4j.runtime.internal.pool.ReceivedForward;
import io.hotshot4j.transport.PeerId;

/**
 * Receives the peers' requests and forwarded transactions, which bypass the replica. Any thread.
 */
public interface PeerRequestSink {
  /** Sees every decoded message, before it is verified. */
  default void onMessage(PeerId from, Message message) {}

  /** A peer asks for a block, a range or a snapshot. */
  void onRequest(PeerId from, Message request);

  /**
   * Returns whether the peer's rate limit allows these forwarded transactions. Called before they
   * are decoded.
   */
  default boolean admitsForward(PeerId from, Bytes transactions) throws DecodeException {
    return true;
  }

  /** A peer forwards transactions for this node's next proposal. */
  void onForward(PeerId from, ReceivedForward forward);
}
