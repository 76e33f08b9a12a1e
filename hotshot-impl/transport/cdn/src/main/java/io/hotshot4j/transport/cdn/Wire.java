package io.hotshot4j.transport.cdn;

import io.hotshot4j.api.types.BlockHeader;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Genesis;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.concurrent.TimeUnit;

/** Numbers of the wire format. A frame is {@code [u32 length][u8 type][body]}. */
final class Wire {
  /** Highest version of everything in this package; the two ends speak the lower of theirs. */
  static final int VERSION = 1;

  /** Most bytes that a member may bring for the application's genesis. */
  static final int MAX_MEMBER_DATA = 1024;

  /** Lowest version that is still spoken. */
  static final int LEAST_VERSION = 1;

  /** Longest payload unless a network needs more: a block and its envelope. */
  static final int MAX_PAYLOAD = (4 << 20) + (64 << 10);

  /** Bound of the length field before authentication. */
  static final int LIMIT_BEFORE = 4 << 10;

  /** The same after it, unless a network needs more. */
  static final int LIMIT_AFTER = limitAfter(MAX_PAYLOAD);

  /** Most time from the first byte of a frame to its last. */
  static final long FRAME_NANOS = TimeUnit.SECONDS.toNanos(60);

  static final String TOO_LONG_FOR_A_FRAME = "a frame that takes longer than 60 s to arrive";

  /** Bytes in front of the type. */
  static final int LENGTH_BYTES = 4;

  /** Longest payload that travels on the control connection. */
  static final int MAX_CONTROL_PAYLOAD = 16 << 10;

  static final int CHALLENGE = 1;
  static final int HELLO = 2;
  static final int ACCEPTED = 3;
  static final int REGISTER = 4;
  static final int PROGRESS = 5;
  static final int START = 6;
  static final int SUBSCRIBE = 7;
  static final int PEERS = 8;
  static final int PEER = 9;
  static final int PING = 10;
  static final int CLOSE = 11;
  static final int DIRECT = 16;
  static final int BROADCAST = 17;

  private Wire() {}

  /**
   * Longest payload in a network. Certificates come with a block and grow with the committee: from
   * 159 members on a full block needs more than {@link #MAX_PAYLOAD}. The engine's bound, for
   * signatures of 64 bytes: four certificates, the groups of a timeout certificate and an
   * application's header.
   */
  static int maxPayload(Genesis genesis) {
    int members = genesis.committee().size();
    int certificates = 4 * (64 * members + 128) + members * (members / 8 + 32);
    int envelope = certificates + BlockHeader.MAX_APPLICATION_BYTES;
    return Math.max(MAX_PAYLOAD, genesis.maxBlockBytes() + envelope);
  }

  /** Longest length field for payloads of up to so many bytes. */
  static int limitAfter(int maxPayload) {
    return maxPayload + 256;
  }

  /** A whole frame. */
  static ByteBuf frame(int type, Bytes body) {
    ByteBuf frame = Unpooled.buffer(LENGTH_BYTES + 1 + body.length());
    frame.writeInt(1 + body.length());
    frame.writeByte(type);
    frame.writeBytes(body.toByteArray());
    return frame;
  }

  /** Type of a whole frame. */
  static int type(ByteBuf frame) {
    return frame.getUnsignedByte(frame.readerIndex() + LENGTH_BYTES);
  }

  /** A copy of the body of a whole frame. */
  static Bytes body(ByteBuf frame) {
    int from = LENGTH_BYTES + 1;
    byte[] body = new byte[frame.readableBytes() - from];
    frame.getBytes(frame.readerIndex() + from, body);
    return Bytes.wrap(body);
  }
}
