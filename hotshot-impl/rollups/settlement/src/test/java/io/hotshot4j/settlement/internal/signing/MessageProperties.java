package io.hotshot4j.settlement.internal.signing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.ethereum.internal.types.EthereumKey;
import io.hotshot4j.ethereum.internal.types.EthereumSignature;
import java.util.List;
import java.util.stream.IntStream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;

/** Any frame is either rejected with a reason, or is the only encoding of its message. */
class MessageProperties {
  private static final List<EthereumSignature> SIGNATURES =
      IntStream.range(0, 3)
          .mapToObj(seed ->
              EthereumKey.ofMember(Ed25519.insecureKeyPair(seed)::deriveSecret).sign(Hash.ZERO))
          .toList();

  @Provide
  Arbitrary<Message> messages() {
    Arbitrary<Epoch> epochs = Arbitraries.longs().between(1, 1L << 40).map(Epoch::new);
    Arbitrary<EthereumSignature> signatures = Arbitraries.of(SIGNATURES);
    Arbitrary<Long> heights = Arbitraries.longs().between(0, 1L << 40);
    return Arbitraries.oneOf(
        epochs.map(Message.Fetch::new),
        epochs.map(Message.Poll::new),
        Combinators.combine(epochs, heights).as(Message.Sign::new),
        Combinators.combine(epochs, heights, signatures).as(Message.Signed::new),
        Combinators.combine(epochs, epochs, signatures).as(Message.Receipt::new),
        Combinators.combine(epochs, signatures.list().ofMaxSize(3)).as(Message.Signatures::new));
  }

  @Property(tries = 50)
  void onlyTheWholeFrameIsTheMessage(@ForAll("messages") Message message) throws DecodeException {
    Bytes frame = message.encoded();
    assertEquals(message, Message.decode(frame));
    for (int length = 0; length < frame.length(); length++) {
      Bytes cut = frame.slice(0, length);
      assertThrows(DecodeException.class, () -> Message.decode(cut));
    }
    Bytes longer = new CanonicalWriter(16).raw(frame).u8(0).toBytes();
    assertThrows(DecodeException.class, () -> Message.decode(longer));
  }

  @Property(tries = 50)
  void anyByteMayBeAltered(@ForAll("messages") Message message, @ForAll byte value) {
    for (int at = 0; at < message.encoded().length(); at++) {
      byte[] altered = message.encoded().toByteArray();
      altered[at] = value;
      assertRejectedOrCanonical(Bytes.wrap(altered));
    }
  }

  @Property(tries = 500)
  void anyFieldsMayFollowTheMark(
      @ForAll @IntRange(max = 7) int kind,
      @ForAll long epoch,
      @ForAll int count,
      @ForAll @Size(max = 140) byte[] rest) {
    CanonicalWriter frame = new CanonicalWriter(160).u8(Message.MARK).u8(kind).i64(epoch);
    assertRejectedOrCanonical(frame.i32(count).raw(Bytes.wrap(rest)).toBytes());
  }

  private static void assertRejectedOrCanonical(Bytes frame) {
    try {
      assertEquals(frame, Message.decode(frame).encoded());
    } catch (DecodeException e) {
      assertFalse(String.valueOf(e.getMessage()).isEmpty());
    }
  }
}
