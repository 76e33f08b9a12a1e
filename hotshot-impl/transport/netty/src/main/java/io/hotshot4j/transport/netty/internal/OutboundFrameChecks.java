package io.hotshot4j.transport.netty.internal;

import java.nio.ByteBuffer;

/** The checks of the transport contract on a frame that is to be sent. */
public final class OutboundFrameChecks {
  private OutboundFrameChecks() {}

  public static void check(ByteBuffer frame, int longest) {
    if (!frame.hasArray()) {
      throw new IllegalArgumentException("a frame must be a heap buffer that is not read-only");
    }
    if (frame.remaining() > longest) {
      throw new IllegalArgumentException(
          "a frame may have at most " + longest + " bytes, not " + frame.remaining());
    }
  }
}
