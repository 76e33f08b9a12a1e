package io.hotshot4j.transport.tcp.internal.pieces;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.support.internal.transport.FrameLimit;
import io.hotshot4j.transport.PeerId;
import io.hotshot4j.transport.tcp.internal.wire.MeshWireFormat;
import io.hotshot4j.transport.tcp.internal.wire.OutgoingFrame;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** One origin and six recipients, of which four restore a frame. The test carries the frames. */
class PiecesTest {
  private static final int LONGEST = 100_000;
  private static final long SECOND = 1_000_000_000L;
  private static final PeerId ORIGIN = id(0);
  private static final PeerId LAST = id(6);
  private static final List<PeerId> RECIPIENTS =
      IntStream.rangeClosed(1, 6).mapToObj(PiecesTest::id).toList();

  private record Sent(PeerId from, PeerId to, int type, byte[] body) {}

  private final Bytes frame = Bytes.ofUtf8(IntStream.range(0, 10_000).boxed().toList().toString());
  private final List<Sent> underWay = new ArrayList<>();
  private final Map<PeerId, Bytes> delivered = new HashMap<>();
  private final Set<PeerId> outOfReachOfLast = new HashSet<>();
  private final AsyncErasureCoder coder = new AsyncErasureCoder(Runnable::run);
  private final ErasureCodedBroadcastSender splitter =
      new ErasureCodedBroadcastSender(ORIGIN, members(ORIGIN), coder, 0);
  private final Map<PeerId, BroadcastAssembler> assemblers = new HashMap<>();
  private int wholeFrames;
  private int longest = LONGEST;

  PiecesTest() {
    RECIPIENTS.forEach(id ->
        assemblers.put(
            id, new BroadcastAssembler(id, members(id), coder, Runnable::run, () -> longest)));
    splitter.send(frame.toFrame(), RECIPIENTS);
  }

  private static PeerId id(int number) {
    return PeerId.of(new byte[] {(byte) number});
  }

  private PieceExchangeMeshAccess members(PeerId self) {
    return new PieceExchangeMeshAccess() {
      @Override
      public boolean isConnected(PeerId peer) {
        return !peer.equals(self)
            && !(self.equals(LAST) && outOfReachOfLast.contains(peer))
            && !(peer.equals(LAST) && outOfReachOfLast.contains(self));
      }

      @Override
      public void send(PeerId to, OutgoingFrame sent) {
        ByteBuffer body = ByteBuffer.allocate(sent.prefix().length() + sent.payload().remaining());
        body.put(sent.prefix().asReadOnlyBuffer()).put(sent.payload());
        underWay.add(new Sent(self, to, sent.type(), body.array()));
      }

      @Override
      public boolean relay(PeerId to, OutgoingFrame sent) {
        send(to, sent);
        return true;
      }

      @Override
      public void deliver(PeerId origin, Bytes restored) {
        assertEquals(ORIGIN, origin);
        assertEquals(null, delivered.put(self, restored));
      }
    };
  }

  /** Delivers the chosen frames, including those that they cause. */
  private void carry(Predicate<Sent> chosen) throws DecodeException {
    for (int i = 0; i < underWay.size(); ) {
      if (!chosen.test(underWay.get(i))) {
        i++;
        continue;
      }
      Sent sent = underWay.remove(i);
      Bytes body = Bytes.wrap(sent.body());
      switch (sent.type()) {
        case MeshWireFormat.MANIFEST -> assembler(sent.to()).onManifest(sent.from(), body);
        case MeshWireFormat.PIECE -> assembler(sent.to()).onPiece(sent.from(), body);
        case MeshWireFormat.WHOLE_REQUEST -> {
          splitter.onWholeRequest(sent.from(), body);
          splitter.onWholeRequest(sent.from(), body);
        }
        default -> {
          wholeFrames++;
          delivered.put(sent.to(), body);
        }
      }
    }
  }

  private BroadcastAssembler assembler(PeerId id) {
    return Objects.requireNonNull(assemblers.get(id));
  }

