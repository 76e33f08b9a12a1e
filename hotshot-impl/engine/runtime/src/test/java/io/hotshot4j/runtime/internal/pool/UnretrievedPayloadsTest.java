package io.hotshot4j.runtime.internal.pool;

import static io.hotshot4j.runtime.internal.pool.Pools.REMEMBERED;
import static io.hotshot4j.runtime.internal.pool.Pools.blockAt;
import static io.hotshot4j.runtime.internal.pool.Pools.forwardAt;
import static io.hotshot4j.runtime.internal.pool.Pools.forwardOf;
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
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A pool in a network of 20 members, of which the first is the DA committee. */
class UnretrievedPayloadsTest {
  private static final List<PublicKey> KEYS =
      IntStream.range(10, 30).mapToObj(i -> new PublicKey(Bytes.ofUtf8("key " + i))).toList();
  private static final Genesis GENESIS =
      Genesis.of(Committee.ofEqualStake(KEYS)).withAvailability(Availability.committee(1));
  private static final PeerId PEER = KEYS.get(1).toPeerId();
  private static final Block ROOT = GENESIS.block();
  private static final Block FIRST =
      Block.extending(GENESIS.block().leaf(), new View(1), Epoch.FIRST, GENESIS.header());
  private static final Transaction ONE = Transaction.ofUtf8("one");
  private static final Transaction TWO = Transaction.ofUtf8("two");

  private long nanos;

  private TransactionPool pool(boolean keeper, boolean retrieval) {
    return new TransactionPool(
        PoolLimits.defaults(),
        REMEMBERED,
        GENESIS,
        List.of(PEER),
        _ -> 0,
        _ -> Optional.empty(),
        keeper,
        retrieval,
        () -> nanos);
  }

  private static List<Transaction> select(TransactionPool pool, Block parent) {
    return pool.select(new View(2), parent, 100, 1 << 20);
  }

  private static List<Transaction> forward(TransactionPool pool, long view) {
    pool.onNextProposer(new View(view), true);
    return pool.takeForwards().transactions();
  }

  /** Decides and applies a block without its payload, and returns the heights to fetch. */
  private static List<Long> apply(TransactionPool pool, long height) {
    pool.onDecided(blockAt(height), null);
    return needed(pool, height);
  }

  private static void retrieve(TransactionPool pool, long height, Transaction... content) {
    pool.onRetrieved(blockAt(height), Payload.of(List.of(content)));
    pool.unseen().onRetrieved(new BlockHeight(height), content.length);
  }

  /** Returns the number of turns before the first one that selects anything. */
  private static int emptyTurns(TransactionPool pool, Block parent) {
    int turns = 0;
    while (turns < 100 && select(pool, parent).isEmpty()) {
      turns++;
    }
    return turns;
  }

  @Test
  void aPayloadThatArrivesAfterTheValidationIsLeftOutOfTheNextBlock() {
    TransactionPool pool = pool(true, true);
    pool.addForwarded(PEER, forwardAt(0, ONE, TWO));
    pool.onAccepted(FIRST, null);
    assertEquals(100, emptyTurns(pool, FIRST));
    pool.onPayload(FIRST, Payload.of(List.of(ONE)));
    assertEquals(List.of(TWO), select(pool, FIRST));
    assertEquals(1, pool.proposable());
  }

  @Test
  void aLeaderThatLacksAPayloadProposesOnlyWhatNoOtherLeaderHas() {
    TransactionPool pool = pool(false, true);
    pool.submit(ONE);
    forward(pool, 1);
    pool.submit(TWO);
    apply(pool, 1);
    for (int turn = 0; turn < 5; turn++) {
      assertEquals(List.of(TWO), select(pool, ROOT));
    }
    retrieve(pool, 1);
    assertEquals(List.of(ONE, TWO), select(pool, ROOT));
  }

  @ParameterizedTest(name = "in the DA committee: {0}, retrieval: {1}")
  @CsvSource({"true, true", "true, false", "false, true", "false, false"})
  void aTransactionThatAMissingPayloadMayContainIsNeverProposed(boolean keeper, boolean retrieval) {
    TransactionPool pool = pool(keeper, retrieval);
    pool.submit(ONE);
    pool.submit(TWO);
    IntStream.range(1, 400).forEach(view -> forward(pool, view));
    assertTrue(apply(pool, 1).contains(1L));
    pool.unseen().onUnsupplied(new BlockHeight(1));
    assertEquals(100, emptyTurns(pool, ROOT));
    retrieve(pool, 1, ONE);
    assertEquals(List.of(TWO), select(pool, ROOT));
  }

