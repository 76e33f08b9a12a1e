package io.hotshot4j.core;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import io.hotshot4j.api.ForkException;
import io.hotshot4j.api.Timing;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeader;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CommitProof;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.QuorumCertificate;
import io.hotshot4j.api.types.TimeoutCertificate;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.message.BlockRequest;
import io.hotshot4j.core.message.Certificates;
import io.hotshot4j.core.message.Message;
import io.hotshot4j.core.message.Proposal;
import io.hotshot4j.core.message.RangeResponse;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/**
 * A replica lacks payloads, and the others go on certifying blocks on top of them. B-46: or on
 * another branch, which it must not choose for that.
 */
class MissingPayloadTest {
  private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();
  private static final long SECOND_NANOS = 1_000_000_000L;

  private final Fixture fixture = new Fixture(1, 1, 1, 1);
  private final Genesis genesis = fixture.genesis;

  @Test
  void allBelowTheLowestMissingOneIsDecided() {
    Replica replica = replicaWith(chain(1, 20, Set.of(3, 5)));
    assertEquals(2, decidedHeight(replica));
    replica.step(0, Fixture.available(new View(3), payload(3), Hash.ZERO));
    assertEquals(4, decidedHeight(replica));
    replica.step(0, Fixture.available(new View(5), payload(5), Hash.ZERO));
    assertEquals(18, decidedHeight(replica));
  }

  @Test
  void allAreAskedForAtOnce() {
    List<Block> chain = chain(1, 8, Set.of(3, 5));
    assertEquals(
        List.of(
            new BlockRequest(chain.get(2).commitment(), true),
            new BlockRequest(chain.get(4).commitment(), true)),
        sentAt(SECOND_NANOS, replicaWith(chain)));
  }

  /** The payload may be in transit for 3.5 s. */
  @Test
  void aLargePayloadHasTimeToArriveUntilItsBlockIsCertified() {
    Payload large = Payload.of(List.of(Transaction.ofUtf8("x".repeat(500_000))));
    BlockHeader header = Fixture.header(large, Hash.ZERO, 0);
    Block block = Block.extending(genesis.block().leaf(), new View(1), Epoch.FIRST, header);
    var request = new BlockRequest(block.commitment(), true);
    Replica waiting = replicaWith(List.of(block));
    assertFalse(sentAt(3 * SECOND_NANOS, waiting).contains(request));
    assertTrue(sentAt(4 * SECOND_NANOS, waiting).contains(request));
    Replica behind = replicaWith(List.of(block, fixture.child(block.leaf(), 2)));
    assertTrue(sentAt(SECOND_NANOS / 2, behind).contains(request));
  }

  private static List<Message> sentAt(long nanos, Replica replica) {
    List<Message> sent = new ArrayList<>();
    for (Effect effect : replica.step(nanos, new Input.PoolChanged(0))) {
      if (effect instanceof Effect.Send send) {
        sent.add(send.message());
      }
    }
    return sent;
  }

  /** Walking down from each block would cost up to 256 times as much. */
  @Test
  void aStepCostsInProportionToTheBlocksThatWait() {
    long few = bytesOfAStep(25);
    long many = bytesOfAStep(16 * 25);
    assertTrue(many < 32 * few, () -> few + " bytes, and " + many + " for 16 times the blocks");
  }

  @Test
  void aFinalBlockThatWaitsIsNotPassedOverForAnotherBranch() {
    Replica replica = replicaWithFirstBlockFinal();
    List<Block> other = chain(3, 5, Set.of());
    assertForks(() -> propose(replica, other));
  }

  @Test
  void aForkIsSeenWhileBothBranchesWait() {
    Replica replica = replicaWithFirstBlockFinal();
    List<Block> other = chain(3, 5, Set.of(3));
    assertForks(() -> propose(replica, other));
  }

  @Test
  void aFinalBlockThatWaitsIsNotPassedOverForARange() {
    Replica replica = replicaWithFirstBlockFinal();
    assertThrows(
        ForkException.class, () -> fixture.tell(replica, rangeOfFirst(chain(3, 4, Set.of()))));
  }

  /** The first block is final only as an ancestor of the second, which lies above the range. */
  @Test
  void norIsAFinalBlockAboveARangeOfALaterView() {
    List<Block> chain = chain(1, 1, Set.of(1));
    chain.add(fixture.child(chain.get(0).leaf(), 3));
    chain.add(fixture.child(chain.get(1).leaf(), 4));
    Replica replica = replicaWith(chain);
    fixture.tell(replica, new Certificates(qc(chain.get(2)), Optional.empty()));
    assertThrows(
        ForkException.class, () -> fixture.tell(replica, rangeOfFirst(chain(5, 6, Set.of()))));
  }

