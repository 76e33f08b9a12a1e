package io.hotshot4j.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.NodeState;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeader;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CommitProof;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.QuorumCertificate;
import io.hotshot4j.api.types.Statement;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.message.BlockRequest;
import io.hotshot4j.core.message.BlockResponse;
import io.hotshot4j.core.message.Certificates;
import io.hotshot4j.core.message.DaProposal;
import io.hotshot4j.core.message.Proposal;
import io.hotshot4j.core.message.RangeRequest;
import io.hotshot4j.core.message.RangeResponse;
import io.hotshot4j.runtime.internal.wire.WireLimits;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** One node, and three members that the test plays. */
class LatePayloadTest {
  /** With smaller blocks as many bytes are held all the same. */
  private static final int BLOCK_BYTES = WireLimits.FORWARD_BYTES;

  private final TestNetwork network =
      TestNetwork.of(4, genesis -> genesis.withMaxBlockBytes(BLOCK_BYTES));
  private final Payload payload = full(0);
  private final Block first = on(network.genesis.block(), 1, Payload.EMPTY);
  private final Block late = on(first, 2, payload);
  private final Block child = on(late, 3, Payload.EMPTY);
  private volatile boolean given;

  /** As large as a payload may be. */
  private static Payload full(int number) {
    byte[] bytes =
        new byte[BLOCK_BYTES - Payload.of(List.of(Transaction.ofUtf8(""))).encoded().length()];
    bytes[0] = (byte) number;
    return Payload.of(List.of(Transaction.of(Bytes.wrap(bytes))));
  }

  private static Block on(Block parent, long view, Payload payload) {
    BlockHeader header =
        new BlockHeader(
            payload.merkleRoot(),
            payload.encoded().length(),
            payload.transactions().size(),
            Hash.ZERO,
            0,
            parent.header().stateCommitment(),
            Bytes.EMPTY);
    return Block.extending(parent.leaf(), new View(view), Epoch.FIRST, header);
  }

  private QuorumCertificate certify(Block block) {
    return Forgery.certificate(network, block.view(), block.commitment());
  }

  private Proposal propose(Block block, QuorumCertificate justify) {
    Statement statement =
        Statement.proposal(network.genesis.domain(), Epoch.FIRST, block.view(), block.commitment());
    int leader = (int) block.view().value() % 4;
    return new Proposal(
        block.view(),
        block,
        justify,
        Optional.empty(),
        Forgery.signature(network, leader, statement));
  }

  /** The highest certificate is of this view from then on; what came before has been read. */
  private void moveTo(ScriptedPeer<?> member, long view) {
    Hash leaf = payload.merkleRoot(); // Any will do.
    member.say(
        new Certificates(Forgery.certificate(network, new View(view), leaf), Optional.empty()));
    Await.until(
        "a certificate of view " + view,
        () -> network.node(0).status().highQcView().value() >= view);
  }

  @Test
  @DisplayName("a leader that floods a node with payloads and then sends an old block stops nobody")
  @Tag("slow")
  void aBlockWhosePayloadHadToMakeRoomIsFetchedWhole() {
    try (network;
        ScriptedPeer<BlockRequest> one = member(1);
        ScriptedPeer<BlockRequest> two = member(2);
        ScriptedPeer<BlockRequest> three = member(3)) {
      network.start(0);
      one.say(propose(first, network.genesis.quorumCertificate()));
      two.say(new DaProposal(late.view(), payload.encoded()));
      three.say(propose(child, certify(late)));
      three.say(new Certificates(certify(child), Optional.empty()));
      moveTo(three, 7);
      flood(one, 1, 5, 9);
      moveTo(one, 8);
      flood(three, 3, 7, 11);
      moveTo(three, 9);
      flood(two, 6, 10);
      two.say(new DaProposal(late.view(), full(100).encoded()));
      two.say(new DaProposal(late.view(), full(101).encoded()));
      two.say(propose(late, certify(first)));
      given = true;
      String text = payload.transactions().getFirst().utf8();
      Await.until(
          () -> "the late block is decided, " + network,
          () -> network.ledger(0).transactions.equals(List.of(text)));
      assertEquals(NodeState.RUNNING, network.node(0).status().state());
    }
  }

  /** Its payload is in the storage only by the time it is decided. */
  @Test
  @Tag("slow")
  @DisplayName("a final block that the disk does not give back is fetched from other members")
  void aDiskThatCannotBeReadStopsNobody() {
    MisreadingStorage storage = new MisreadingStorage();
    try (network;
        ScriptedPeer<RangeRequest> one = keeper(1);
        ScriptedPeer<RangeRequest> two = keeper(2);
        ScriptedPeer<RangeRequest> three = keeper(3)) {
      network.start(0, new Ledger(), storage);
      one.say(propose(first, network.genesis.quorumCertificate()));
      two.say(new DaProposal(late.view(), payload.encoded()));
      two.say(propose(late, certify(first)));
      Await.until("the block is stored", () -> storage.block(late.commitment()).isPresent());
      moveTo(three, 7);
      flood(one, 1, 5, 9);
      moveTo(one, 8);
      flood(three, 3, 7, 11);
      moveTo(three, 9);
      flood(two, 6, 10);
      two.say(new DaProposal(late.view(), full(100).encoded()));
      two.say(new DaProposal(late.view(), full(101).encoded()));
      moveTo(two, 10);
      storage.broken = true;
      three.say(propose(child, certify(late)));
      three.say(new Certificates(certify(child), Optional.empty()));
      String text = payload.transactions().getFirst().utf8();
      Await.until(
          () -> "the block is decided, " + network,
          () -> network.ledger(0).transactions.equals(List.of(text)));
      assertTrue(storage.refused > 0, "the payload was still in memory");
      assertEquals(NodeState.RUNNING, network.node(0).status().state());
    }
  }

  /** A member that has decided the block. */
  private ScriptedPeer<RangeRequest> keeper(int index) {
    RangeResponse range =
        new RangeResponse(
            late.height(),
            List.of(new RangeResponse.Entry(late, payload.encoded())),
            Optional.of(new CommitProof(List.of(late.leaf()), child.leaf(), certify(child))));
    return new ScriptedPeer<>(
        network,
        index,
        RangeRequest.class,
        request -> request.from().equals(late.height()) ? Optional.of(range) : Optional.empty());
  }

  /** As many full payloads as a leader may send for each of these views. */
  private static void flood(ScriptedPeer<?> leader, int... views) {
    for (int view : views) {
      for (int i = 0; i < 3; i++) {
        leader.say(new DaProposal(new View(view), full(3 * view + i).encoded()));
      }
    }
  }

  /** A member that gives away the late block once it may. */
  private ScriptedPeer<BlockRequest> member(int index) {
    return new ScriptedPeer<>(
        network,
        index,
        BlockRequest.class,
        request ->
            given && request.leaf().equals(late.commitment())
                ? Optional.of(new BlockResponse(late, certify(first), payload.encoded()))
                : Optional.empty());
  }
}