  @Test
  void aPayloadThatTheSenderHasCheckedHoldsATransactionBackForTwoTurnsOnly() {
    TransactionPool pool = pool(true, true);
    apply(pool, 1);
    apply(pool, 2);
    pool.addForwarded(PEER, forwardAt(1, ONE));
    pool.addForwarded(PEER, forwardAt(2, TWO));
    assertEquals(2, emptyTurns(pool, ROOT));
    assertEquals(List.of(TWO), select(pool, ROOT));
  }

  @Test
  void aForwardWithoutAHeightWaitsForEveryMissingPayload() {
    TransactionPool pool = pool(true, true);
    apply(pool, 1);
    pool.addForwarded(PEER, forwardOf(List.of(ONE)));
    assertEquals(100, emptyTurns(pool, ROOT));
    retrieve(pool, 1);
    assertEquals(List.of(ONE), select(pool, ROOT));
  }

  @Test
  void aMemberProposesItsOwnTransactionInTheEndIfNoOtherLeaderDoes() {
    TransactionPool pool = pool(false, false);
    apply(pool, 1);
    pool.submit(ONE);
    forward(pool, 1);
    assertEquals(100, emptyTurns(pool, ROOT));
    IntStream.range(2, 400).forEach(view -> forward(pool, view));
    assertEquals(2, emptyTurns(pool, ROOT));
  }

  @Test
  void theCheckedHeightStopsBelowAPayloadThatMayContainAnOwnTransaction() {
    TransactionPool pool = pool(false, true);
    apply(pool, 1);
    pool.submit(ONE);
    pool.onNextProposer(new View(2), true);
    assertEquals(1, pool.takeForwards().checkedHeight().value());
    LongStream.rangeClosed(2, 4).forEach(height -> apply(pool, height));
    retrieve(pool, 2);
    retrieve(pool, 4);
    pool.repeatForwards();
    assertEquals(new OutgoingForward(List.of(ONE), new BlockHeight(2)), pool.takeForwards());
    retrieve(pool, 3);
    assertEquals(4, pool.checkedHeight().value());
  }

  @Test
  void aLeaderWaitsForWithheldPayloadsInEveryThirdTurn() {
    TransactionPool pool = pool(true, true);
    pool.addForwarded(PEER, forwardAt(0, ONE));
    pool.onAccepted(FIRST, null);
    List<Integer> waits = new ArrayList<>();
    for (int turn = 1; turn <= 9; turn++) {
      if (pool.beginWait(FIRST).isPresent()) {
        waits.add(turn);
      }
      assertEquals(List.of(), select(pool, FIRST));
    }
    assertEquals(List.of(3, 6, 9), waits);
  }

  @Test
  void theWaitEndsWithTheLastDecidedOrUndecidedPayload() {
    TransactionPool pool = pool(true, true);
    Block second = Block.extending(FIRST.leaf(), new View(2), Epoch.FIRST, GENESIS.header());
    pool.addForwarded(PEER, forwardAt(0, ONE));
    pool.onDecided(FIRST, null);
    pool.onAccepted(second, null);
    emptyTurns(pool, second);
    PayloadWait wait = pool.beginWait(second).orElseThrow();
    assertEquals(List.of(second), wait.undecided());
    pool.onPayload(second, Payload.of(List.of(TWO)));
    assertFalse(wait.isOver().getAsBoolean());
    retrieve(pool, 1);
    assertTrue(wait.isOver().getAsBoolean());
    assertEquals(List.of(ONE), select(pool, second));
  }

  @Test
  void aLeaderDoesNotWaitForABacklogOrAPayloadThatHasFailed() {
    TransactionPool pool = pool(true, true);
    pool.addForwarded(PEER, forwardAt(0, ONE));
    LongStream.rangeClosed(1, UnretrievedPayloads.MAX_AWAITED + 1).forEach(it -> apply(pool, it));
    emptyTurns(pool, ROOT);
    assertEquals(Optional.empty(), pool.beginWait(ROOT));
    retrieve(pool, 1);
    pool.unseen().onUnsupplied(new BlockHeight(2));
    assertEquals(Optional.empty(), pool.beginWait(ROOT));
    retrieve(pool, 2);
    assertTrue(pool.beginWait(ROOT).isPresent());
  }

  @Test
  void aPayloadThatNobodySuppliesForAMinuteOfDecisionsPutsOlderTransactionsInDoubt() {
    TransactionPool pool = pool(true, true);
    pool.submit(ONE);
    forward(pool, 1);
    apply(pool, 1);
    pool.unseen().onUnsupplied(new BlockHeight(1));
    pool.submit(TWO);
    forward(pool, 2);
    for (int height = 2; height <= 7; height++) {
      assertTrue(pool.contains(ONE.hash()), "a long pause may be this node's own outage");
      nanos += UnretrievedPayloads.LOST_NANOS;
      pool.onDecided(blockAt(height), Payload.EMPTY);
    }
    assertTrue(pool.isInDoubt(ONE.hash()));
    assertEquals(List.of(TWO), select(pool, ROOT));
  }

