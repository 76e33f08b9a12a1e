package io.hotshot4j.transport.cdn.internal.protocol;

import io.hotshot4j.api.types.BlockHeader;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.transport.netty.internal.FrameDecoder;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;

/** The constants and framing of the wire format. A frame is {@code [u32 length][u8 type][body]}. */
public final class CdnWireFormat {
  /**
   * The highest supported protocol version. A connection uses the lower of its two ends' versions.
   */
  public static final int VERSION = 4;

  /** The first version with TLS, and in which members name the keys that the server admits. */
  public static final int ADMISSION_VERSION = 3;

  /** The first version in which the server follows a raised block limit, and states its limits. */
  public static final int LIMITS_VERSION = 4;

  /** The maximum number of bytes that a member may contribute to the application's genesis data. */
  public static final int MAX_MEMBER_DATA = 1024;

  /** Lowest version that is still spoken. */
  public static final int MIN_VERSION = 2;

  /**
   * The default maximum payload length: a 4 MiB block plus 64 KiB for its header and certificates.
   * Larger blocks or committees raise the limit.
   */
  public static final int MAX_PAYLOAD = (4 << 20) + (64 << 10);

  /** The maximum value of a frame's length field before authentication. */
  public static final int LIMIT_BEFORE = 4 << 10;

  /**
   * The maximum value of a frame's length field after authentication, unless a network needs more.
   */
  public static final int LIMIT_AFTER = limitAfter(MAX_PAYLOAD);

  /** The maximum payload length for the largest blocks that an epoch can allow. */
  public static final int MAX_RAISED_PAYLOAD = maxPayload(Genesis.MOST_BLOCK_BYTES);

  /**
   * The number of full blocks that a server's direct memory should hold. With less, the pool for
   * members' frames is too small.
   */
  public static final int SERVER_BLOCKS = 8;

  /** The size of the length field, which precedes the frame's type. */
  public static final int LENGTH_BYTES = FrameDecoder.LENGTH_BYTES;

  /** Longest payload that travels on the control connection. */
  public static final int MAX_CONTROL_PAYLOAD = 16 << 10;

  public static final int CHALLENGE = 1;
  public static final int HELLO = 2;
  public static final int ACCEPTED = 3;
  public static final int REGISTER = 4;
  public static final int PROGRESS = 5;
  public static final int START = 6;
  public static final int SUBSCRIBE = 7;
  public static final int PEERS = 8;
  public static final int PEER = 9;
  public static final int PING = 10;
  public static final int CLOSE = 11;
  public static final int LATEST = 12;
  public static final int ENDS_REQUEST = 13;
  public static final int ENDS = 14;
  public static final int RESUME = 15;
  public static final int DIRECT = 16;
  public static final int BROADCAST = 17;
  public static final int IDENTITY = 18;
  public static final int NAMES_REQUEST = 19;
  public static final int NAMES = 20;
  public static final int LIMITS = 21;

  private CdnWireFormat() {}

  /**
   * Returns the maximum payload length for a block size and a committee size. Certificates travel
   * with a block and grow with the committee: from 159 members on, a full block needs more than
   * {@link #MAX_PAYLOAD}. This is the engine's limit for 64-byte signatures: the block, four
   * certificates, the signer groups of a timeout certificate and an application's header.
   */
  public static int maxPayload(int blockBytes, int members) {
    int certificates = 4 * (64 * members + 128) + members * (members / 8 + 32);
    int envelope = certificates + BlockHeader.MAX_APPLICATION_BYTES;
    return Math.max(MAX_PAYLOAD, blockBytes + envelope);
  }

  /**
   * Returns the maximum payload length on a connection. It suits the largest possible committee,
   * because a node must be able to carry the next committee's frames before it agrees to a change.
   */
  public static int maxPayload(int blockBytes) {
    return maxPayload(blockBytes, Committee.MAX_MEMBERS);
  }

  /**
   * Returns the limit of a frame's length field after authentication, for this maximum payload
   * length.
   */
  public static int limitAfter(int maxPayload) {
    return maxPayload + 256;
  }

  /** Encodes a whole frame: length, type and body. */
  public static ByteBuf frame(int type, Bytes body) {
    ByteBuf frame = Unpooled.buffer(LENGTH_BYTES + 1 + body.length());
    frame.writeInt(1 + body.length());
    frame.writeByte(type);
    frame.writeBytes(body.toByteArray());
    return frame;
  }

  /** Type of a whole frame. */
  public static int type(ByteBuf frame) {
    return frame.getUnsignedByte(frame.readerIndex() + LENGTH_BYTES);
  }

  /** A copy of the body of a whole frame. */
  public static Bytes body(ByteBuf frame) {
    int from = LENGTH_BYTES + 1;
    byte[] body = new byte[frame.readableBytes() - from];
    frame.getBytes(frame.readerIndex() + from, body);
    return Bytes.wrap(body);
  }
}
