package io.hotshot4j.runtime.internal.pool;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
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
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A pool in a network of 20 members, of which the first is the DA committee. */
class UnretrievedPayloadsTest {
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
        retrieval,
        () -> 0);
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
    return needed(pool, height);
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
    pool.unseen().onRetrieved(new BlockHeight(1), 0);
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
  void aMemberOfTheDaCommitteeWaitsForPayloadsThatAreArriving() {
    TransactionPool pool = pool(true, true);
    pool.addForwarded(PEER, List.of(ONE, TWO));
    miss(pool, 1, 30);
    for (int height = 1; height < 30; height++) {
      assertEquals(List.of(), select(pool, Hash.ZERO));
      retrieve(pool, height);
    }
    pool.onDecided(new View(1), Payload.of(List.of(ONE)));
    retrieve(pool, 30);
    assertEquals(List.of(TWO), select(pool, Hash.ZERO));
  }

  @ParameterizedTest(name = "retrieval {0}")
  @ValueSource(booleans = {true, false})
  void anOverdueTransactionWaitsForPayloadsThatAreArriving(boolean retrieval) {
    TransactionPool pool = pool(false, retrieval);
    pool.submit(ONE);
    IntStream.range(1, 400).forEach(view -> forward(pool, view));
    miss(pool, 1, 30);
    for (int height = 1; height <= 30; height++) {
      assertEquals(List.of(), select(pool, Hash.ZERO));
      retrieve(pool, height);
    }
    assertEquals(List.of(ONE), select(pool, Hash.ZERO));
  }

  @Test
  void aPayloadIsAwaitedHoweverManyBlocksFollow() {
    TransactionPool pool = pool(true, true);
    pool.addForwarded(PEER, List.of(ONE));
    miss(pool, 1, 1);
    pool.unseen().onDecided(new BlockHeight(5_000), true);
    assertEquals(100, emptyTurns(pool, 100, () -> {}));
  }

  @Test
  void payloadsThatNobodySuppliesHoldTransactionsBackForTwoTurnsOnly() {
    TransactionPool pool = pool(true, true);
    pool.addForwarded(PEER, List.of(ONE));
    miss(pool, 1, 30);
    for (int height = 1; height <= RetrievalProposalGate.MAX_FAILURES; height++) {
      assertEquals(List.of(), select(pool, Hash.ZERO), "the link may have been jammed");
      pool.unseen().onUnsupplied(new BlockHeight(height));
    }
    assertEquals(2, emptyTurns(pool, 100, () -> {}));
  }

  @Test
  void oneLostPayloadHoldsTransactionsBackForTwoTurnsOnly() {
    TransactionPool pool = pool(true, true);
    pool.addForwarded(PEER, List.of(ONE));
    miss(pool, 1, 1);
    pool.unseen().onUnsupplied(new BlockHeight(1));
    assertEquals(2, emptyTurns(pool, 100, () -> {}));
  }

  @Test
  void aBacklogThatAppearsBetweenTwoTurnsHoldsBackAnOverdueTransaction() {
    TransactionPool pool = pool(false, true);
    pool.submit(ONE);
    IntStream.range(1, 400).forEach(view -> forward(pool, view));
    miss(pool, 1, 1);
    assertEquals(List.of(), select(pool, Hash.ZERO));
    retrieve(pool, 1);
    miss(pool, 2, 100);
    assertEquals(List.of(), select(pool, Hash.ZERO));
  }

  /** Before each turn, faulty leaders withhold a payload, which takes some turns to retrieve. */
  @ParameterizedTest
  @ValueSource(ints = {1, 2, 5})
  void payloadsThatAreAlwaysLateCannotCensor(int lateTurns) {
    TransactionPool pool = pool(true, true);
    pool.addForwarded(PEER, List.of(ONE));
    long[] height = {0};
    int turns =
        emptyTurns(
            pool,
            1_000,
            () -> {
              height[0]++;
              miss(pool, height[0], height[0]);
              retrieve(pool, Math.max(0, height[0] - lateTurns));
            });
    int most = lateTurns == 1 ? 2 : RetrievalProposalGate.MAX_SLOW_ROUNDS * lateTurns + 2;
    assertTrue(turns <= most, turns + " turns");
  }

  /** While others are lost, the newest payloads are retrieved first. */
  @ParameterizedTest(name = "in the DA committee: {0}")
  @ValueSource(booleans = {true, false})
  void aPayloadThatNewerOnesAlwaysOvertakeCannotCensor(boolean isKeeper) {
    TransactionPool pool = pool(isKeeper, true);
    pool.submit(ONE);
    IntStream.range(1, 400).forEach(view -> forward(pool, view));
    miss(pool, 1, 1);
    long[] height = {1};
    int turns =
        emptyTurns(
            pool,
            1_000,
            () -> {
              height[0]++;
              miss(pool, height[0], height[0]);
              retrieve(pool, height[0]);
            });
    assertTrue(turns > 200 && turns < 300, turns + " turns");
  }

  @Test
  void aBacklogThatShrinksIsAwaitedAlthoughNewerPayloadsOvertakeIt() {
    TransactionPool pool = pool(true, true);
    pool.addForwarded(PEER, List.of(ONE));
    miss(pool, 1, 50);
    for (int turn = 1; turn < 1_000; turn++) {
      miss(pool, 50 + turn, 50 + turn);
      retrieve(pool, 50 + turn);
      retrieve(pool, turn / 20);
      assertEquals(List.of(), select(pool, Hash.ZERO));
    }
  }

  /** Every slow round ends with a turn in which only an undecided payload is withheld. */
  @Test
  void alternatingLateAndUndecidedPayloadsCannotCensor() {
    TransactionPool pool = pool(true, true);
    pool.addForwarded(PEER, List.of(ONE));
    pool.onAccepted(FIRST, null);
    List<Transaction> proposed = new ArrayList<>();
    for (int height = 1; height <= RetrievalProposalGate.MAX_SLOW_ROUNDS + 1; height++) {
      miss(pool, height, height);
      proposed.addAll(select(pool, FIRST.commitment()));
      proposed.addAll(select(pool, FIRST.commitment()));
      retrieve(pool, height);
      proposed.addAll(select(pool, FIRST.commitment()));
    }
    assertTrue(proposed.contains(ONE));
  }

  @Test
  void aNewMemberDoesNotWaitForTheHistoryBeforeItsFirstTransaction() {
    TransactionPool pool = pool(true, true);
    miss(pool, 1, 10);
    pool.unseen().onDecided(new BlockHeight(100), true);
    pool.onDecided(new View(100), Payload.EMPTY);
    pool.addForwarded(PEER, List.of(ONE));
    assertEquals(2, emptyTurns(pool, 100, () -> {}));
  }

  /** Decides and applies blocks without their payloads, and requests those. */
  private static void miss(TransactionPool pool, long first, long last) {
    for (long height = first; height <= last; height++) {
      pool.unseen().onDecided(new BlockHeight(height), false);
      if (pool.unseen().isRetrieving()) {
        pool.unseen().onRequested(new BlockHeight(height));
      }
      needed(pool, height);
    }
  }

  private static void retrieve(TransactionPool pool, long height) {
    pool.unseen().onRetrieved(new BlockHeight(height), 1);
  }

  /** Returns the number of turns before the first one that selects anything. */
  private static int emptyTurns(TransactionPool pool, int most, Runnable beforeTurn) {
    for (int turn = 0; turn < most; turn++) {
      beforeTurn.run();
      if (!select(pool, Hash.ZERO).isEmpty()) {
        return turn;
      }
    }
    return most;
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
  void anOverdueTransactionIsLookedForAsFarBackAsAPoolRemembers() {
    TransactionPool pool = overdueAt(9_000);
    int perBlock = pool.remembered() / 5_000;
    List<Long> searched = search(pool, 9_000, perBlock);
    assertEquals(9_000, searched.get(0));
    assertEquals(5_000 + OverdueTransactionChainScan.WINDOW - 1, searched.size());
    assertTrue(pool.contains(ONE.hash()), "it stays unless it is found");

    IntStream.range(400, 800).forEach(view -> forward(pool, view));
    assertEquals(List.of(), search(pool, 9_000, perBlock), "one pass for each transaction");
    pool.submit(TWO);
    IntStream.range(800, 1_200).forEach(view -> forward(pool, view));
    assertEquals(searched, search(pool, 9_000, perBlock));
  }

  @Test
  void theSearchEndsWhenTheTransactionIsFound() {
    TransactionPool pool = overdueAt(9_000);
    assertEquals(OverdueTransactionChainScan.WINDOW, needed(pool, 9_000).size());
    pool.onDecided(new View(1), pool.pendingIn(Payload.of(List.of(TWO, ONE))));
    pool.unseen().onRetrieved(new BlockHeight(9_000), 2);
    assertEquals(List.of(), needed(pool, 9_000));
    assertEquals(
        List.of(true, false), List.of(pool.isDecided(ONE.hash()), pool.isDecided(TWO.hash())));
  }

  @Test
  void theSearchGoesOnPastPayloadsThatNeverArrive() {
    TransactionPool pool = overdueAt(9_000);
    needed(pool, 9_000);
    assertEquals(List.of(), needed(pool, 9_000 + OverdueTransactionChainScan.TIMEOUT_BLOCKS - 1));
    assertEquals(
        9_000 - OverdueTransactionChainScan.WINDOW,
        needed(pool, 9_000 + OverdueTransactionChainScan.TIMEOUT_BLOCKS).get(0));
  }

  @Test
  void aLostPayloadHoldsTransactionsBackOnlyUntilItIsPrunedOrOld() {
    TransactionPool pool = pool(false, true);
    pool.addForwarded(PEER, List.of(ONE));
    apply(pool, 1);
    pool.unseen().forgetUpTo(new BlockHeight(1));
    assertEquals(List.of(ONE), select(pool, Hash.ZERO));
    apply(pool, 2);
    pool.unseen().onDecided(new BlockHeight(2_050), true);
    assertEquals(List.of(), select(pool, Hash.ZERO));
    pool.unseen().onDecided(new BlockHeight(2_051), true);
    assertEquals(List.of(ONE), select(pool, Hash.ZERO));
  }

  @Test
  void theApplicationGetsASearchedPayloadOnlyOnce() {
    UnretrievedPayloads unseen = overdueAt(9_000).unseen();
    BlockHeight height = new BlockHeight(9_000);
    assertFalse(unseen.isOnlySearched(height));
    unseen.onRetrieved(height, 1);
    assertTrue(unseen.isOnlySearched(height));
  }

  private static TransactionPool overdueAt(int height) {
    TransactionPool pool = pool(false, false);
    IntStream.rangeClosed(height - 100, height).forEach(each -> apply(pool, each));
    pool.submit(ONE);
    IntStream.range(1, 400).forEach(view -> forward(pool, view));
    return pool;
  }

  private static List<Long> needed(TransactionPool pool, long applied) {
    return pool.neededPayloads(new BlockHeight(applied)).stream().map(BlockHeight::value).toList();
  }

  /** Supplies payloads for as long as the pool asks for them, and returns their heights. */
  private static List<Long> search(TransactionPool pool, long applied, int perBlock) {
    List<Long> heights = new ArrayList<>(needed(pool, applied));
    for (int i = 0; i < heights.size(); i++) {
      pool.unseen().onRetrieved(new BlockHeight(heights.get(i)), perBlock);
      heights.addAll(needed(pool, applied));
    }
    return heights;
  }

  @Test
  void payloadsFromBeforeARestartAreAwaitedUntilTheirRetrievalEnds() {
    UnretrievedPayloads unseen = pool(false, true).unseen();
    assertTrue(unseen.isAwaiting());
    unseen.onMissingRequested();
    List<Consumer<BlockHeight>> endings =
        List.of(it -> unseen.onRetrieved(it, 1), unseen::onUnsupplied, unseen::forgetUpTo);
    for (Consumer<BlockHeight> ending : endings) {
      unseen.onRequested(FIRST.height());
      assertTrue(unseen.isAwaiting());
      ending.accept(FIRST.height());
      assertFalse(unseen.isAwaiting());
    }
    assertFalse(pool(false, false).unseen().isAwaiting());
  }
}
