package io.hotshot4j.runtime.internal.verify;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.app.Application;
import io.hotshot4j.api.crypto.CryptoSuite;
import io.hotshot4j.api.types.Availability;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.Input;
import io.hotshot4j.core.message.DaProposal;
import io.hotshot4j.core.message.Message;
import io.hotshot4j.core.message.VidShare;
import io.hotshot4j.core.rules.LeaderSchedule;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.runtime.internal.NoApplication;
import io.hotshot4j.runtime.internal.epoch.EpochSettings;
import io.hotshot4j.runtime.internal.epoch.EpochTable;
import io.hotshot4j.runtime.internal.inbox.InboxLimits;
import io.hotshot4j.runtime.internal.inbox.MessageInbox;
import io.hotshot4j.runtime.internal.payload.PayloadAndShareCache;
import io.hotshot4j.runtime.internal.payload.PayloadAssignment;
import io.hotshot4j.runtime.internal.payload.RetrievalSink;
import io.hotshot4j.runtime.internal.pool.ReceivedForward;
import io.hotshot4j.runtime.internal.wire.WireCodec;
import io.hotshot4j.runtime.internal.wire.WireLimits;
import io.hotshot4j.storage.MemoryStorage;
import io.hotshot4j.transport.PeerId;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Which shares and payloads a member keeps. */
class FrameVerifierTest {
  private static final int SELF = 9;
  private static final int KEEPER = 0;
  private static final int MAX_BYTES = 100_000;
  private static final List<PublicKey> KEYS =
      IntStream.range(0, 10).mapToObj(i -> Ed25519.insecureKeyPair(i).publicKey()).toList();
  private static final Genesis GENESIS =
      Genesis.of(Committee.ofEqualStake(KEYS))
          .withAvailability(Availability.committee(4))
          .withMaxBlockBytes(MAX_BYTES);
  private static final Payload PAYLOAD = Payload.of(List.of(Transaction.ofUtf8("text")));
  private static final View FIRST = new View(5);
  private static final View LATER = new View(7);

  private static final Application NONE = new NoApplication();

  private static final PeerRequestSink NOBODY =
      new PeerRequestSink() {
        @Override
        public void onRequest(PeerId from, Message request) {
          throw new AssertionError();
        }

        @Override
        public void onForward(PeerId from, ReceivedForward forward) {
          throw new AssertionError();
        }
      };

  private final CryptoSuite crypto = Ed25519.suite(Ed25519.insecureKeyPair(SELF));
  private final WireCodec codec = new WireCodec(WireLimits.of(GENESIS, crypto.quorums()));
  private final PayloadAssignment assignment = PayloadAssignment.of(GENESIS, KEYS.get(SELF));
  private PayloadAndShareCache memory = memoryOf(SELF);
  private final MessageInbox inbox =
      new MessageInbox(List.of(), InboxLimits.of(1, codec.limits().frameBytes()));

  private static PayloadAndShareCache memoryOf(int member) {
    return new PayloadAndShareCache(
        NONE, PayloadAssignment.of(GENESIS, KEYS.get(member)), MAX_BYTES);
  }

  private FrameVerifier reader() {
    return new FrameVerifier(
        new FrameVerifier.Shared(
            new EpochTable(
                GENESIS,
                crypto.quorums(),
                MemoryStorage.create(),
                memory.assignment(),
                EpochSettings.defaults()),
            codec,
            NONE,
            crypto.verifier(),
            memory,
            RetrievalSink.NOTHING,
            new PendingRequests(),
            new RejectedFrameCounter(() -> 0),
            () ->
                new ReplicaConsensusPosition(
                    FIRST, View.GENESIS, View.GENESIS, BlockHeight.GENESIS),
            NOBODY,
            new EpochChangeMessageSink() {}),
        _ -> List.of());
  }

  private static PeerId leader(View view) {
    return KEYS.get(LeaderSchedule.of(GENESIS).leader(view)).toPeerId();
  }

  private Optional<Input> read(PeerId from, Message message) {
    inbox.offer(from, codec.encode(message));
    Optional<ReplicaWorkItem> workItem = reader().read(Objects.requireNonNull(inbox.poll()));
    workItem.ifPresent(came -> assertEquals(List.of(), came.keep().get()));
    return workItem.map(ReplicaWorkItem::input);
  }

  /** A block of one view decided must not take the share away that a later block needs. */
  @Test
  void aShareThatIsHeldIsKeptForEachViewItIsAnnouncedFor() {
    VidShare first = assignment.share(FIRST, PAYLOAD, SELF);
    assertEquals(
        Optional.of(new Input.ShareAvailable(FIRST, first.vid())), read(leader(FIRST), first));
    VidShare junk = new VidShare(LATER, first.vid(), SELF, Bytes.EMPTY, Bytes.EMPTY);
    assertEquals(
        Optional.of(new Input.ShareAvailable(LATER, first.vid())), read(leader(LATER), junk));
    memory.prune(FIRST);
    assertTrue(memory.share(first.vid()).isPresent());
    memory.prune(LATER);
    assertTrue(memory.share(first.vid()).isEmpty());
  }

  @Test
  void aPendingRaiseAdmitsNoShareOfALargerPayload() {
    codec.allow(codec.limits().allowingBlocksOf(2 * MAX_BYTES));
    VidShare larger = assignment.share(FIRST, payloadOf(MAX_BYTES + 1), SELF);
    assertEquals(Optional.empty(), read(leader(FIRST), larger));
    assertTrue(
        read(leader(FIRST), assignment.share(FIRST, payloadOf(MAX_BYTES), SELF)).isPresent());
  }

  @Test
  void aPendingRaiseAdmitsNoLargerPayload() {
    memory = memoryOf(KEEPER);
    codec.allow(codec.limits().allowingBlocksOf(2 * MAX_BYTES));
    var larger = new DaProposal(FIRST, payloadOf(MAX_BYTES + 1).encoded());
    assertEquals(Optional.empty(), read(leader(FIRST), larger));
    assertTrue(
        read(leader(FIRST), new DaProposal(FIRST, payloadOf(MAX_BYTES).encoded())).isPresent());
  }

  private static Payload payloadOf(int bytes) {
    int framing = PAYLOAD.encoded().length() - "text".length();
    return Payload.of(List.of(Transaction.ofUtf8("x".repeat(bytes - framing))));
  }

  @Test
  void aShareThatIsNotHeldHasToBeProven() {
    VidShare first = assignment.share(FIRST, PAYLOAD, SELF);
    VidShare junk = new VidShare(FIRST, first.vid(), SELF, Bytes.EMPTY, Bytes.EMPTY);
    assertEquals(Optional.empty(), read(leader(FIRST), junk));
    assertTrue(memory.share(first.vid()).isEmpty());
  }
}
