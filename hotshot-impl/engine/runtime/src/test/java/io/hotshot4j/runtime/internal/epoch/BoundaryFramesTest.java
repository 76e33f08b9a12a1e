package io.hotshot4j.runtime.internal.epoch;

import static io.hotshot4j.runtime.internal.epoch.Chains.CRYPTO;
import static io.hotshot4j.runtime.internal.epoch.Chains.FIRST;
import static io.hotshot4j.runtime.internal.epoch.Chains.GENESIS;
import static io.hotshot4j.runtime.internal.epoch.Chains.committee;
import static io.hotshot4j.runtime.internal.epoch.Chains.peer;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.app.Application;
import io.hotshot4j.api.crypto.QuorumScheme;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeader;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CommitProof;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.EpochEnd;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.QuorumCertificate;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.core.message.Message;
import io.hotshot4j.core.message.RangeResponse;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.runtime.internal.NoApplication;
import io.hotshot4j.runtime.internal.inbox.InboxLimits;
import io.hotshot4j.runtime.internal.inbox.MessageInbox;
import io.hotshot4j.runtime.internal.payload.PayloadAndShareCache;
import io.hotshot4j.runtime.internal.payload.PayloadAssignment;
import io.hotshot4j.runtime.internal.payload.RetrievalSink;
import io.hotshot4j.runtime.internal.pool.ReceivedForward;
import io.hotshot4j.runtime.internal.range.RangeResponseVerifier;
import io.hotshot4j.runtime.internal.verify.EpochChangeMessageSink;
import io.hotshot4j.runtime.internal.verify.FrameVerifier;
import io.hotshot4j.runtime.internal.verify.PeerRequestSink;
import io.hotshot4j.runtime.internal.verify.PendingRequests;
import io.hotshot4j.runtime.internal.verify.RejectedFrameCounter;
import io.hotshot4j.runtime.internal.verify.ReplicaConsensusPosition;
import io.hotshot4j.runtime.internal.wire.EpochChangeMessage.Ends;
import io.hotshot4j.runtime.internal.wire.EpochChangeMessage.Piece;
import io.hotshot4j.runtime.internal.wire.EpochChangeMessageCodec;
import io.hotshot4j.runtime.internal.wire.WireCodec;
import io.hotshot4j.runtime.internal.wire.WireLimits;
import io.hotshot4j.storage.MemoryStorage;
import io.hotshot4j.transport.PeerId;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Which frames about the end of an epoch reach the replica thread, and what they cost there. */
class BoundaryFramesTest {
  private static final Application NONE = new NoApplication();

  private final WireCodec codec = new WireCodec(WireLimits.of(GENESIS, CRYPTO.quorums()));
  private final PendingRequests requests = new PendingRequests();
  private final MessageInbox inbox =
      new MessageInbox(List.of(), InboxLimits.of(1, codec.limits().frameBytes()));
  private final EpochTable epochs;
  private final FrameVerifier reader;
  private int certificatesChecked;

  BoundaryFramesTest() throws IOException {
    MemoryStorage storage = MemoryStorage.create();
    storage.recover();
    PayloadAssignment assignment = PayloadAssignment.of(GENESIS, Chains.key(0));
    epochs = new EpochTable(GENESIS, counting(), storage, assignment, EpochSettings.defaults());
    reader =
        new FrameVerifier(
            new FrameVerifier.Shared(
                epochs,
                codec,
                NONE,
                CRYPTO.verifier(),
                new PayloadAndShareCache(NONE, assignment, GENESIS.maxBlockBytes()),
                RetrievalSink.NOTHING,
                requests,
                new RejectedFrameCounter(() -> 0),
                () -> ReplicaConsensusPosition.START,
                new PeerRequestSink() {
                  @Override
                  public void onRequest(PeerId from, Message request) {}

                  @Override
                  public void onForward(PeerId from, ReceivedForward forward) {}
                },
                new EpochChangeMessageSink() {}),
            _ -> List.of());
  }

