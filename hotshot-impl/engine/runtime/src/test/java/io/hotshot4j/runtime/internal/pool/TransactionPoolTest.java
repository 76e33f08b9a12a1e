package io.hotshot4j.runtime.internal.pool;

import static io.hotshot4j.runtime.internal.pool.Pools.REMEMBERED;
import static io.hotshot4j.runtime.internal.pool.Pools.blockAt;
import static io.hotshot4j.runtime.internal.pool.Pools.forwardOf;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.PoolLimits;
import io.hotshot4j.api.SubmitResult;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeader;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.api.types.View;
import io.hotshot4j.transport.PeerId;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class TransactionPoolTest {
  private static final Genesis GENESIS =
      Genesis.of(Committee.ofEqualStake(List.of(new PublicKey(Bytes.ofUtf8("only")))))
          .withMaxBlockBytes(200_000);
  private static final PeerId PEER = PeerId.of(new byte[] {7});
  private static final View VIEW = new View(1);
  private static final Block ROOT = GENESIS.block();

  private final TransactionPool pool = pool(new PoolLimits(100, 1_000_000, 150_000));

  private static TransactionPool pool(PoolLimits limits) {
    return new TransactionPool(
        limits,
        REMEMBERED,
        GENESIS,
        List.of(PEER),
        _ -> 0,
        _ -> Optional.empty(),
        true,
        true,
        () -> 0);
  }

  private static Transaction tx(int number) {
    return Transaction.ofUtf8("transaction " + number);
  }

  private static Block block(View view, Block parent, Payload payload) {
    BlockHeader header =
        new BlockHeader(
            payload.merkleRoot(),
            payload.encoded().length(),
            payload.transactions().size(),
            Hash.ZERO,
            0,
            Hash.ZERO,
            Bytes.EMPTY);
    return Block.extending(parent.leaf(), view, Epoch.FIRST, header);
  }

  @Test
  void answersSayWhatBecameOfATransaction() {
    assertEquals(SubmitResult.ACCEPTED, pool.submit(tx(1)));
    assertEquals(SubmitResult.DUPLICATE, pool.submit(tx(1)));
    assertTrue(pool.contains(tx(1).hash()));
    assertFalse(pool.contains(tx(99).hash()));
    assertEquals(
        SubmitResult.TOO_LARGE, pool.submit(Transaction.of(Bytes.wrap(new byte[150_001]))));
    IntStream.range(2, 101).forEach(i -> pool.submit(tx(i)));
    assertEquals(SubmitResult.POOL_FULL, pool.submit(tx(101)));
    assertEquals(SubmitResult.POOL_FULL, pool.submit(tx(1)), "nothing is looked up for no room");
    assertEquals(100, pool.size());
  }

  @Test
  void aNonMemberEvictsOnlyItsOwnTransactions() {
    PeerId flooder = PeerId.of(new byte[] {8});
    List<Transaction> flood = IntStream.range(1, 2_001).mapToObj(TransactionPoolTest::tx).toList();
    pool.addForwarded(flooder, forwardOf(flood.subList(0, 1_000)));
    pool.addForwarded(PeerId.of(new byte[] {9}), forwardOf(List.of(tx(0))));
    pool.addForwarded(flooder, forwardOf(flood.subList(1_000, 2_000)));
    List<Transaction> kept = pool.select(VIEW, ROOT, 2_000, 100_000);
    assertTrue(kept.contains(tx(0)) && kept.contains(tx(2_000)), kept::toString);
    assertTrue(kept.size() <= 64, kept.size() + " are kept");
  }

  /** A frame of many megabytes may bring a single byte that is kept. */
  @Test
  void aForwardedTransactionDoesNotKeepItsFrame() {
    byte[] frame = new byte[100_000];
    Transaction part = Transaction.of(Bytes.wrap(frame, 5, 10));
    pool.addForwarded(PEER, forwardOf(List.of(part)));
    Transaction kept = pool.select(VIEW, ROOT, 1, 100_000).getFirst();
    assertEquals(part, kept);
    Arrays.fill(frame, (byte) 1);
    assertEquals(Bytes.wrap(new byte[10]), kept.bytes());
  }

  @Test
  void whatIsForwardedGoesAgainUntilItIsInABlock() {
    pool.submit(tx(1));
    pool.onNextProposer(new View(1), true);
    assertEquals(List.of(tx(1)), pool.takeForwards().transactions());
    assertFalse(pool.hasForwards());
    pool.repeatForwards();
    assertEquals(List.of(tx(1)), pool.takeForwards().transactions());
    Payload payload = Payload.of(List.of(tx(1)));
    pool.onAccepted(block(new View(1), GENESIS.block(), payload), payload);
    pool.repeatForwards();
    assertFalse(pool.hasForwards());
  }

  @Test
  void whatComesAfterItsBlockIsNotPending() {
    Payload payload = Payload.of(List.of(tx(1)));
    pool.onAccepted(block(new View(1), GENESIS.block(), payload), payload);
    pool.addForwarded(PEER, forwardOf(List.of(tx(1))));
    assertEquals(1, pool.size());
    assertEquals(0, pool.proposable());
    pool.onViewFailed(new View(1));
    assertEquals(1, pool.proposable());
  }

  @Test
  void whatWentIntoAnOwnBlockIsNotForwardedToTheNextProposerToo() {
    pool.submit(tx(1));
    pool.onNextProposer(new View(1), false);
    assertEquals(List.of(tx(1)), pool.select(new View(1), ROOT, 10, 100_000));
    pool.onNextProposer(new View(2), true);
    assertFalse(pool.hasForwards());
    pool.onNextProposer(new View(3), true);
    assertEquals(List.of(tx(1)), pool.takeForwards().transactions());
  }

  @Test
  void bytesAreBounded() {
    //
    TransactionPool small = pool(new PoolLimits(100, 10, 10));
    assertEquals(SubmitResult.ACCEPTED, small.submit(Transaction.ofUtf8("12345678")));
    assertEquals(SubmitResult.POOL_FULL, small.submit(Transaction.ofUtf8("abc")));
    assertEquals(8, small.bytes());
  }

  /** By the first letter. */
  private static TransactionPool shared(PoolLimits limits) {
    return new TransactionPool(
        limits,
        REMEMBERED,
        GENESIS,
        List.of(PEER),
        transaction -> transaction.utf8().startsWith("nobody") ? 0 : transaction.utf8().charAt(0),
        _ -> Optional.empty(),
        true,
        true,
        () -> 0);
  }

  private static long flood(TransactionPool pool, String sender) {
    return IntStream.range(0, 1_000)
        .mapToObj(i -> pool.submit(Transaction.ofUtf8(sender + String.format("%03d", i))))
        .filter(result -> result == SubmitResult.ACCEPTED)
        .count();
  }

  @Test
  void aFloodByOneLeavesRoomForTheOthers() {
    //
    TransactionPool pool = shared(new PoolLimits(100, 1_000_000, 1_000));
    assertEquals(75, flood(pool, "a"));
    assertEquals(SubmitResult.POOL_FULL, pool.submit(Transaction.ofUtf8("a more")));
    assertEquals(19, flood(pool, "b"));
    assertEquals(SubmitResult.ACCEPTED, pool.submit(Transaction.ofUtf8("c, who is quiet")));
    assertEquals(SubmitResult.ACCEPTED, pool.submit(Transaction.ofUtf8("d, as well")));
  }

  @Test
  void aFloodOfBytesIsBoundedToo() {
    //
    TransactionPool pool = shared(new PoolLimits(1_000_000, 4_000, 1_000));
    assertEquals(750, flood(pool, "a"), "of four bytes each");
    assertEquals(SubmitResult.ACCEPTED, pool.submit(Transaction.ofUtf8("b".repeat(500))));
  }

  @Test
  void roomComesBackWithWhatIsDecided() {
    TransactionPool pool = shared(new PoolLimits(100, 1_000_000, 1_000));
    assertEquals(75, flood(pool, "a"));
    pool.onDecided(blockAt(VIEW.value()), Payload.of(pool.select(VIEW, ROOT, 100, 100_000)));
    assertEquals(0, pool.size());
    assertEquals(75, flood(pool, "a"));
  }

  /** What a peer forwarded counts against the peer until a client here submits it, too. */
  @Test
  void aForwardedTransactionCountsOnceItIsSubmitted() {
    TransactionPool pool = shared(new PoolLimits(4, 1_000_000, 1_000));
    pool.addForwarded(PEER, forwardOf(List.of(Transaction.ofUtf8("a000"))));
    assertEquals(3, flood(pool, "a"));
    assertEquals(SubmitResult.ACCEPTED, pool.submit(Transaction.ofUtf8("b")));
  }

  @Test
  void whatIsNobodysIsBoundedByThePoolAlone() {
    assertEquals(100, flood(shared(new PoolLimits(100, 1_000_000, 1_000)), "nobody"));
  }

  @Test
  void theOldestThatFitAreSelected() {
    IntStream.range(0, 10).forEach(i -> pool.submit(tx(i)));
    assertEquals(List.of(tx(0), tx(1), tx(2)), pool.select(VIEW, ROOT, 3, 100_000));
    int room = 4 + 2 * Payload.encodedLength(tx(0));
    assertEquals(List.of(tx(0), tx(1)), pool.select(VIEW, ROOT, 100, room));
  }

  /** or a block's worth that the application never takes would stop everything else. */
  @Test
  void whatAnApplicationPassesOverGoesBehindAllOthers() {
    IntStream.range(0, 6).forEach(i -> pool.submit(tx(i)));
    pool.onBuilt(List.of(tx(0), tx(1), tx(2)), Payload.of(List.of(tx(1))));
    assertEquals(List.of(tx(1), tx(2), tx(3)), pool.select(VIEW, ROOT, 3, 100_000));
    pool.onBuilt(List.of(tx(1), tx(2), tx(3)), Payload.EMPTY);
    assertEquals(
        List.of(tx(4), tx(5), tx(0), tx(1), tx(2), tx(3)), pool.select(VIEW, ROOT, 9, 100_000));
    assertEquals(6, pool.size());
  }

  /**
   * Or a single useless transaction would make the members propose one empty block after another.
   */
  @Test
  void nobodyHurriesForWhatLedToAnEmptyBlock() {
    pool.submit(tx(1));
    pool.submit(tx(2));
    pool.onBuilt(List.of(tx(1), tx(2)), Payload.EMPTY);
    assertEquals(0, pool.proposable());
    pool.submit(tx(3));
    assertEquals(1, pool.proposable());

    Payload others = Payload.of(List.of(tx(1)));
    Block block = block(new View(1), GENESIS.block(), others);
    pool.onAccepted(block, others);
    assertEquals(1, pool.proposable());
    pool.onViewFailed(new View(1));
    assertEquals(2, pool.proposable(), "somebody took it, and it has to go again");
    pool.onDecided(blockAt(2), Payload.of(List.of(tx(2), tx(3))));
    assertEquals(1, pool.proposable());
  }

  @Test
  void whatIsInTheUndecidedChainBelowIsLeftOut() {
    IntStream.range(0, 4).forEach(i -> pool.submit(tx(i)));
    Payload payload = Payload.of(List.of(tx(0), tx(1)));
    Block first = block(new View(1), GENESIS.block(), payload);
    pool.onAccepted(first, payload);
    assertEquals(2, pool.proposable(), "what is in a block does not wait any more");
    assertEquals(List.of(tx(2), tx(3)), pool.select(VIEW, first, 10, 100_000));
    assertEquals(
        4,
        pool.select(VIEW, ROOT, 10, 100_000).size(),
        "a fork that abandons the block has it again");
    pool.submit(tx(9));
    assertEquals(List.of(tx(2), tx(3), tx(9)), pool.select(VIEW, first, 10, 100_000));
  }

  @Test
  void anAbandonedProposalLeavesEverythingPending() {
    IntStream.range(0, 4).forEach(i -> pool.submit(tx(i)));
    Payload abandoned = Payload.of(List.of(tx(0), tx(1)));
    pool.onAccepted(block(new View(1), GENESIS.block(), abandoned), abandoned);
    pool.onViewFailed(new View(1));
    assertEquals(4, pool.proposable());
    Payload decided = Payload.of(List.of(tx(1), tx(2)));
    pool.onAccepted(block(new View(2), GENESIS.block(), decided), decided);
    pool.onDecided(blockAt(2), decided);
    assertEquals(List.of(tx(0), tx(3)), pool.select(VIEW, ROOT, 10, 100_000));
    assertEquals(2, pool.proposable());
  }

  @Test
  void whatWasDecidedLatelyIsADuplicate() {
    Payload decided = Payload.of(List.of(tx(1)));
    pool.onDecided(blockAt(1), decided);
    assertEquals(SubmitResult.DUPLICATE, pool.submit(tx(1)));
    pool.addForwarded(PEER, forwardOf(List.of(tx(1))));
    assertEquals(0, pool.size());
  }

  @Test
  void forwardedOnesNeverDisplaceOwnOnes() {
    IntStream.range(0, 100).forEach(i -> pool.submit(tx(i)));
    pool.addForwarded(PEER, forwardOf(IntStream.range(1000, 2000).mapToObj(i -> tx(i)).toList()));
    assertEquals(100 + 64, pool.size(), "a share of its own, the latest of it");
    List<Transaction> all = pool.select(VIEW, ROOT, 1000, 200_000);
    assertTrue(all.contains(tx(99)));
    assertTrue(all.contains(tx(1999)));
    assertFalse(all.contains(tx(1000)));
  }

  @Test
  void anOwnSubmissionOfAForwardedOneIsKept() {
    pool.addForwarded(PEER, forwardOf(List.of(tx(1))));
    assertEquals(SubmitResult.ACCEPTED, pool.submit(tx(1)));
    pool.addForwarded(PEER, forwardOf(IntStream.range(1000, 2000).mapToObj(i -> tx(i)).toList()));
    assertTrue(pool.select(VIEW, ROOT, 1000, 200_000).contains(tx(1)));
  }

  @Test
  void ofEachViewABudgetIsForwarded() {
    pool.submit(tx(0));
    pool.onNextProposer(new View(1), true);
    pool.submit(tx(1));
    assertTrue(pool.hasForwards());
    assertEquals(
        List.of(tx(0), tx(1)),
        pool.takeForwards().transactions(),
        "what was there, then what comes");
    assertFalse(pool.hasForwards());
    pool.submit(Transaction.of(Bytes.wrap(new byte[65_000])));
    pool.submit(Transaction.of(Bytes.wrap(new byte[64_000])));
    assertEquals(1, pool.takeForwards().transactions().size(), "the budget is spent");
    pool.onNextProposer(new View(1), true);
    assertFalse(pool.hasForwards(), "the same proposer again");
    pool.onNextProposer(new View(2), true);
    assertEquals(
        1,
        pool.takeForwards().transactions().size(),
        "a new budget, for what was not forwarded just before");
    pool.onNextProposer(new View(3), true);
    assertEquals(
        3, pool.takeForwards().transactions().size(), "again one view later, the oldest first");
    pool.onNextProposer(new View(4), false);
    pool.submit(tx(5));
    assertFalse(pool.hasForwards(), "this node proposes itself");
  }

  @Test
  void aTransactionLongerThanTheBudgetIsForwardedAlone() {
    Transaction large = Transaction.of(Bytes.wrap(new byte[100_000]));
    pool.submit(large);
    pool.submit(tx(1));
    pool.onNextProposer(new View(1), true);
    assertEquals(List.of(large), pool.takeForwards().transactions());
  }

  @Test
  void forwardedOnesAreNotForwardedAgain() {
    pool.addForwarded(PEER, forwardOf(List.of(tx(1))));
    pool.onNextProposer(new View(1), true);
    assertFalse(pool.hasForwards());
  }

  @Test
  void afterAFailedViewTheNextProposerGetsItAtOnce() {
    pool.submit(tx(1));
    pool.onNextProposer(new View(1), true);
    pool.takeForwards().transactions();
    pool.onViewFailed(new View(1));
    pool.onNextProposer(new View(2), true);
    assertEquals(List.of(tx(1)), pool.takeForwards().transactions());
    pool.onNextProposer(new View(3), true);
    assertFalse(pool.hasForwards());
  }

  /** R-01, T-12: a million transactions, of which as many are kept as are allowed. */
  @Test
  void aBacklogOfAMillionStaysWithinItsBounds() {
    TransactionPool busy = pool(new PoolLimits(1_000, 1_000_000, 100_000));
    int accepted = 0;
    for (int i = 0; i < 1_000_000; i++) {
      accepted += busy.submit(tx(i)) == SubmitResult.ACCEPTED ? 1 : 0;
    }
    assertEquals(1_000, accepted);
    assertEquals(1_000, busy.size());
    assertTrue(busy.bytes() < 1_000_000);
    List<Transaction> first = busy.select(VIEW, ROOT, 10_000, 1_000_000);
    assertEquals(
        IntStream.range(0, 1_000).mapToObj(TransactionPoolTest::tx).toList(),
        first,
        "I-18: the oldest first");
  }

  @Test
  void aForwardedTransactionIsHashedOnce() {
    Transaction forwarded = tx(1);
    pool.addForwarded(PEER, forwardOf(List.of(forwarded)));
    assertSame(forwarded.hash(), pool.select(VIEW, ROOT, 1, 100_000).getFirst().hash());
  }
}
