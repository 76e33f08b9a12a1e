package io.hotshot4j.transport.tcp.internal.wire;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.transport.netty.internal.SendQueue;
import io.netty.buffer.ByteBuf;
import java.nio.ByteBuffer;

/** A frame on its way to one peer. Its body is the prefix followed by the payload. */
public record OutgoingFrame(int type, Bytes prefix, ByteBuffer payload) implements SendQueue.Frame {
  /** Returns a DATA frame that carries a message of the consensus engine. */
  public static OutgoingFrame data(ByteBuffer frame) {
    return new OutgoingFrame(MeshWireFormat.DATA, Bytes.EMPTY, frame.duplicate());
  }

  public MeshTrafficLane lane() {
    return MeshTrafficLane.of(payload.remaining());
  }

  @Override
  public int headerBytes() {
    return MeshWireFormat.HEADER_BYTES + prefix.length();
  }

  @Override
  public void writeHeader(ByteBuf out) {
    out.writeInt(1 + prefix.length() + payload.remaining()).writeByte(type);
    if (!prefix.isEmpty()) {
      out.writeBytes(prefix.asReadOnlyBuffer());
    }
  }
}