  private QuorumScheme counting() {
    return (QuorumScheme)
        Proxy.newProxyInstance(
            getClass().getClassLoader(),
            new Class<?>[] {QuorumScheme.class},
            (_, method, arguments) -> {
              certificatesChecked += method.getName().equals("isProven") ? 1 : 0;
              return method.invoke(CRYPTO.quorums(), arguments);
            });
  }

  private boolean arrives(Bytes frame) {
    inbox.offer(peer(7), frame);
    return reader.read(Objects.requireNonNull(inbox.poll())).isPresent();
  }

  private static Piece top() {
    return EpochEndProofChunker.piece(Chains.end(FIRST, committee(4), 17), BlockHeight.GENESIS);
  }

  private static Piece unsigned(Piece piece) {
    QuorumCertificate qc = piece.certificate();
    return new Piece(
        new QuorumCertificate(qc.leaf(), qc.view(), qc.epoch(), qc.signers(), Bytes.EMPTY),
        piece.descending(),
        piece.block());
  }

  @Test
  void aFrameThatEndsNoEpochCostsOneCertificate() {
    new EpochEndExchange(epochs, (_, _) -> {}, (_, _) -> {}, () -> 0)
        .onEnds(
            peer(7), new Ends(new Epoch(2), Collections.nCopies(Ends.MAX_PIECES, unsigned(top()))));
    assertEquals(1, certificatesChecked);
  }

  @Test
  void anEndWithoutAQuorumIsRefusedOnTheVerifyLane() {
    assertFalse(
        arrives(EpochChangeMessageCodec.encode(new Ends(new Epoch(2), List.of(unsigned(top()))))));
    assertTrue(arrives(EpochChangeMessageCodec.encode(new Ends(new Epoch(2), List.of(top())))));
  }

  /** Such a range would take the place of a block that the storage cannot read. */
  @Test
  void aFormerCommitteeSuppliesNoBlockBesideOrAboveItsEnd() {
    EpochEnd end = Chains.end(FIRST, committee(4), 1);
    epochs.addDecided(end);
    epochs.enter(new Epoch(2));
    Block beside = Chains.child(FIRST, FIRST.root(), 1, GENESIS.header());
    Block above = Chains.child(FIRST, beside, 1, GENESIS.header());
    assertTrue(isSupplied(end.block(), end.proof()));
    assertFalse(isSupplied(beside, Chains.proof(FIRST, beside)));
    assertFalse(isSupplied(above, Chains.proof(FIRST, above)));
  }

  @Test
  void aRangeWithoutAProofMustBeWithinTheLimits() {
    assertTrue(isSuppliedWithoutProof(GENESIS.maxTransactions(), "a"));
    assertFalse(isSuppliedWithoutProof(GENESIS.maxTransactions() + 1, "a"));
    assertFalse(isSuppliedWithoutProof(1, "a".repeat(GENESIS.maxBlockBytes())));
  }

  private boolean isSuppliedWithoutProof(int count, String text) {
    Payload payload = Payload.of(Collections.nCopies(count, Transaction.ofUtf8(text)));
    Bytes encoded = payload.encoded();
    var header =
        new BlockHeader(
            NONE.commit(payload), encoded.length(), count, Hash.ZERO, 0, Hash.ZERO, Bytes.EMPTY);
    return isSupplied(Chains.child(FIRST, FIRST.root(), 1, header), encoded, Optional.empty());
  }

  private boolean isSupplied(Block block, CommitProof proof) {
    return isSupplied(block, Bytes.EMPTY, Optional.of(proof));
  }

  private boolean isSupplied(Block block, Bytes payload, Optional<CommitProof> proof) {
    var entry = new RangeResponse.Entry(block, payload);
    var range = new RangeResponse(block.height(), List.of(entry), proof);
    var signatures = Ed25519.suite(Ed25519.insecureKeyPair(0)).verifier();
    return new RangeResponseVerifier(
            epochs, new NoApplication(), signatures, new RejectedFrameCounter(() -> 0))
        .verified(peer(7), range)
        .isPresent();
  }
}
