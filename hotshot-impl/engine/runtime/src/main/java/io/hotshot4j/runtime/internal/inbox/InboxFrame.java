package io.hotshot4j.runtime.internal.inbox;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.runtime.internal.wire.WireCodec;
import io.hotshot4j.transport.PeerId;

/**
 * An admitted frame. It counts against its peer until it is released.
 *
 * @param from the sender
 * @param bytes the frame
 * @param queue the queue that it counts against
 */
public record InboxFrame(PeerId from, Bytes bytes, PeerQueue queue) {
  /** Returns whether the frame claims to hold a range of decided blocks. */
  public boolean isRange() {
    return WireCodec.isRangeResponse(bytes);
  }
}
