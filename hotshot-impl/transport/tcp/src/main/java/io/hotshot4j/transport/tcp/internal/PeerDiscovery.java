package io.hotshot4j.transport.tcp.internal;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.transport.PeerId;
import io.hotshot4j.transport.SendResult;
import java.nio.ByteBuffer;
import java.util.function.Predicate;

/**
 * The peer discovery of a transport that learns its peers' addresses through another transport.
 * Thread-safe.
 */
public interface PeerDiscovery {
  /** A no-op discovery, for a transport that finds its peers by itself. */
  PeerDiscovery NONE = new PeerDiscovery() {};

  /** Returns what others need in order to reach this node, or nothing if they should not try. */
  default Bytes announcement() {
    return Bytes.EMPTY;
  }

  /**
   * Handles the addresses that a peer has announced over the other transport. Anybody may have
   * forged them.
   */
  default void learn(PeerId from, Bytes announcement) {}

  /**
   * Returns a number that changes when the peers should be asked for their addresses again, because
   * announcements that were ignored so far may now be of use.
   */
  default long generation() {
    return 0;
  }

  /** Tells which peers the other transport reaches, so that no member need relay for them. */
  default void useFallback(Predicate<PeerId> reaches) {}

  /**
   * Sends a frame about epoch ends to a visitor: a peer that is not admitted, and is connected only
   * to exchange epoch ends.
   */
  default SendResult sendToVisitor(PeerId to, ByteBuffer frame) {
    return SendResult.UNREACHABLE;
  }
}
