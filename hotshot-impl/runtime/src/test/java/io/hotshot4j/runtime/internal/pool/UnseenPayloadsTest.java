package io.hotshot4j.runtime.internal.pool;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.PoolLimits;
import io.hotshot4j.api.types.Availability;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeight;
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
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A pool in a network of 20 members, of which the first is the DA committee. */
class UnseenPayloadsTest {
  private static final List<PublicKey> KEYS =
      IntStream.range(10, 30).mapToObj(i -> new PublicKey(Bytes.ofUtf8("key " + i))).toList();
  private static final Genesis GENESIS =
      Genesis.of(Committee.ofEqualStake(KEYS)).withAvailability(Availability.committee(1));
  private static final PeerId PEER = KEYS.get(1).toPeerId();
  private static final Block FIRST =
      Block.extending(GENESIS.block().leaf(), new View(1), Epoch.FIRST, GENESIS.header());
  private static final Transaction ONE = Transaction.ofUtf8("one");
  private static final Transaction TWO = Transaction.ofUtf8("two");

  private static TransactionPool pool(boolean keeper, boolean retrieval) {
    return new TransactionPool(
        PoolLimits.defaults(),
        GENESIS,
        List.of(PEER),
        each -> 0,
        each -> Optional.empty(),
        keeper,
        retrieval);
  }

  private static List<Transaction> select(TransactionPool pool, Hash parent) {
    return pool.select(new View(2), parent, 100, 1 << 20);
  }

  private static List<Transaction> forward(TransactionPool pool, long view) {
    pool.onNextProposer(new View(view), true);
    return pool.takeForwards();
  }

  /** Decides and applies a block without its payload, and returns the heights to fetch. */
  private static List<Long> apply(TransactionPool pool, long height) {
    pool.unseen().onDecided(new BlockHeight(height), false);
    return pool.neededPayloads(new BlockHeight(height)).stream().map(BlockHeight::value).toList();
  }

  @Test
  void aPayloadThatArrivesAfterTheValidationIsLeftOutOfTheNextBlock() {
    TransactionPool pool = pool(true, true);
    pool.addForwarded(PEER, List.of(ONE, TWO));
    pool.onAccepted(FIRST, null);
    assertEquals(List.of(), select(pool, FIRST.commitment()));
    pool.onPayload(FIRST, Payload.of(List.of(ONE)));
    assertEquals(List.of(TWO), select(pool, FIRST.commitment()));
    assertEquals(1, pool.proposable());
  }

  @Test
  void aLeaderThatLacksAPayloadProposesOnlyWhatNoOtherLeaderHas() {
    TransactionPool pool = pool(false, true);
    pool.submit(ONE);
    forward(pool, 1);
    pool.submit(TWO);
    assertEquals(List.of(), apply(pool, 1));
    for (int turn = 0; turn < 5; turn++) {
      assertEquals(List.of(TWO), select(pool, Hash.ZERO));
    }
    pool.unseen().onRetrieved(new BlockHeight(1));
    assertEquals(List.of(ONE, TWO), select(pool, Hash.ZERO));
  }

  @Test
  void aMemberProposesItsOwnTransactionInTheEndIfNoOtherLeaderDoes() {
    TransactionPool pool = pool(false, false);
    pool.submit(ONE);
    apply(pool, 1);
    IntStream.range(1, 400).forEach(view -> forward(pool, view));
    assertEquals(List.of(), select(pool, Hash.ZERO));
    assertEquals(List.of(ONE), select(pool, Hash.ZERO));
  }

  @Test
  void withheldPayloadsHoldBackAMemberOfTheDaCommitteeForTwoTurnsOnly() {
    TransactionPool pool = pool(true, true);
    pool.addForwarded(PEER, List.of(ONE));
    apply(pool, 1);
    assertEquals(List.of(), select(pool, Hash.ZERO));
    assertEquals(List.of(), select(pool, Hash.ZERO));
    assertEquals(List.of(ONE), select(pool, Hash.ZERO));
  }

  @Test
  void aTransactionGoesToEveryNinthLeaderAndToTheDaCommitteeAndIsNeverDropped() {
    TransactionPool pool = pool(false, false);
    pool.submit(ONE);
    List<Integer> views =
        IntStream.rangeClosed(1, 400)
            .filter(view -> !forward(pool, view).isEmpty())
            .boxed()
            .toList();
    assertEquals(List.of(1, 10, 19, 20, 29, 38, 40), views.subList(0, 7));
    assertTrue(pool.contains(ONE.hash()));
  }

  @Test
  void aTransactionThatALatePayloadLacksIsForwardedAtOnce() {
    TransactionPool pool = pool(false, true);
    pool.submit(ONE);
    pool.submit(TWO);
    forward(pool, 1);
    assertEquals(List.of(), forward(pool, 5));
    pool.onDecided(new View(1), Payload.of(List.of(ONE)));
    assertEquals(List.of(TWO), pool.takeForwards());
  }

  @Test
  void aMemberOutsideTheDaCommitteeKeepsMostOfABacklogForItsOwnTurn() {
    TransactionPool pool = pool(false, true);
    pool.setLeads(true);
    IntStream.range(0, 20).forEach(i -> pool.submit(Transaction.ofUtf8(i + "x".repeat(40_000))));
    IntStream.range(1, 100).forEach(view -> forward(pool, view));
    apply(pool, 1);
    assertEquals(13, select(pool, Hash.ZERO).size());
  }

  @Test
  void withoutRetrievalPayloadsAreFetchedOnlyWhileAnOwnTransactionMayBeInThem() {
    TransactionPool pool = pool(false, false);
    pool.addForwarded(PEER, List.of(TWO));
    assertEquals(List.of(), apply(pool, 1));
    pool.submit(ONE);
    forward(pool, 2);
    assertEquals(List.of(2L), apply(pool, 2));
    assertEquals(List.of(3L), apply(pool, 3));
    pool.onDecided(new View(3), Payload.of(List.of(ONE)));
    assertEquals(List.of(), apply(pool, 4));
  }

  /** Leaders ignore a transaction that is decided, so no later block shows that it is. */
  @Test
  void anOverdueTransactionIsLookedForAroundTheStartAndInTheLatestBlocks() {
    TransactionPool pool = pool(false, false);
    IntStream.range(1_000, 9_000).forEach(height -> apply(pool, height));
    pool.submit(ONE);
    IntStream.range(1, 400).forEach(view -> forward(pool, view));

    List<Long> needed = apply(pool, 9_000);
    assertEquals(2 * UnseenPayloads.KEPT + UnseenPayloads.BEFORE_START, needed.size());
    assertTrue(needed.containsAll(List.of(999L, 1_000L, 2_000L, 8_000L, 9_000L)));
    assertEquals(List.of(9_001L), apply(pool, 9_001));
  }
}
