package io.hotshot4j.runtime.internal.pool;

import static io.hotshot4j.runtime.internal.pool.Pools.blockAt;
import static io.hotshot4j.runtime.internal.pool.Pools.forwardAt;
import static io.hotshot4j.runtime.internal.pool.Pools.forwardOf;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.PoolLimits;
import io.hotshot4j.api.SubmitResult;
import io.hotshot4j.api.TransactionInDoubtException;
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
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A pool that remembers three decided transactions never proposes one of them again. */
class NoRepeatsTest {
  private static final Genesis GENESIS =
      Genesis.of(Committee.ofEqualStake(List.of(new PublicKey(Bytes.ofUtf8("only")))));
  private static final PeerId PEER = PeerId.of(new byte[] {7});

  private final TransactionPool pool =
      new TransactionPool(
          PoolLimits.defaults(),
          3,
          GENESIS,
          List.of(PEER),
          _ -> 0,
          _ -> Optional.empty(),
          true,
          true,
          () -> 0);

  private static Transaction tx(long number) {
    return Transaction.ofUtf8("transaction " + number);
  }

  /** Decides the blocks up to a height, each with the transaction of its number. */
  private void decideUpTo(long last) {
    LongStream.rangeClosed(1, last)
        .forEach(height -> pool.onDecided(blockAt(height), Payload.of(List.of(tx(height)))));
  }

  private List<Transaction> select(Block parent) {
    return pool.select(new View(1_000), parent, 100, 100_000);
  }

  @Test
  void aForwardIsIgnoredIfItsSenderLacksBlocksThatThePoolHasForgotten() {
    decideUpTo(5);
    pool.addForwarded(PEER, forwardAt(1, tx(2), tx(10)));
    assertEquals(0, pool.size());
    pool.addForwarded(PEER, forwardAt(2, tx(3), tx(10)));
    assertEquals(List.of(tx(10)), select(blockAt(5)));
  }

  @Test
  void aForwardWithoutAHeightIsAccepted() {
    decideUpTo(5);
    pool.addForwarded(PEER, forwardOf(List.of(tx(5), tx(10))));
    assertEquals(List.of(tx(10)), select(blockAt(5)));
  }

  @Test
  void aLogThatBeginsWithoutAPayloadCoversOnlyTheLaterBlocks() {
    pool.remember(new BlockHeight(7), null);
    pool.addForwarded(PEER, forwardAt(6, tx(7)));
    pool.addForwarded(PEER, forwardAt(7, tx(10)));
    assertEquals(List.of(tx(10)), select(blockAt(7)));
  }

  @Test
  void aPendingTransactionOutlastsTheFilter() {
    pool.addForwarded(PEER, forwardAt(0, tx(2), tx(10)));
    decideUpTo(9);
    assertEquals(List.of(tx(10)), select(blockAt(9)));
  }

  @Test
  void aSnapshotDropsWhatHasLeftTheNodeAndReportsItsOwnTransactionsAsInDoubt() {
    List<Hash> reported = new ArrayList<>();
    pool.onInDoubt((hashes, _) -> reported.addAll(hashes));
    pool.submit(tx(1));
    pool.onNextProposer(new View(1), true);
    pool.takeForwards();
    pool.onNextProposer(new View(2), false);
    pool.submit(tx(2));
    select(GENESIS.block());
    pool.addForwarded(PEER, forwardAt(0, tx(3)));
    pool.submit(tx(4));

    pool.skipTo(new BlockHeight(50));

    assertEquals(List.of(tx(1).hash(), tx(2).hash()), reported);
    assertTrue(pool.isInDoubt(tx(1).hash()));
    assertFalse(pool.isInDoubt(tx(3).hash()), "its sender still has it");
    pool.addForwarded(PEER, forwardAt(49, tx(3)));
    assertEquals(List.of(tx(4)), select(blockAt(50)));
    assertEquals(SubmitResult.ACCEPTED, pool.submit(tx(1)));
    assertFalse(pool.isInDoubt(tx(1).hash()));
  }

  @Test
  void aResubmissionNeedsEveryBlockAboveItsCheckedHeight() {
    decideUpTo(5);
    assertThrows(TransactionInDoubtException.class, () -> pool.resubmit(tx(2), new BlockHeight(1)));
    assertTrue(pool.isInDoubt(tx(2).hash()));
    assertEquals(SubmitResult.DUPLICATE, pool.resubmit(tx(3), new BlockHeight(1)));
    assertEquals(SubmitResult.ACCEPTED, pool.resubmit(tx(10), new BlockHeight(2)));
    pool.skipTo(new BlockHeight(50));
    assertTrue(pool.isInDoubt(tx(10).hash()), "other nodes had it before the restart");
  }

  @Test
  void aChainWithMoreUndecidedBlocksThanThePoolTracksGetsNoForwardedTransaction() {
    pool.addForwarded(PEER, forwardAt(0, tx(1)));
    Block parent = GENESIS.block();
    for (int view = 1; view <= 70; view++) {
      parent = Block.extending(parent.leaf(), new View(view), Epoch.FIRST, GENESIS.header());
      pool.onAccepted(parent, view == 70 ? Payload.of(List.of(tx(1))) : Payload.EMPTY);
    }
    assertEquals(List.of(), select(parent));
  }

  @Test
  void aLeaderDoesNotRepeatItsOwnBlockThatThePoolHasNoRoomToTrack() {
    Block parent = GENESIS.block();
    for (int view = 1; view <= 70; view++) {
      parent = Block.extending(parent.leaf(), new View(view), Epoch.FIRST, GENESIS.header());
      pool.onAccepted(parent, Payload.EMPTY);
    }
    pool.submit(tx(1));
    assertEquals(List.of(tx(1)), select(parent));
    Block own = Block.extending(parent.leaf(), new View(71), Epoch.FIRST, GENESIS.header());
    pool.onAccepted(own, Payload.of(List.of(tx(1))));

    pool.submit(tx(2));

    assertEquals(List.of(tx(2)), select(own));
    assertEquals(List.of(tx(1), tx(2)), select(GENESIS.block()));
  }

  @ParameterizedTest(name = "capacity {0}")
  @ValueSource(ints = {1, 50, 1_500})
  void theFilterHasEveryPayloadAboveItsHorizon(int capacity) {
    Random random = new Random(capacity);
    List<Long> heights = new ArrayList<>(LongStream.rangeClosed(1, 400).boxed().toList());
    for (int from = 0; from < heights.size(); from += 4) {
      Collections.shuffle(heights.subList(from, from + 4), random);
    }
    DuplicateFilter filter = new DuplicateFilter(capacity);
    Map<Hash, Long> decided = new HashMap<>();
    for (long height : heights) {
      int count = random.nextInt(random.nextInt(20) == 0 ? 100 : 10);
      var payload = IntStream.range(0, count).mapToObj(i -> tx(1_000 * height + i)).toList();
      filter.add(height, payload);
      payload.forEach(each -> decided.put(each.hash(), height));
      decided.values().removeIf(at -> at <= filter.horizon());
      assertTrue(decided.keySet().stream().allMatch(filter::contains), "at height " + height);
    }
    assertTrue(decided.size() >= capacity * 0.9 - 150, "it covers only " + decided.size());
  }
}
