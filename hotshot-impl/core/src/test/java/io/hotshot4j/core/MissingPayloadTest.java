package io.hotshot4j.core;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import io.hotshot4j.api.Timing;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeader;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.QuorumCertificate;
import io.hotshot4j.api.types.Statement;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.message.Proposal;
import io.hotshot4j.core.verify.Verification;
import io.hotshot4j.transport.PeerId;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A replica lacks one payload, and the others go on certifying blocks on top of it. */
class MissingPayloadTest {
  private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();
  private static final Payload MISSING = Payload.of(List.of(Transaction.ofUtf8("late")));

  private final Fixture fixture = new Fixture(1, 1, 1, 1);
  private final Genesis genesis = fixture.genesis;

  @Test
  void allBelowItIsDecided() {
    assertEquals(4, decidedHeight(replica(5, 20)));
  }

  @Test
  void allAboveItIsDecidedWhenItComes() {
    Replica replica = replica(5, 20);
    replica.step(0, Fixture.available(new View(5), MISSING, Hash.ZERO));
    assertEquals(18, decidedHeight(replica));
  }

  /** A look at the way down from each of the blocks costs 256 times as much. */
  @Test
  void aStepCostsInProportionToTheBlocksThatWait() {
    long few = bytesOfAStep(replica(1, 25));
    long many = bytesOfAStep(replica(1, 16 * 25));
    assertTrue(many < 32 * few, () -> few + " bytes, and " + many + " for 16 times the blocks");
  }

  private static long bytesOfAStep(Replica replica) {
    replica.step(0, new Input.PoolChanged(0)); // Loads the classes.
    long before = THREADS.getCurrentThreadAllocatedBytes();
    replica.step(0, new Input.PoolChanged(0));
    return THREADS.getCurrentThreadAllocatedBytes() - before;
  }

  private static long decidedHeight(Replica replica) {
    return replica.status().decided().height().value();
  }

  /** One that has the proposals of so many views in a row. That of one view has a payload. */
  private Replica replica(int withPayload, int views) {
    Replica replica = fixture.replica(genesis.committee().member(0).key(), Timing.defaults());
    replica.step(0, new Input.Started());
    PeerId from = genesis.committee().member(1).key().toPeerId();
    Block block = genesis.block();
    QuorumCertificate justify = genesis.quorumCertificate();
    for (int view = 1; view <= views; view++) {
      BlockHeader header =
          view == withPayload ? Fixture.header(MISSING, Hash.ZERO, 0) : genesis.header();
      block = Block.extending(block.leaf(), new View(view), Epoch.FIRST, header);
      var passed = (Verification.Passed) fixture.verifier().check(from, proposal(block, justify));
      replica.step(0, new Input.Received(passed.message()));
      justify = fixture.qc(block.commitment(), view, 1, 2, 3);
    }
    return replica;
  }

  private Proposal proposal(Block block, QuorumCertificate justify) {
    View view = block.view();
    Statement said = Statement.proposal(genesis.domain(), Epoch.FIRST, view, block.commitment());
    int leader = (int) (view.value() % genesis.committee().size());
    return new Proposal(view, block, justify, Optional.empty(), fixture.sign(leader, said));
  }
}
