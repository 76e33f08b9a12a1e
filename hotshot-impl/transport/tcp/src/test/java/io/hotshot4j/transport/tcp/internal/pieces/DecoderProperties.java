package io.hotshot4j.transport.tcp.internal.pieces;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Signature;
import io.hotshot4j.transport.PeerId;
import io.hotshot4j.transport.Topic;
import io.hotshot4j.transport.tcp.internal.address.AddressRecord;
import io.hotshot4j.transport.tcp.internal.address.Endpoint;
import io.hotshot4j.transport.tcp.internal.wire.Hello;
import io.hotshot4j.transport.tcp.internal.wire.Lane;
import io.hotshot4j.transport.tcp.internal.wire.Topics;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

/** Every decoder reads what was written, and rejects damage only with a DecodeException. */
class DecoderProperties {
  private static final PeerId KEY = PeerId.of(new byte[] {1, 2});
  private static final Signature SIGNATURE = new Signature(Bytes.ofUtf8("s"));

  private interface Decoder {
    Object decode(Bytes bytes) throws DecodeException;
  }

  private static void check(Object value, Bytes encoded, Decoder decoder, long seed)
      throws DecodeException {
    assertEquals(value, decoder.decode(encoded));
    Random random = new Random(seed);
    for (int i = 0; i < 50; i++) {
      byte[] bytes = encoded.toByteArray();
      bytes[random.nextInt(bytes.length)] = (byte) (random.nextBoolean() ? random.nextInt() : 0);
      int length = random.nextInt(4) == 0 ? random.nextInt(bytes.length + 8) : bytes.length;
      try {
        decoder.decode(Bytes.wrap(Arrays.copyOf(bytes, length)));
      } catch (DecodeException e) {
        // The only failure that is allowed.
      }
    }
  }

  @Property(tries = 30)
  void damageIsRejectedCleanly(@ForAll long seed, @ForAll boolean flag) throws DecodeException {
    Hello hello =
        new Hello(
            Hash.ZERO,
            KEY,
            SIGNATURE,
            flag ? Lane.BULK : Lane.CONTROL,
            Optional.of(KEY).filter(any -> flag));
    check(hello, hello.encoded(), Hello::decode, seed);
    Set<Topic> topics = Set.of(new Topic("a"), new Topic("b-1"));
    check(topics, Topics.encode(topics), Topics::decode, seed);
    AddressRecord record =
        new AddressRecord(
            KEY,
            seed >>> 2,
            flag,
            List.of(new Endpoint("::1", 1), new Endpoint("a", 80)),
            SIGNATURE);
    check(record, record.encoded(), AddressRecord::decode, seed);
    Manifest manifest = new Manifest(seed, 20_000, List.of(KEY), List.of(Hash.ZERO));
    check(manifest, manifest.encoded(), bytes -> Manifest.decode(bytes, 30_000), seed);
    Piece piece = new Piece(KEY, seed, Bytes.EMPTY);
    check(piece, piece.outgoing().prefix(), Piece::decode, seed);
  }
}