  @Test
  void aRangeBelowFinalBlocksOfItsOwnChainIsDecided() {
    List<Block> chain = chain(1, 8, Set.of(1, 2));
    Replica replica = replicaWith(chain);
    fixture.tell(replica, rangeOfFirst(chain));
    assertEquals(1, decidedHeight(replica));
  }

  @Test
  void theCertificateOfARangeIsEvidence() {
    Replica replica = replicaWithFirstBlockFinal();
    assertForks(() -> fixture.tell(replica, rangeOfFirst(chain(1, 2, Set.of()))));
  }

  @Test
  void aFinalBlockThatWaitsIsNotPassedOverForASnapshotOfItsHeight() {
    Replica replica = replicaWithFirstBlockFinal();
    List<Block> other = chain(3, 4, Set.of());
    Input restored = new Input.SnapshotRestored(other.getFirst(), proofOfFirst(other));
    assertThrows(ForkException.class, () -> replica.step(0, restored));
  }

  /** Without a certified child it was never final. */
  @Test
  void aCertifiedBlockThatWaitsMayBeLost() {
    List<Block> lost = chain(1, 1, Set.of(1));
    Replica replica = replicaWith(lost);
    fixture.tell(replica, new Certificates(qc(lost.getFirst()), Optional.empty()));
    List<Block> other = chain(3, 5, Set.of());
    propose(replica, other);
    assertEquals(other.getFirst(), replica.status().decided());
  }

  private static void assertForks(Runnable steps) {
    assertFalse(assertThrows(ForkException.class, steps::run).evidence().accusations().isEmpty());
  }

  private Replica replicaWithFirstBlockFinal() {
    List<Block> chain = chain(1, 2, Set.of(1));
    Replica replica = replicaWith(chain);
    fixture.tell(replica, new Certificates(qc(chain.get(1)), Optional.empty()));
    assertEquals(0, decidedHeight(replica));
    return replica;
  }

  private long bytesOfAStep(int blocks) {
    Replica replica = replicaWith(chain(1, blocks, Set.of(1)));
    replica.step(0, new Input.PoolChanged(0)); // Loads the classes.
    long before = THREADS.getCurrentThreadAllocatedBytes();
    replica.step(0, new Input.PoolChanged(0));
    long bytes = THREADS.getCurrentThreadAllocatedBytes() - before;
    assertEquals(blocks, replica.footprint().blocks());
    return bytes;
  }

  private static long decidedHeight(Replica replica) {
    return replica.status().decided().height().value();
  }

  private static Payload payload(int view) {
    return Payload.of(List.of(Transaction.ofUtf8("of view " + view)));
  }

  /** Blocks of views in a row, on top of the genesis. Those of some views have a payload. */
  private List<Block> chain(int first, int last, Set<Integer> withPayload) {
    List<Block> chain = new ArrayList<>();
    Block block = genesis.block();
    for (int view = first; view <= last; view++) {
      BlockHeader header =
          withPayload.contains(view)
              ? Fixture.header(payload(view), Hash.ZERO, 0)
              : genesis.header();
      block = Block.extending(block.leaf(), new View(view), Epoch.FIRST, header);
      chain.add(block);
    }
    return chain;
  }

  private Replica replicaWith(List<Block> chain) {
    Replica replica = fixture.replica(genesis.committee().member(0).key(), Timing.defaults());
    replica.step(0, new Input.Started());
    propose(replica, chain);
    return replica;
  }

  private void propose(Replica replica, List<Block> chain) {
    QuorumCertificate justify = genesis.quorumCertificate();
    for (Block block : chain) {
      fixture.tell(replica, proposal(block, justify));
      justify = qc(block);
    }
  }

  private Message rangeOfFirst(List<Block> chain) {
    Block first = chain.get(0);
    Bytes payload =
        first.header().payloadLength() == 0
            ? Bytes.EMPTY
            : payload((int) first.view().value()).encoded();
    return new RangeResponse(
        first.height(),
        List.of(new RangeResponse.Entry(first, payload)),
        Optional.of(proofOfFirst(chain)));
  }

  private CommitProof proofOfFirst(List<Block> chain) {
    return new CommitProof(List.of(chain.get(0).leaf()), chain.get(1).leaf(), qc(chain.get(1)));
  }

  private QuorumCertificate qc(Block block) {
    return fixture.qc(block.commitment(), block.view().value(), 1, 2, 3);
  }

  /** If it skips views, a quorum has given up the one before and named no higher certificate. */
  private Proposal proposal(Block block, QuorumCertificate justify) {
    View view = block.view();
    long before = view.value() - 1;
    Optional<TimeoutCertificate> tc =
        view.follows(justify.view())
            ? Optional.empty()
            : Optional.of(
                Fixture.tc(
                    before, justify, fixture.group(before, justify.view().value(), 1, 2, 3)));
    return fixture.proposal(block, justify, tc);
  }
}
