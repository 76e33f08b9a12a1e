package io.hotshot4j.transport.tcp.internal.pieces;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.transport.PeerId;
import io.hotshot4j.transport.tcp.internal.wire.OutgoingFrame;

/**
 * The operations of the mesh transport that are needed to exchange the erasure-coded pieces of
 * large broadcasts.
 */
public interface PieceExchangeMeshAccess {
  /** Returns whether a peer is a member and connected. */
  boolean isConnected(PeerId peer);

  /** Sends one of this node's own frames. Any thread. */
  void send(PeerId to, OutgoingFrame frame);

  /** Sends a frame for another member, and says whether it was queued. Own frames go first. */
  boolean relay(PeerId to, OutgoingFrame frame);

  /** Hands a restored frame to the engine. */
  void deliver(PeerId origin, Bytes frame);
}
