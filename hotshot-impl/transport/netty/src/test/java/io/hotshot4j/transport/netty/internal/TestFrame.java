package io.hotshot4j.transport.netty.internal;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.nio.ByteBuffer;

/** A frame of the form {@code [u32 length][u8 type][payload]}. */
record TestFrame(int type, ByteBuffer payload) implements SendQueue.Frame {
  static final int HEADER_BYTES = FrameDecoder.LENGTH_BYTES + 1;

  /** The longest payload that a sender writes without the event loop. */
  static final int SMALL = 16 << 10;

  TestFrame {
    payload = payload.duplicate();
  }

  @Override
  public int headerBytes() {
    return HEADER_BYTES;
  }

  @Override
  public void writeHeader(ByteBuf out) {
    out.writeInt(1 + payload.remaining()).writeByte(type);
  }

  /** Returns the whole frame as it should arrive. */
  ByteBuf encoded() {
    ByteBuf out = Unpooled.buffer();
    writeHeader(out);
    return out.writeBytes(payload.duplicate());
  }
}
