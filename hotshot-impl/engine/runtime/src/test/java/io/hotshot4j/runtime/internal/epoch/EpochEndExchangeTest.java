package io.hotshot4j.runtime.internal.epoch;

import static io.hotshot4j.runtime.internal.epoch.Chains.FIRST;
import static io.hotshot4j.runtime.internal.epoch.Chains.GENESIS;
import static io.hotshot4j.runtime.internal.epoch.Chains.committee;
import static io.hotshot4j.runtime.internal.epoch.Chains.end;
import static io.hotshot4j.runtime.internal.epoch.Chains.peer;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CommitProof;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.EpochEnd;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.QuorumCertificate;
import io.hotshot4j.runtime.internal.epoch.EpochSettings.Checkpoint;
import io.hotshot4j.runtime.internal.wire.EpochChangeMessage;
import io.hotshot4j.runtime.internal.wire.EpochChangeMessage.Ends;
import io.hotshot4j.runtime.internal.wire.EpochChangeMessage.EndsRequest;
import io.hotshot4j.runtime.internal.wire.EpochChangeMessage.Piece;
import io.hotshot4j.runtime.internal.wire.EpochChangeMessageCodec;
import io.hotshot4j.runtime.internal.wire.WireLimits;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A node that lags gets the ends from one that is ahead, through frames of the smallest limit. */
class EpochEndExchangeTest {
  private final Side ahead = new Side(EpochSettings.defaults());
  private final Side behind = new Side(EpochSettings.defaults());
  private long now;

  EpochEndExchangeTest() throws IOException {}

  private final class Side {
    final EpochTable epochs;
    final EpochEndExchange exchange;
    final Deque<Bytes> sent = new ArrayDeque<>();
    final List<String> rejections = new ArrayList<>();

    Side(EpochSettings settings) throws IOException {
      epochs = Chains.table(settings);
      exchange =
          new EpochEndExchange(
              epochs,
              (_, message) -> sent.add(EpochChangeMessageCodec.encode(message)),
              (_, why) -> rejections.add(why),
              () -> now);
    }

    void take(Bytes frame) throws DecodeException {
      assertTrue(frame.length() <= WireLimits.FORWARD_BYTES + 1024, "frame too long");
      EpochChangeMessage message = EpochChangeMessageCodec.decode(frame);
      if (message instanceof Ends ends) {
        exchange.onEnds(peer(1), ends);
      } else {
        answer((EndsRequest) message);
      }
    }

    void answer(EndsRequest request) {
      exchange.answer(peer(1), request).map(EpochChangeMessageCodec::encode).ifPresent(sent::add);
    }
  }

  private void converse(Side learner) throws DecodeException {
    while (!ahead.sent.isEmpty() || !learner.sent.isEmpty()) {
      if (learner.sent.isEmpty()) {
        learner.take(ahead.sent.remove());
      } else {
        ahead.take(learner.sent.remove());
      }
    }
  }

  private void endEpochs(int count, int closingBlocks) {
    for (int i = 0; i < count; i++) {
      Membership latest = ahead.epochs.history().latest();
      ahead.epochs.addDecided(
          end(latest, committee(latest.epoch().value() % 2 == 0 ? 4 : 5), closingBlocks));
    }
  }

  @Test
  void aLaterEpochIsAskedForUntilAllEndsAreKnown() throws DecodeException {
    endEpochs(150, 1);
    behind.exchange.onEpochSeen(peer(1), new Epoch(151));
    converse(behind);
    assertEquals(ahead.epochs.history().latest(), behind.epochs.history().latest());
  }

  @ParameterizedTest
  @ValueSource(ints = {16, 17, 256, 257, 272, 273, 2000})
  void anEndArrivesHoweverManyViewsWereSpoiled(int closingBlocks) throws DecodeException {
    endEpochs(2, closingBlocks);
    ahead.exchange.onEpochSeen(peer(1), Epoch.FIRST);
    converse(behind);
    assertEquals(
        ahead.epochs.history().ends(Epoch.FIRST, 9), behind.epochs.history().ends(Epoch.FIRST, 9));
  }

