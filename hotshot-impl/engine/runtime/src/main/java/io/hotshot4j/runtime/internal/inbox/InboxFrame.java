package io.hotshot4j.runtime.internal.inbox;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.runtime.internal.wire.WireCodec;
import io.hotshot4j.transport.PeerId;

/**
 * A received frame that the inbox has accepted. It counts against its sender's queue limits until
 * it has been processed and released.
 *
 * @param from the sender
 * @param bytes the frame
 * @param queue the queue that it counts against
 */
public record InboxFrame(PeerId from, Bytes bytes, InboundPeerFrameQueue queue) {
  /** Returns whether the frame claims to hold a range of decided blocks. */
  public boolean isRange() {
    return WireCodec.isRangeResponse(bytes);
  }
}
