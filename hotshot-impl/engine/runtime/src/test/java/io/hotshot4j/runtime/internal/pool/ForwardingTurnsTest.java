package io.hotshot4j.runtime.internal.pool;

import static io.hotshot4j.runtime.internal.pool.Pools.REMEMBERED;
import static io.hotshot4j.runtime.internal.pool.Pools.blockAt;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.PoolLimits;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.internal.SlowLinkTransitTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** An observer's only way to get a transaction decided is to give it to a proposer. */
class ForwardingTurnsTest {
  private static final int BLOCK_BYTES = 4 << 20;

  private long nanos;

  private static Genesis genesis(int members) {
    return Genesis.of(
        Committee.ofEqualStake(
            IntStream.range(0, members)
                .mapToObj(i -> new PublicKey(Bytes.ofUtf8("member " + i)))
                .toList()));
  }

  private TransactionPool observer() {
    return new TransactionPool(
        PoolLimits.defaults(),
        REMEMBERED,
        genesis(4),
        List.of(),
        _ -> 0,
        _ -> Optional.empty(),
        true,
        true,
        () -> nanos);
  }

  /** Longer than what is forwarded in a view. */
  private static Transaction large(int number) {
    return Transaction.ofUtf8(number + " " + "x".repeat(70_000));
  }

  private static Transaction huge(int number) {
    return Transaction.ofUtf8(number + " " + "x".repeat(600_000));
  }

  /** Returns the forwards of a view that begins when nothing is in transit any more. */
  private List<Transaction> forwarded(TransactionPool pool, int view) {
    nanos += 10 * SlowLinkTransitTime.MAX_NANOS;
    return forwardedAtOnce(pool, view);
  }

  private static List<Transaction> forwardedAtOnce(TransactionPool pool, int view) {
    pool.onNextProposer(new View(view), true);
    return pool.takeForwards().transactions();
  }

  /** The members may have decided them so long ago that only they remember. */
  @Test
  void whatNoProposerTakesKeepsNothingElseFromItsTurn() {
    TransactionPool pool = observer();
    IntStream.range(0, 5).forEach(i -> pool.submit(large(i)));
    for (int view = 1; view <= 20; view++) {
      forwarded(pool, view);
    }
    Transaction late = Transaction.ofUtf8("late");
    pool.submit(late);
    List<Transaction> given = new ArrayList<>();
    for (int view = 21; view <= 26; view++) {
      given.addAll(forwarded(pool, view));
    }
    assertTrue(given.contains(late));
    assertTrue(given.containsAll(IntStream.range(0, 5).mapToObj(i -> large(i)).toList()));
  }

  @Test
  void whatIsNewDoesNotKeepWhatWasLostFromItsTurn() {
    TransactionPool pool = observer();
    pool.submit(large(0));
    assertEquals(List.of(large(0)), forwarded(pool, 1));
    int view = 2;
    for (int i = 1; i <= 10; i++) {
      pool.submit(large(i));
      pool.submit(large(100 + i));
      if (forwarded(pool, view++).contains(large(0))) {
        return;
      }
    }
    throw new AssertionError("it was forwarded once only, in " + view + " views");
  }

  @Test
  void aLargeTransactionGoesToAnotherMemberFirstOnceItMustHaveArrived() {
    TransactionPool pool = observer();
    pool.submit(huge(0));
    assertEquals(List.of(huge(0)), forwardedAtOnce(pool, 1));
    nanos += SlowLinkTransitTime.nanos(huge(0).bytes().length()) - 1;
    assertEquals(List.of(), forwardedAtOnce(pool, 4));
    nanos++;
    assertEquals(List.of(), forwardedAtOnce(pool, 5), "the same member leads");
    assertEquals(List.of(huge(0)), forwardedAtOnce(pool, 6));
  }

