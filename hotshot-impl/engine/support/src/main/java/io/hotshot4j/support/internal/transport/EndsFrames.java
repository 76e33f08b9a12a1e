package io.hotshot4j.support.internal.transport;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalWriter;
import java.nio.ByteBuffer;

/**
 * The engine's frames that request or carry the ends of epochs. A transport lets them pass between
 * nodes that do not admit each other, because either may be out of date. They keep their format in
 * every version (doc/spec/epochs.md).
 */
public final class EndsFrames {
  private static final int FRAME_VERSION = 1;
  private static final int ENDS_REQUEST = 20;
  private static final int ENDS = 21;

  private EndsFrames() {}

  /** Returns a request for the ends from this epoch on. */
  public static Bytes request(long epoch) {
    return new CanonicalWriter(32).u8(FRAME_VERSION).u8(ENDS_REQUEST).i64(epoch).i64(0).toBytes();
  }

  /** Returns whether a frame requests or carries ends. */
  public static boolean includes(ByteBuffer frame) {
    int kind = frame.remaining() > 1 ? frame.get(frame.position() + 1) : 0;
    return (kind == ENDS_REQUEST || kind == ENDS) && frame.get(frame.position()) == FRAME_VERSION;
  }
}
