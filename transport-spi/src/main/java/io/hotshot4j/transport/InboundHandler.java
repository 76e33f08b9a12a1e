package io.hotshot4j.transport;

import java.nio.ByteBuffer;

/** The callbacks through which a transport delivers to the engine. */
public interface InboundHandler {
  /**
   * Handles a received frame. Transport threads call this serially for each peer; calls for
   * different peers may overlap. It never blocks or throws.
   *
   * @param from the sender, as authenticated by the transport on a mesh or as reported by the CDN
   *     server. It is used for admission, accounting and replies, never as proof of authorship.
   * @param frame a heap buffer that the handler may keep and that nobody may modify
   */
  Admission onFrame(PeerId from, ByteBuffer frame);

  /**
   * Reports whether a peer appears reachable; the engine uses this only for performance. Called
   * once for each peer that is present when the transport starts, then on every change. It is never
   * called for the local peer. A peer that closes its transport becomes absent. Transport threads
   * call this serially for each peer, possibly concurrently with any other callback. It never
   * blocks or throws.
   *
   * @param peer the peer
   * @param present whether frames sent to the peer are likely to arrive
   */
  void onPeer(PeerId peer, boolean present);
}
