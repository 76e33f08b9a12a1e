package io.hotshot4j.core;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeader;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CommitProof;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.QuorumCertificate;
import io.hotshot4j.api.types.TimeoutCertificate;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.message.Message;
import io.hotshot4j.core.message.RangeResponse;
import io.hotshot4j.core.safety.SafetyRecord;
import io.hotshot4j.core.verify.MessageVerifier;
import io.hotshot4j.core.verify.Verification;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A block is stored once, and only if its payload is held beside the log. */
class StoredPayloadsTest {
  private static final int[] QUORUM = {0, 1, 3};

  private final Fixture fixture = new Fixture(1, 1, 1, 1);
  private final Genesis genesis = fixture.genesis;
  private final QuorumCertificate root = genesis.quorumCertificate();
  private final MessageVerifier verifier = fixture.verifier();
  private final Hash payload = Fixture.hash("payload");
  private final Block first = on(genesis.block(), 1, 1);
  private final List<Block> stored = new ArrayList<>();
  private final List<Block> decided = new ArrayList<>();

  private Block on(Block parent, long view, int transactions) {
    BlockHeader header =
        transactions == 0
            ? genesis.header()
            : new BlockHeader(payload, 9, transactions, Hash.ZERO, 0, Hash.ZERO, Bytes.EMPTY);
    return Block.extending(parent.leaf(), new View(view), Epoch.FIRST, header);
  }

  private Replica replica(List<Recovered.Undecided> undecided) {
    return new Replica(
        ReplicaConfig.of(
            Membership.of(genesis),
            genesis.committee().member(0).key(),
            true,
            Fixture.fastTiming(),
            fixture.crypto),
        new Recovered(
            SafetyRecord.initial(root),
            genesis.block(),
            Optional.empty(),
            undecided,
            Optional.empty()));
  }

  private void step(Replica replica, Input input) {
    for (Effect effect : replica.step(0, input)) {
      if (effect instanceof Effect.StoreBlock store) {
        stored.add(store.block());
      } else if (effect instanceof Effect.Decide decide) {
        decide.blocks().forEach(each -> decided.add(each.block()));
      }
    }
  }

  private void hear(Replica replica, int from, Message message) {
    Verification checked =
        verifier.check(genesis.committee().member(from).key().toPeerId(), message);
    step(replica, new Input.Received(((Verification.Passed) checked).message()));
  }

  private void propose(
      Replica replica, Block block, QuorumCertificate justify, Optional<TimeoutCertificate> tc) {
    int leader = (int) block.view().value() % 4;
    hear(replica, leader, fixture.proposal(block, justify, tc));
  }

  private QuorumCertificate certify(Block block) {
    return fixture.qc(block.commitment(), block.view().value(), QUORUM);
  }

  /** What the log has belongs to its own block; memory has nothing after a restart. */
  @Test
  void afterARestartAnotherBlockWithTheSamePayloadNeedsItAnew() {
    Replica replica = replica(List.of(new Recovered.Undecided(first, root, true)));
    step(replica, new Input.Started());
    Block second = on(genesis.block(), 2, 2);
    propose(replica, second, root, Optional.of(Fixture.tc(1, root, fixture.group(1, 0, QUORUM))));
    assertEquals(List.of(), stored);
    step(replica, new Input.PayloadAvailable(second.view(), payload, Hash.ZERO, 9, 2));
    assertEquals(List.of(second), stored);
  }

  /** Its payload may have made room since. */
  @Test
  void aRangeDoesNotStoreABlockAgain() {
    Replica replica = replica(List.of());
    step(replica, new Input.Started());
    step(replica, new Input.PayloadAvailable(first.view(), payload, Hash.ZERO, 9, 1));
    propose(replica, first, root, Optional.empty());
    assertEquals(List.of(first), stored);
    Block child = on(first, 2, 0);
    hear(
        replica,
        3,
        new RangeResponse(
            first.height(),
            List.of(new RangeResponse.Entry(first, Bytes.EMPTY)),
            Optional.of(new CommitProof(List.of(first.leaf()), child.leaf(), certify(child)))));
    assertEquals(List.of(first), decided);
    assertEquals(List.of(first), stored);
  }
}
