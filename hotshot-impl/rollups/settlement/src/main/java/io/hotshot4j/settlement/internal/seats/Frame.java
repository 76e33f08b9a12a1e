package io.hotshot4j.settlement.internal.seats;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalReader;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.Signature;
import io.hotshot4j.api.types.Statement;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * A message with which members and candidates from the stake table agree on a change of members.
 * Decoding verifies no signature.
 */
sealed interface Frame {
  int MARK = 0xE8;
  int KEY_BYTES = 32;
  int SIGNATURE_BYTES = 64;
  int READY = 1;
  int OFFER = 2;
  int CONSENT = 3;

  /**
   * A signed statement that a key's node was up to date and could act as a member at {@code time},
   * in milliseconds by its own clock.
   */
  record Ready(PublicKey key, long time, Signature signature) implements Frame {
    static Statement statement(Membership in, Bytes table, long time) {
      Hash hash = CanonicalWriter.tagged("hotshot4j/seat-ready", 28).raw(table).i64(time).sha256();
      return Statement.approval(in.domain(), in.epoch(), hash);
    }

    private CanonicalWriter write(CanonicalWriter writer) {
      return writer.raw(key.encoded()).i64(time).raw(signature.encoded());
    }

    private static Ready read(CanonicalReader reader) throws DecodeException {
      PublicKey key = new PublicKey(copy(reader, KEY_BYTES));
      return new Ready(key, reader.counter("time"), new Signature(copy(reader, SIGNATURE_BYTES)));
    }

    @Override
    public ByteBuffer encoded() {
      return write(begin(READY)).toBytes().toFrame();
    }
  }

  /**
   * A member's request to approve a change of members, with the {@link Ready} statements from which
   * the receiver can compute that change.
   */
  record Offer(Hash change, List<Ready> ready) implements Frame {
    @Override
    public ByteBuffer encoded() {
      CanonicalWriter writer = begin(OFFER).hash(change).i32(ready.size());
      ready.forEach(each -> each.write(writer));
      return writer.toBytes().toFrame();
    }
  }

  /** The sender's approval of a change of members that the receiver has offered. */
  record Consent(Hash change, Signature signature) implements Frame {
    @Override
    public ByteBuffer encoded() {
      return begin(CONSENT).hash(change).raw(signature.encoded()).toBytes().toFrame();
    }
  }

  ByteBuffer encoded();

  /**
   * Decodes a frame with at most {@code maxReady} statements of readiness. The result holds no
   * reference to the buffer.
   */
  static Frame decode(ByteBuffer frame, int maxReady) throws DecodeException {
    CanonicalReader reader = new CanonicalReader(Bytes.wrap(frame));
    reader.u8();
    Frame decoded =
        switch (reader.u8()) {
          case READY -> Ready.read(reader);
          case CONSENT -> new Consent(reader.hash(), new Signature(copy(reader, SIGNATURE_BYTES)));
          case OFFER -> {
            Hash change = reader.hash();
            List<Ready> ready = new ArrayList<>();
            for (int i = reader.count(maxReady, "number of ready keys"); i > 0; i--) {
              ready.add(Ready.read(reader));
            }
            yield new Offer(change, ready);
          }
          default -> throw new DecodeException("unknown kind of frame");
        };
    reader.end();
    return decoded;
  }

  private static CanonicalWriter begin(int kind) {
    return new CanonicalWriter(128).u8(MARK).u8(kind);
  }

  private static Bytes copy(CanonicalReader reader, int length) throws DecodeException {
    return Bytes.wrap(reader.raw(length).toByteArray());
  }
}
