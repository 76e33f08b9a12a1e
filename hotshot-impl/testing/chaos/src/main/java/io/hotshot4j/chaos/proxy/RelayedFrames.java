package io.hotshot4j.chaos.proxy;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.function.Predicate;

/**
 * The bytes that a client sends to a CDN server, without the relayed frames that a filter rejects.
 * Other frames always pass, so the connection stays up.
 */
final class RelayedFrames extends InputStream {
  private static final int DIRECT = 16;
  private static final int BROADCAST = 17;

  private final InputStream in;
  private final Predicate<byte[]> passes;
  private ByteBuffer pending = ByteBuffer.allocate(0);

  RelayedFrames(InputStream in, Predicate<byte[]> passes) {
    this.in = in;
    this.passes = passes;
  }

  @Override
  public int read() throws IOException {
    return fill() ? Byte.toUnsignedInt(pending.get()) : -1;
  }

  @Override
  public int read(byte[] into, int offset, int length) throws IOException {
    if (!fill()) {
      return -1;
    }
    int count = Math.min(length, pending.remaining());
    pending.get(into, offset, count);
    return count;
  }

  /** Returns false at the end of the stream; an incomplete last frame is dropped. */
  private boolean fill() throws IOException {
    while (!pending.hasRemaining()) {
      byte[] prefix = in.readNBytes(Integer.BYTES);
      if (prefix.length < Integer.BYTES) {
        return false;
      }
      int length = ByteBuffer.wrap(prefix).getInt();
      if (length < 1) {
        throw new IOException("not a frame of the CDN protocol: its length is " + length);
      }
      byte[] frame = in.readNBytes(length);
      if (frame.length < length) {
        return false;
      }
      if ((frame[0] != DIRECT && frame[0] != BROADCAST) || passes.test(payload(frame))) {
        pending = ByteBuffer.allocate(prefix.length + length).put(prefix).put(frame).flip();
      }
    }
    return true;
  }

  /** Skips the type, the sender and the receiver or topic. */
  private static byte[] payload(byte[] frame) throws IOException {
    int at = 1;
    for (int field = 0; field < 2; field++) {
      if (at >= frame.length || at + Byte.toUnsignedInt(frame[at]) >= frame.length) {
        throw new IOException("a relayed frame ends within its addresses");
      }
      at += 1 + Byte.toUnsignedInt(frame[at]);
    }
    return Arrays.copyOfRange(frame, at, frame.length);
  }
}
