package io.hotshot4j.runtime.internal.forwarding;

import static io.hotshot4j.runtime.internal.pool.Pools.REMEMBERED;
import static io.hotshot4j.runtime.internal.pool.Pools.blockAt;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.PoolLimits;
import io.hotshot4j.api.SubmitResult;
import io.hotshot4j.api.types.Availability;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.Input;
import io.hotshot4j.runtime.internal.loop.Timers;
import io.hotshot4j.runtime.internal.pool.TransactionPool;
import io.hotshot4j.transport.PeerId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TransactionForwarderTest {
  private static final PeerId SELF = PeerId.of(new byte[] {0});
  private static final PeerId NEXT = PeerId.of(new byte[] {1});
  private static final PeerId OTHER = PeerId.of(new byte[] {2});
  private static final Genesis GENESIS =
      Genesis.of(Committee.ofEqualStake(List.of(new PublicKey(Bytes.ofUtf8("only")))));

  private final TransactionPool pool = pool();
  private final Timers timers = new Timers();
  private final List<String> sent = new ArrayList<>();
  private final List<Input> told = new ArrayList<>();
  private long now;
  private int repeats;
  private final TransactionForwarder forwarder =
      new TransactionForwarder(
          // No copies: see LaterLeaderForwarderTest.
          Membership.of(GENESIS.withAvailability(Availability.committee(1))),
          pool,
          (to, forward) -> sent.add(to + " " + forward.transactions()),
          SELF,
          3,
          true,
          () -> now,
          () -> repeats++);

  private TransactionPool pool() {
    return new TransactionPool(
        new PoolLimits(1_000, 1_000_000, 1_000),
        REMEMBERED,
        GENESIS,
        List.of(NEXT, OTHER),
        _ -> 0,
        _ -> Optional.empty(),
        true,
        true,
        () -> now);
  }

  private static String forward(PeerId to, int... numbers) {
    List<Transaction> transactions = new ArrayList<>();
    for (int number : numbers) {
      transactions.add(tx(number));
    }
    return to + " " + Payload.of(transactions).encoded();
  }

  private static Transaction tx(int number) {
    return Transaction.ofUtf8("transaction " + number);
  }

  private void submit(int number) {
    assertEquals(SubmitResult.ACCEPTED, pool.submit(tx(number)));
  }

  /** A turn of the replica's loop. */
  private void turn() {
    for (Timers.Timer due = timers.pollDue(now); due != null; due = timers.pollDue(now)) {
      due.fire();
    }
    forwarder.flush(told::add, timers);
  }

  @Test
  void theFirstGoesAtOnceAndWhatFollowsGathers() {
    forwarder.onNextProposer(new View(1), NEXT);
    submit(1);
    assertTrue(forwarder.isDue());
    turn();
    assertEquals(List.of(forward(NEXT, 1)), sent);
    submit(2);
    turn();
    submit(3);
    turn();
    submit(4);
    assertFalse(forwarder.isDue(), "enough were announced, and forwards gather");
    turn();
    assertEquals(1, sent.size());
    now += TransactionForwarder.GATHER_NANOS;
    assertEquals(0, timers.untilNext(now));
    turn();
    assertEquals(List.of(forward(NEXT, 1), forward(NEXT, 2, 3, 4)), sent);
  }

  @Test
  void anotherProposerDoesNotWait() {
    forwarder.onNextProposer(new View(1), NEXT);
    submit(1);
    turn();
    submit(2);
    forwarder.onNextProposer(new View(2), OTHER);
    assertTrue(forwarder.isDue());
    turn();
    assertEquals(List.of(forward(NEXT, 1), forward(OTHER, 2)), sent);
  }

  @Test
  void aProposerGathersForAWholeMillisecondWhoeverWasNextBefore() {
    forwarder.onNextProposer(new View(1), NEXT);
    submit(1);
    turn();
    now += TransactionForwarder.GATHER_NANOS - 1;
    forwarder.onNextProposer(new View(2), OTHER);
    submit(2);
    turn();
    now += 1;
    turn();
    submit(3);
    forwarder.onNextProposer(new View(6), OTHER);
    turn();
    assertEquals(List.of(forward(NEXT, 1), forward(OTHER, 2)), sent);
    now += TransactionForwarder.GATHER_NANOS - 1;
    turn();
    assertEquals(forward(OTHER, 1, 2, 3), sent.get(2));
  }

  @Test
  void whatIsDecidedMeanwhileDoesNotGo() {
    forwarder.onNextProposer(new View(1), NEXT);
    submit(1);
    turn();
    submit(2);
    submit(3);
    pool.onDecided(blockAt(1), Payload.of(List.of(tx(2))));
    now += TransactionForwarder.GATHER_NANOS;
    turn();
    assertEquals(List.of(forward(NEXT, 1), forward(NEXT, 3)), sent);
  }

  @Test
  void whatMayBeLostGoesAgain() {
    forwarder.onNextProposer(new View(1), NEXT);
    submit(1);
    turn();
    assertEquals(0, repeats);
    now += 1_000_000_000L;
    turn();
    assertEquals(List.of(forward(NEXT, 1), forward(NEXT, 1)), sent);
    assertEquals(1, repeats);
  }

  @Test
  void theReplicaIsToldUntilThereIsEnough() {
    forwarder.onNextProposer(new View(1), SELF);
    for (int number = 1; number <= 5; number++) {
      submit(number);
      turn();
    }
    assertEquals(
        List.of(new Input.PoolChanged(1), new Input.PoolChanged(2), new Input.PoolChanged(3)),
        told);
    assertEquals(List.of(), sent);
  }

  /** A block is large above 312 transactions or 128 KiB. */
  @ParameterizedTest
  @CsvSource({"8, 313", "1000, 132"})
  void theReplicaIsToldWhenABlockWouldBeLarge(int length, int count) {
    forwarder.onNextProposer(new View(1), SELF);
    for (int number = 1; number < count; number++) {
      pool.submit(Transaction.ofUtf8(("%" + length + "d").formatted(number)));
    }
    turn();
    assertFalse(forwarder.isDue());
    pool.submit(Transaction.ofUtf8("x".repeat(length)));
    assertTrue(forwarder.isDue());
    turn();
    assertEquals(List.of(new Input.PoolChanged(3), new Input.PoolChanged(Integer.MAX_VALUE)), told);
  }

  @Test
  void whatMissedAnEmptyBlockGoesToTheNextProposerAtOnce() {
    forwarder.onNextProposer(new View(1), NEXT);
    submit(1);
    turn();
    forwarder.onEmptyBlock(new View(1));
    forwarder.onNextProposer(new View(2), OTHER);
    turn();
    assertEquals(List.of(forward(NEXT, 1), forward(OTHER, 1)), sent);
  }

  @Test
  void soItDoesOnceIfTheBlockComesAfterItsCertificate() {
    forwarder.onNextProposer(new View(1), NEXT);
    submit(1);
    turn();
    forwarder.onNextProposer(new View(2), OTHER);
    submit(2);
    turn();
    forwarder.onEmptyBlock(new View(1));
    forwarder.onEmptyBlock(new View(1));
    now += TransactionForwarder.GATHER_NANOS;
    turn();
    assertEquals(List.of(forward(NEXT, 1), forward(OTHER, 2), forward(OTHER, 1)), sent);
  }

  /** Whoever submits just then may find nothing due, and wake nobody. */
  @Test
  void whatComesWhileTheReplicaIsToldIsToldAsWell() {
    forwarder.onNextProposer(new View(1), SELF);
    submit(1);
    forwarder.flush(
        input -> {
          told.add(input);
          pool.submit(tx(2));
        },
        timers);
    assertEquals(List.of(new Input.PoolChanged(1), new Input.PoolChanged(2)), told);
  }

  @Test
  void whatNoLeaderTakesDoesNotKeepEmptyBlocksComing() {
    submit(1);
    for (int view = 1; view <= 4; view++) {
      forwarder.onNextProposer(new View(view), view % 2 == 1 ? NEXT : OTHER);
      turn();
      forwarder.onEmptyBlock(new View(view));
    }
    assertEquals(List.of(forward(NEXT, 1), forward(OTHER, 1), forward(NEXT, 1)), sent);
  }
}
