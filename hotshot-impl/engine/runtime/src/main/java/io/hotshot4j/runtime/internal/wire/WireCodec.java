package io.hotshot4j.runtime.internal.wire;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.InvalidProtocolBufferException;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalReader;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.core.message.Message;
import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * Encodes and decodes frames. Decoding is total: any bytes give a message or a {@link
 * DecodeException}; lengths and counts are checked before anything is allocated for them, and
 * payloads are views of the frame.
 */
public final class WireCodec {
  static final int VERSION = 1;

  private static final int RECURSION_LIMIT = 8;

  private volatile WireLimits limits;

  public WireCodec(WireLimits limits) {
    this.limits = limits;
  }

  /** Returns the current limits on frames. */
  public WireLimits limits() {
    return limits;
  }

  /**
   * Raises the frame limits for a larger committee or larger blocks, and returns whether any has
   * risen. No limit falls. Must not be called concurrently.
   */
  public boolean allow(WireLimits other) {
    WireLimits before = limits;
    limits = before.allowing(other);
    return !limits.equals(before);
  }

  /** The frame of a message. The payload, if it has one, is copied once. */
  public Bytes encode(Message message) {
    return Bytes.wrap(FrameEncoder.encode(message));
  }

  /** Like {@link #encode}, as a buffer for a transport. */
  public ByteBuffer frame(Message message) {
    return ByteBuffer.wrap(FrameEncoder.encode(message));
  }

  /** Returns whether a frame has a kind that only a later release knows. It is not invalid. */
  public static boolean isOfLaterKind(Bytes frame) {
    return frame.length() > 1 && frame.get(0) == VERSION && FrameKind.isLater(frame.get(1) & 0xff);
  }

  /** Returns whether a frame claims to hold a snapshot response, without decoding it. */
  public static boolean isSnapshotResponse(Bytes frame) {
    return frame.length() > 1 && frame.get(1) == FrameKind.SNAPSHOT_RESPONSE.code;
  }

  /** Returns whether a frame claims to hold a peer's highest certificates. */
  public static boolean isCertificates(Bytes frame) {
    return frame.length() > 1 && frame.get(1) == FrameKind.CERTIFICATES.code;
  }

  /** Returns whether a frame claims to hold a range of blocks. */
  public static boolean isRangeResponse(Bytes frame) {
    return frame.length() > 1 && frame.get(1) == FrameKind.RANGE_RESPONSE.code;
  }

  /** Returns whether a frame claims to hold a vote or a commit vote. */
  public static boolean isVote(Bytes frame) {
    return frame.length() > 1
        && (frame.get(1) == FrameKind.VOTE.code || frame.get(1) == FrameKind.COMMIT_VOTE.code);
  }

  /** Decodes a frame, without verifying its message. */
  public Message decode(Bytes frame) throws DecodeException {
    if (frame.length() > limits.frameBytes()) {
      throw new DecodeException(
          "frame of " + frame.length() + " bytes; the limit is " + limits.frameBytes());
    }
    CanonicalReader reader = new CanonicalReader(frame);
    FormatVersionReader.read(reader, "frame", VERSION);
    FrameKind kind = FrameKind.of(reader.u8());
    byte[] envelope =
        reader.bytes(limits.envelopeBytes(kind), "length of the envelope").toByteArray();
    int tailLength = reader.remaining();
    if (tailLength > limits.tailBytes(kind)) {
      throw new DecodeException(
          "%d bytes follow the envelope of a %s; the limit is %d"
              .formatted(tailLength, kind, limits.tailBytes(kind)));
    }
    Bytes tail = reader.raw(tailLength);
    try {
      checkFieldCount(kind, envelope);
      return FrameDecoder.decode(kind, open(envelope), tail);
    } catch (InvalidProtocolBufferException e) {
      throw new DecodeException("malformed envelope of a " + kind + ": " + e.getMessage());
    } catch (IOException e) {
      throw new IllegalStateException("unexpected I/O error on a byte array", e);
    }
  }

  /**
   * Rejects an envelope with more top-level fields than its kind allows. The fields are skipped,
   * not parsed, so that a large number of them cannot consume memory.
   */
  private static void checkFieldCount(FrameKind kind, byte[] envelope)
      throws IOException, DecodeException {
    CodedInputStream input = open(envelope);
    int fields = 0;
    for (int tag = input.readTag(); tag != 0; tag = input.readTag()) {
      if (++fields > kind.maxFields) {
        throw new DecodeException(
            "more than " + kind.maxFields + " fields in the envelope of a " + kind);
      }
      input.skipField(tag);
    }
  }

  private static CodedInputStream open(byte[] envelope) {
    CodedInputStream input = CodedInputStream.newInstance(envelope);
    input.setRecursionLimit(RECURSION_LIMIT);
    return input;
  }
}
