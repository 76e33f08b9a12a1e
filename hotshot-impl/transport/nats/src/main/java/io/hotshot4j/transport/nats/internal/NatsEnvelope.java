package io.hotshot4j.transport.nats.internal;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalReader;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Sha256;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;

/**
 * One NATS message: a header, a payload, a MAC tag for each of some receivers, and optionally a
 * signature for the others. Tags and signature cover the subject, the header and the payload.
 */
final class NatsEnvelope {
  static final int HEADER_LENGTH = 44;
  static final int TAG_LENGTH = 16;
  static final int MAX_TAGS = 128;
  static final int SIGNATURE_LENGTH = 64;

  /** The least payload of a fragment that is not its frame's last, which bounds their number. */
  static final int MIN_FRAGMENT = 1_024;

  /**
   * The smallest NATS {@code max_payload} that fits a fragment of {@code MIN_FRAGMENT} bytes with
   * the maximum number of per-receiver MAC tags.
   */
  static final int MIN_MAX_PAYLOAD = 4_096;

  private static final int VERSION = 1;
  private static final int MAX_SIGNAL = 512;

  /** The type of a message; the ordinal is its code. */
  enum Kind {
    FRAME,
    HEARTBEAT,
    HANDSHAKE,
    GOODBYE,
    /** Tells the receiver that the sender ignores it. */
    REFUSAL
  }

  /**
   * The fields before the payload.
   *
   * @param frame the sequence number of the frame's first fragment; see also {@link #maxPayload}
   * @param total the length of the frame
   * @param offset the position of the payload in the frame
   */
  record Header(
      Kind kind,
      int tags,
      boolean signed,
      SessionId session,
      long sequence,
      long frame,
      int total,
      int offset) {
    /**
     * Returns the {@code max_payload} of the sender's NATS server. Heartbeats and handshake
     * messages have no other use for the {@code frame} field, and set it to {@code sequence} plus
     * that limit.
     */
    long maxPayload() {
      return frame - sequence;
    }
  }

  private final Header header;
  private final byte[] message;
  private final int payloadEnd;

  private NatsEnvelope(Header header, byte[] message) {
    this.header = header;
    this.message = message;
    this.payloadEnd = message.length - trailer(header.tags(), header.signed());
  }

  static int trailer(int tags, boolean signed) {
    return tags * TAG_LENGTH + (signed ? SIGNATURE_LENGTH : 0);
  }

  /** Returns a message whose MAC tags and signature are still zero. */
  static NatsEnvelope of(Header header, Bytes payload) {
    byte[] message =
        new byte[HEADER_LENGTH + payload.length() + trailer(header.tags(), header.signed())];
    ByteBuffer.wrap(message)
        .put((byte) VERSION)
        .put((byte) header.kind().ordinal())
        .put((byte) header.tags())
        .put((byte) (header.signed() ? 1 : 0))
        .putLong(header.session().high())
        .putLong(header.session().low())
        .putLong(header.sequence())
        .putLong(header.frame())
        .putInt(header.total())
        .putInt(header.offset());
    payload.copyTo(message, HEADER_LENGTH);
    return new NatsEnvelope(header, message);
  }

  /** Decodes a message without authenticating or copying it. */
  static NatsEnvelope decode(byte[] message, int maxFrame) throws DecodeException {
    CanonicalReader reader = new CanonicalReader(Bytes.wrap(message));
    int version = reader.u8();
    int kind = reader.u8();
    int tags = reader.u8();
    int signed = reader.u8();
    if (version != VERSION || kind >= Kind.values().length || tags > MAX_TAGS || signed > 1) {
      throw new DecodeException("unknown version, kind or trailer");
    }
    Header header =
        new Header(
            Kind.values()[kind],
            tags,
            signed == 1,
            new SessionId(reader.i64(), reader.i64()),
            reader.counter("sequence number"),
            reader.counter("frame number"),
            reader.count(kind == Kind.FRAME.ordinal() ? maxFrame : MAX_SIGNAL, "frame length"),
            reader.count(maxFrame, "offset"));
    int length = reader.remaining() - trailer(tags, header.signed());
    int rest = header.total() - header.offset();
    boolean isFragment = length != header.total();
    if (length < 0
        || length > rest
        || length < Math.min(rest, MIN_FRAGMENT)
        || (isFragment && (length == 0 || header.kind() != Kind.FRAME))) {
      throw new DecodeException("the payload is not a fragment of its frame");
    }
    return new NatsEnvelope(header, message);
  }

  Header header() {
    return header;
  }

  byte[] message() {
    return message;
  }

  Bytes payload() {
    return Bytes.wrap(message, HEADER_LENGTH, payloadEnd - HEADER_LENGTH);
  }

  /**
   * Returns the hash of the subject, header and payload, over which the MAC tags and the signature
   * are computed.
   */
  byte[] digest(String subject) {
    MessageDigest digest = Sha256.digest();
    digest.update(subject.getBytes(StandardCharsets.US_ASCII));
    digest.update((byte) ' '); // The separator is unambiguous: no subject contains a space.
    digest.update(message, 0, payloadEnd);
    return digest.digest();
  }

  void putTag(int index, byte[] tag) {
    System.arraycopy(tag, 0, message, payloadEnd + index * TAG_LENGTH, TAG_LENGTH);
  }

  /** Returns whether the message carries this MAC tag, comparing in constant time. */
  boolean hasTag(byte[] tag) {
    ByteBuffer wanted = ByteBuffer.wrap(tag);
    ByteBuffer all = ByteBuffer.wrap(message);
    boolean found = false;
    for (int i = 0; i < header.tags(); i++) {
      int at = payloadEnd + i * TAG_LENGTH;
      long difference =
          (all.getLong(at) ^ wanted.getLong(0)) | (all.getLong(at + 8) ^ wanted.getLong(8));
      found |= difference == 0;
    }
    return found;
  }

  /** Returns the position of the signature in the message, if it is signed. */
  int signatureAt() {
    return message.length - SIGNATURE_LENGTH;
  }
}