  @Test
  void soDoesOneThatIsPrunedOrTooOld() {
    TransactionPool pool = pool(false, true);
    pool.submit(ONE);
    forward(pool, 1);
    pool.onDecided(blockAt(1), Payload.EMPTY);
    apply(pool, 2);
    pool.onUnretrievable(new BlockHeight(1));
    assertTrue(pool.contains(ONE.hash()));
    pool.onUnretrievable(new BlockHeight(2));
    assertTrue(pool.isInDoubt(ONE.hash()));

    pool.submit(TWO);
    forward(pool, 3);
    LongStream.range(3, 3 + UnretrievedPayloads.KEPT).forEach(height -> apply(pool, height));
    assertTrue(pool.contains(TWO.hash()));
    apply(pool, 3 + UnretrievedPayloads.KEPT);
    assertTrue(pool.isInDoubt(TWO.hash()));
  }

  @Test
  void aResubmittedTransactionWaitsForThePayloadsThatWereMissingAtTheRestart() {
    TransactionPool pool = pool(false, false);
    LongStream.rangeClosed(1, 3).forEach(height -> pool.remember(new BlockHeight(height), null));
    pool.resubmit(ONE, new BlockHeight(1));
    assertEquals(1, pool.checkedHeight().value());
    assertEquals(List.of(3L, 2L), needed(pool, 3));
    assertEquals(List.of(), select(pool, ROOT));
    retrieve(pool, 2, ONE);
    assertEquals(0, pool.size());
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
    pool.onDecided(blockAt(1), Payload.of(List.of(ONE)));
    assertEquals(List.of(TWO), pool.takeForwards().transactions());
  }

  @Test
  void aMemberOutsideTheDaCommitteeKeepsMostOfABacklogForItsOwnTurn() {
    TransactionPool pool = pool(false, true);
    pool.setLeads(true);
    IntStream.range(0, 20).forEach(i -> pool.submit(Transaction.ofUtf8(i + "x".repeat(40_000))));
    IntStream.range(1, 100).forEach(view -> forward(pool, view));
    apply(pool, 1);
    assertEquals(13, select(pool, ROOT).size());
  }

  @Test
  void withoutRetrievalPayloadsAreFetchedOnlyWhileAnOwnTransactionMayBeInThem() {
    TransactionPool pool = pool(false, false);
    pool.addForwarded(PEER, forwardOf(List.of(TWO)));
    assertEquals(List.of(), apply(pool, 1));
    pool.submit(ONE);
    forward(pool, 2);
    assertEquals(List.of(2L), apply(pool, 2));
    assertEquals(List.of(3L), apply(pool, 3));
    pool.onDecided(blockAt(3), Payload.of(List.of(ONE)));
    assertEquals(List.of(), apply(pool, 4));
  }

  /** Leaders ignore a transaction that is decided, so no later block shows that it is. */
  @Test
  void anOverdueTransactionIsLookedForAsFarBackAsAPoolRemembers() {
    TransactionPool pool = overdueAt(9_000);
    int perBlock = pool.remembered() / 5_000;
    List<Long> searched = search(pool, 9_000, perBlock);
    assertEquals(9_000, searched.getFirst());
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
    pool.onRetrieved(blockAt(9_000), pool.pendingIn(Payload.of(List.of(TWO, ONE))));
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
        needed(pool, 9_000 + OverdueTransactionChainScan.TIMEOUT_BLOCKS).getFirst());
  }

  @Test
  void theApplicationGetsASearchedPayloadOnlyOnce() {
    UnretrievedPayloads unseen = overdueAt(9_000).unseen();
    BlockHeight height = new BlockHeight(9_000);
    assertFalse(unseen.isOnlySearched(height));
    unseen.onRetrieved(height, 1);
    assertTrue(unseen.isOnlySearched(height));
  }

  private TransactionPool overdueAt(int height) {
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
    TransactionPool pool = pool(false, true);
    UnretrievedPayloads unseen = pool.unseen();
    assertTrue(unseen.isAwaiting());
    unseen.onMissingRequested();
    List<Consumer<BlockHeight>> endings =
        List.of(it -> unseen.onRetrieved(it, 1), unseen::onUnsupplied, pool::onUnretrievable);
    for (Consumer<BlockHeight> ending : endings) {
      unseen.onRequested(FIRST.height());
      assertTrue(unseen.isAwaiting());
      ending.accept(FIRST.height());
      assertFalse(unseen.isAwaiting());
    }
    assertFalse(pool(false, false).unseen().isAwaiting());
  }
}