  @Test
  void theWaitDoublesWithEachRepetitionToTheSameMember() {
    TransactionPool pool = observer();
    pool.submit(huge(0));
    forwarded(pool, 1);
    assertEquals(List.of(huge(0)), forwarded(pool, 5));
    nanos += 2 * SlowLinkTransitTime.nanos(huge(0).bytes().length()) - 1;
    assertEquals(List.of(), forwardedAtOnce(pool, 8));
    nanos++;
    assertEquals(List.of(huge(0)), forwardedAtOnce(pool, 10));
  }

  @Test
  void behindABacklogASmallTransactionGoesToEachMemberOnce() {
    TransactionPool pool = observer();
    pool.submit(huge(0));
    forwardedAtOnce(pool, 1);
    List<Transaction> small = List.of(Transaction.ofUtf8("small"));
    pool.submit(small.getFirst());
    for (int turn = 0; turn < 8; turn++) {
      assertEquals(turn < 4 ? small : List.of(), forwardedAtOnce(pool, 2 + 3 * turn));
    }
  }

  @Test
  void aLeaderLeavesABacklogToItsFirstForwardsForALimitedTime() {
    TransactionPool pool = observer();
    IntStream.range(0, 3).forEach(i -> pool.submit(huge(i)));
    forwardedAtOnce(pool, 1);
    forwardedAtOnce(pool, 2);
    assertEquals(List.of(huge(2)), pool.select(new View(3), blockAt(0), 10, BLOCK_BYTES));
    nanos += SlowLinkTransitTime.MAX_NANOS;
    assertEquals(List.of(huge(0), huge(1)), pool.select(new View(7), blockAt(0), 10, BLOCK_BYTES));
  }

  @Test
  void aTransactionBeyondTheWindowIsProposedAfterThreeForwards() {
    TransactionPool pool = observer();
    pool.window().onSent(View.GENESIS, 70_000);
    pool.window().onViewEntered(new View(1), false);
    pool.submit(large(0));
    for (int turn = 0; turn < 3; turn++) {
      assertEquals(List.of(), pool.select(new View(4L * turn + 1), blockAt(0), 9, BLOCK_BYTES));
      assertEquals(List.of(large(0)), forwarded(pool, 4 * turn + 2));
    }
    assertEquals(List.of(large(0)), pool.select(new View(13), blockAt(0), 9, BLOCK_BYTES));
  }

  @Test
  void whatIsRepeatedAndMissedGoesOnceAndTakesItsRoomOnce() {
    TransactionPool pool = observer();
    Transaction first = Transaction.ofUtf8("1".repeat(ForwardQueue.BUDGET_BYTES / 3));
    Transaction second = Transaction.ofUtf8("2".repeat(ForwardQueue.BUDGET_BYTES / 2));
    pool.submit(first);
    assertEquals(List.of(first), forwarded(pool, 1));
    assertEquals(List.of(), forwarded(pool, 2));
    pool.repeatForwards();
    pool.onEmptyBlock(new View(1));
    pool.submit(second);
    assertEquals(List.of(first, second), pool.takeForwards().transactions());
  }

  @Test
  void anOwnEmptyBlockPassesATransactionOnAtOnceButOnlyThreeTimes() {
    TransactionPool pool = observer();
    List<Transaction> one = List.of(Transaction.ofUtf8("one"));
    pool.submit(one.getFirst());
    for (int turn = 1; turn <= 4; turn++) {
      View own = new View(4L * turn);
      pool.onNextProposer(own, false);
      assertEquals(one, pool.select(own, blockAt(0), 10, 1_000));
      pool.onEmptyBlock(own);
      assertEquals(turn <= 3 ? one : List.of(), forwarded(pool, 4 * turn + 1), "turn " + turn);
    }
  }

  @Test
  void whatWasNotSentInItsViewWaitsInTheNext() {
    TransactionPool pool = observer();
    Transaction one = Transaction.ofUtf8("one");
    pool.submit(one);
    pool.onNextProposer(new View(1), true);
    assertEquals(List.of(one), forwarded(pool, 2));
  }
}