  private static Predicate<Sent> withheldBy(int count) {
    return sent ->
        sent.type() != MeshWireFormat.PIECE || !RECIPIENTS.subList(0, count).contains(sent.from());
  }

  private void expectAll(int whole) {
    RECIPIENTS.forEach(id -> assertEquals(frame, delivered.get(id), id.toString()));
    assertEquals(whole, wholeFrames);
  }

  @Test
  @Tag("slow")
  void theLargestBlockIsRestoredFromPieces() throws DecodeException {
    byte[] block = new byte[Genesis.MOST_BLOCK_BYTES];
    new Random(0).nextBytes(block);
    underWay.clear();
    longest = FrameLimit.MAX_BYTES;
    splitter.send(ByteBuffer.wrap(block), RECIPIENTS);
    carry(sent -> sent.from().equals(ORIGIN) || sent.to().equals(LAST));
    assertEquals(0, wholeFrames);
    assertEquals(Bytes.wrap(block), delivered.get(LAST));
  }

  @Test
  void aRecipientWithALowerLimitIgnoresTheBroadcastUntilItsLimitRises() throws DecodeException {
    longest = frame.length() - 1;
    assembler(LAST).decline(ORIGIN, Bytes.wrap(underWay.getFirst().body()));
    carry(_ -> true);
    assertEquals(Map.of(), delivered);
    longest = frame.length();
    splitter.send(frame.toFrame(), RECIPIENTS);
    carry(_ -> true);
    expectAll(0);
  }

  @Test
  void aThirdMayWithholdItsPieces() throws DecodeException {
    carry(withheldBy(2));
    assembler(LAST).tick(10 * SECOND);
    carry(withheldBy(2));
    expectAll(0);
  }

  @Test
  void corruptPiecesAreIgnored() throws DecodeException {
    carry(sent -> sent.from().equals(ORIGIN));
    underWay.stream().filter(withheldBy(2).negate()).forEach(sent -> sent.body()[100] ^= 1);
    carry(_ -> true);
    expectAll(0);
  }

  @Test
  void piecesMayOvertakeTheirManifest() throws DecodeException {
    carry(sent -> !(sent.type() == MeshWireFormat.MANIFEST && sent.to().equals(LAST)));
    assertFalse(delivered.containsKey(LAST));
    carry(_ -> true);
    expectAll(0);
  }

  @Test
  void aRecipientThatCannotReachTheOthersGetsTheWholeFrameOnce() throws DecodeException {
    outOfReachOfLast.addAll(RECIPIENTS.subList(0, 3));
    carry(_ -> true);
    expectAll(1);
  }

  @Test
  void theOriginIsAskedWhenPiecesStopComing() throws DecodeException {
    outOfReachOfLast.add(id(3));
    carry(withheldBy(2));
    assembler(LAST).tick(SECOND);
    carry(withheldBy(2));
    assertFalse(delivered.containsKey(LAST));
    assembler(LAST).tick(SECOND + 1);
    carry(withheldBy(2));
    assertEquals(frame, delivered.get(LAST));
  }

  @Test
  void slowPiecesExtendTheTimeout() throws DecodeException {
    carry(sent -> sent.type() == MeshWireFormat.MANIFEST);
    assembler(LAST).tick(3 * SECOND);
    carry(sent -> sent.to().equals(LAST));
    assembler(LAST).tick(9 * SECOND);
    assertFalse(underWay.stream().anyMatch(sent -> sent.type() == MeshWireFormat.WHOLE_REQUEST));
    assembler(LAST).tick(10 * SECOND);
    assertTrue(underWay.stream().anyMatch(sent -> sent.type() == MeshWireFormat.WHOLE_REQUEST));
  }

  @Test
  void aManifestMustNameItsRecipientExactlyOnce() {
    for (List<PeerId> named : List.of(List.of(id(1), id(2)), List.of(LAST, LAST))) {
      Bytes manifest =
          new BroadcastManifest(1, LONGEST, named, List.of(Hash.ZERO, Hash.ZERO)).encoded();
      assertThrows(DecodeException.class, () -> assembler(LAST).onManifest(ORIGIN, manifest));
    }
  }
}
