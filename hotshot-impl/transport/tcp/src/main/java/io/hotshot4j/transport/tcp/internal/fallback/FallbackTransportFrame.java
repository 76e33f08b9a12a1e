package io.hotshot4j.transport.tcp.internal.fallback;

import java.nio.ByteBuffer;

/**
 * The fallback transport's own frames: {@code magic i64 | kind u8 | body}. Other frames travel
 * unchanged, so that a peer with only one of the two transports can read them.
 */
final class FallbackTransportFrame {
  /** A frame of the engine that happens to start with the magic number. */
  static final byte ESCAPED = 0;

  /**
   * The frame kind that announces a node's addresses. The body is a flag that asks the receivers to
   * announce theirs too, followed by the sender's addresses.
   */
  static final byte GREETING = 1;

  /**
   * The frame kind that measures a round trip. The body is the sender's clock reading, which the
   * answer echoes.
   */
  static final byte PROBE = 2;

  static final byte ANSWER = 3;

  private static final long MAGIC = 0xe6_48_53_34_4a_46_42_01L;
  private static final int HEADER_BYTES = Long.BYTES + 1;

  private FallbackTransportFrame() {}

  static boolean isOne(ByteBuffer frame) {
    return frame.remaining() >= HEADER_BYTES
        && frame.get(frame.position()) == (byte) (MAGIC >>> 56)
        && frame.slice().getLong() == MAGIC;
  }

  static byte kind(ByteBuffer frame) {
    return frame.get(frame.position() + Long.BYTES);
  }

  static ByteBuffer body(ByteBuffer frame) {
    return frame.slice(frame.position() + HEADER_BYTES, frame.remaining() - HEADER_BYTES);
  }

  static ByteBuffer of(byte kind, ByteBuffer body) {
    ByteBuffer frame = ByteBuffer.allocate(HEADER_BYTES + body.remaining());
    return frame.putLong(MAGIC).put(kind).put(body.duplicate()).flip();
  }

  /**
   * Returns an engine frame ready to send: wrapped in an {@code ESCAPED} envelope if it looks like
   * an envelope, otherwise unchanged.
   */
  static ByteBuffer escape(ByteBuffer frame) {
    return isOne(frame) ? of(ESCAPED, frame) : frame;
  }
}