  @Test
  void aPeerIsToldAndAskedTwiceASecond() {
    endEpochs(1, 1);
    for (now = 0; now < 1_000_000_000L; now += 10_000_000L) {
      ahead.exchange.onEpochSeen(peer(1), Epoch.FIRST);
      ahead.answer(new EndsRequest(Epoch.FIRST, BlockHeight.GENESIS));
      behind.exchange.onEpochSeen(peer(1), new Epoch(9));
    }
    assertEquals(4, ahead.sent.size());
    assertEquals(2, behind.sent.size());
  }

  @Test
  void anEmptyAnswerDoesNotDelayTheEndThatItReveals() {
    endEpochs(1, 1);
    ahead.answer(new EndsRequest(new Epoch(2), BlockHeight.GENESIS));
    ahead.answer(new EndsRequest(Epoch.FIRST, BlockHeight.GENESIS));
    ahead.answer(new EndsRequest(Epoch.FIRST, BlockHeight.GENESIS));
    assertEquals(2, ahead.sent.size());
  }

  @Test
  void piecesThatNoQuorumCoversAreNotKept() {
    EpochEndProofChunker pieces = new EpochEndProofChunker(behind.epochs::isCertified);
    EpochEnd end = end(FIRST, committee(4), 600);
    Piece top = EpochEndProofChunker.piece(end, BlockHeight.GENESIS);
    QuorumCertificate qc = end.certificate();
    var unsigned =
        new QuorumCertificate(qc.leaf(), qc.view(), qc.epoch(), qc.signers(), Bytes.EMPTY);
    pieces.add(new Piece(unsigned, top.descending(), Optional.empty()));
    assertEquals(BlockHeight.GENESIS, pieces.below());

    pieces.add(top);
    BlockHeight reached = pieces.below();
    pieces.add(
        EpochEndProofChunker.piece(end, new BlockHeight(reached.value() - 1))); // Leaves a gap.
    pieces.add(new Piece(qc, top.descending().subList(0, 2), Optional.empty())); // Goes back.
    assertEquals(new BlockHeight(601 - Piece.MAX_LEAVES + 1), pieces.below());
  }

  @Test
  void anEndSignedByOthersIsRejected() throws DecodeException {
    Membership impostors = Membership.of(Genesis.of(committee(4, 5, 6, 7)));
    Piece forged = EpochEndProofChunker.piece(end(impostors, committee(4), 1), BlockHeight.GENESIS);
    behind.take(EpochChangeMessageCodec.encode(new Ends(new Epoch(2), List.of(forged))));
    assertEquals(Epoch.FIRST, behind.epochs.latest());
    assertTrue(behind.rejections.getFirst().contains("not from a quorum"));
  }

  @Test
  void b45_aCheckpointKeepsOutTheChainOfAFormerCommittee() throws IOException, DecodeException {
    Block real = end(FIRST, committee(6), 1).block();
    endEpochs(2, 1);
    Membership forged = ahead.epochs.history().latest();
    CommitProof snapshot =
        Chains.proof(forged, Chains.child(forged, forged.root(), 1, GENESIS.header()));
    Side careful = side(real.height(), real.commitment());
    ahead.exchange.onEpochSeen(peer(1), Epoch.FIRST);
    converse(careful);
    assertEquals(Epoch.FIRST, careful.epochs.latest());

    // A snapshot above the checkpoint needs the checkpoint among the ends.
    Block root = forged.root();
    assertTrue(knowingTheEnds(side(root.height(), root.commitment())).mayBeginAt(snapshot));
    assertFalse(knowingTheEnds(side(BlockHeight.GENESIS, real.commitment())).mayBeginAt(snapshot));
  }

  private EpochTable knowingTheEnds(Side side) {
    ahead.epochs.history().ends(Epoch.FIRST, 2).forEach(side.epochs::addDecided);
    return side.epochs;
  }

  private Side side(BlockHeight height, Hash leaf) throws IOException {
    return new Side(
        new EpochSettings(1, 1, Duration.ZERO, Optional.of(new Checkpoint(height, leaf))));
  }
}
