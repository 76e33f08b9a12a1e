package io.hotshot4j.transport.nats.internal;

import static io.hotshot4j.fuzz.Laws.canonical;
import static io.hotshot4j.fuzz.Laws.require;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Signature;
import io.hotshot4j.fuzz.Samples;
import io.hotshot4j.transport.nats.internal.NatsEnvelope.Header;
import io.hotshot4j.transport.nats.internal.NatsEnvelope.Kind;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;

/** Messages of the NATS transport. The first byte selects an envelope or a greeting. */
public final class NatsMessagesFuzz {
  private static final int ENVELOPE = 0;
  private static final int GREETING = 1;
  private static final int MAX_FRAME = 1 << 20;

  private NatsMessagesFuzz() {}

  /** One execution. */
  public static void fuzzerTestOneInput(byte[] data) {
    if (data.length == 0) {
      return;
    }
    byte[] body = Samples.behindSelector(data);
    switch (data[0] & 0xff) {
      case ENVELOPE ->
          canonical(body, 4, _ -> NatsEnvelope.decode(body, MAX_FRAME), NatsMessagesFuzz::written)
              .ifPresent(NatsMessagesFuzz::check);
      case GREETING -> canonical(body, 64, HandshakePayload::decode, HandshakePayload::encoded);
      default -> {}
    }
  }

  /** Writes header and payload again, and copies the tags and the signature. */
  private static Bytes written(NatsEnvelope envelope) {
    byte[] message = NatsEnvelope.of(envelope.header(), envelope.payload()).message();
    int end = NatsEnvelope.HEADER_LENGTH + envelope.payload().length();
    System.arraycopy(envelope.message(), end, message, end, message.length - end);
    return Bytes.wrap(message);
  }

  /** Checks the properties that reassembly and authentication rely on. */
  private static void check(NatsEnvelope envelope) {
    Header header = envelope.header();
    int length = envelope.payload().length();
    require(header.offset() >= 0 && header.sequence() >= 0, "a negative number: " + header);
    require(
        (long) header.offset() + length <= header.total() && header.total() <= MAX_FRAME,
        "a fragment outside its frame, or too long a frame: " + header);
    byte[] digest = envelope.digest("s");
    require(
        Arrays.equals(digest, NatsEnvelope.of(header, envelope.payload()).digest("s")),
        "the digest depends on the tags or the signature");
    boolean present = false;
    for (int i = 0; i < header.tags(); i++) {
      int at = NatsEnvelope.HEADER_LENGTH + length + i * NatsEnvelope.TAG_LENGTH;
      byte[] tag = Arrays.copyOfRange(envelope.message(), at, at + NatsEnvelope.TAG_LENGTH);
      require(envelope.hasTag(tag), "a tag is not found");
      present |= Arrays.equals(tag, Arrays.copyOf(digest, NatsEnvelope.TAG_LENGTH));
    }
    require(envelope.hasTag(digest) == present, "a tag is found that is not there");
  }

  /** Inputs to begin with. */
  public static Map<String, byte[]> seeds() {
    Bytes key = Bytes.wrap(new byte[SessionCertificate.KEY_LENGTH]);
    SessionCertificate card =
        new SessionCertificate(
            Samples.KEYS.getFirst().publicKey(), key, key, new Signature(Bytes.ofHex("dead")));
    Bytes greeting = new HandshakePayload(card, 1, 2, 3, 4).encoded();
    Bytes fragment = Bytes.wrap(new byte[NatsEnvelope.MIN_FRAGMENT]);

    Map<String, byte[]> seeds = new LinkedHashMap<>();
    seeds.put("greeting", Samples.selected(GREETING, greeting));
    seeds.put("heartbeat", envelope(Kind.HEARTBEAT, 2, true, greeting.length(), 0, greeting));
    seeds.put("handshake", envelope(Kind.HANDSHAKE, 1, false, greeting.length(), 0, greeting));
    seeds.put("goodbye", envelope(Kind.GOODBYE, 0, true, 0, 0, Bytes.EMPTY));
    seeds.put("frame", envelope(Kind.FRAME, 1, false, 2, 0, Bytes.ofHex("0102")));
    seeds.put("first-fragment", envelope(Kind.FRAME, 2, true, MAX_FRAME, 0, fragment));
    seeds.put("last-fragment", envelope(Kind.FRAME, 1, false, 9_000, 8_999, Bytes.ofHex("03")));
    return seeds;
  }

  private static byte[] envelope(
      Kind kind, int tags, boolean signed, int total, int offset, Bytes payload) {
    Header header = new Header(kind, tags, signed, new SessionId(1, -2), 9, 7, total, offset);
    NatsEnvelope envelope = NatsEnvelope.of(header, payload);
    for (int i = 0; i < tags; i++) {
      envelope.putTag(i, envelope.digest("tag" + i));
    }
    return Samples.selected(ENVELOPE, Bytes.wrap(envelope.message()));
  }
}
