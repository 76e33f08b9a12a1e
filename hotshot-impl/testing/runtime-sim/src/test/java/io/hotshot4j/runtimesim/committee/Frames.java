package io.hotshot4j.runtimesim.committee;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.core.message.Message;
import io.hotshot4j.runtime.internal.wire.WireCodec;
import io.hotshot4j.runtime.internal.wire.WireLimits;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** Reads and writes the frames of the engine and of settlement. */
final class Frames {
  static final int END_SIGNATURES = 1;
  static final int SIGN = 5;
  static final int SIGNED = 6;
  static final int SIGNED_END = 8;
  static final int STUCK = 10;
  static final int PAST = 11;

  private static final int SETTLEMENT = 0xE5;
  private static final WireCodec CODEC = new WireCodec(new WireLimits(4 << 20, 1 << 20));

  private Frames() {}

  static Bytes bytes(ByteBuffer frame) {
    byte[] copy = new byte[frame.remaining()];
    frame.duplicate().get(copy);
    return Bytes.wrap(copy);
  }

  /** Returns null for the frames of epochs and extensions. */
  static @Nullable Message message(ByteBuffer frame) {
    try {
      return settlementKind(frame) > 0 ? null : CODEC.decode(bytes(frame));
    } catch (DecodeException _) {
      return null;
    }
  }

  static ByteBuffer of(Message message) {
    return CODEC.frame(message);
  }

  /** Returns 0 for any other frame. */
  static int settlementKind(ByteBuffer frame) {
    return frame.get(frame.position()) == (byte) SETTLEMENT ? frame.get(frame.position() + 1) : 0;
  }

  static long epoch(ByteBuffer settlement) {
    return settlement.getLong(settlement.position() + 2);
  }

  static long height(ByteBuffer settlement) {
    return settlement.getLong(settlement.position() + 2 + Long.BYTES);
  }

  /** Begins a frame of settlement with the epoch and height of another. */
  static CanonicalWriter about(ByteBuffer other, int kind) {
    return new CanonicalWriter(128).u8(SETTLEMENT).u8(kind).i64(epoch(other)).i64(height(other));
  }
}
