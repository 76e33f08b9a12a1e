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
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Member;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.message.TransactionForward;
import io.hotshot4j.core.rules.LeaderSchedule;
import io.hotshot4j.runtime.internal.loop.Timers;
import io.hotshot4j.runtime.internal.pool.TransactionPool;
import io.hotshot4j.runtime.internal.wire.WireLimits;
import io.hotshot4j.transport.PeerId;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The copies that a forwarder sends to later leaders. With equal stakes, member v leads view v. */
class LaterLeaderForwarderTest {
  private static final int MEMBERS = 20;
  private static final int OBSERVER = MEMBERS;
  private static final long MILLI = 1_000_000;
  private static final List<PublicKey> KEYS =
      IntStream.rangeClosed(0, MEMBERS)
          .mapToObj(i -> new PublicKey(Bytes.ofUtf8("node " + (char) ('a' + i))))
          .toList();
  private static final List<PeerId> PEERS = KEYS.stream().map(PublicKey::toPeerId).toList();
  private static final Genesis EQUAL = Genesis.of(Committee.ofEqualStake(KEYS.subList(0, MEMBERS)));

  private record Frame(int to, List<Transaction> transactions, int bytes) {}

  /** A pool and its forwarder in virtual time. */
  private static final class Node {
    final TransactionPool pool;
    final TransactionForwarder forwarder;
    final LeaderSchedule leaders;
    final Timers timers = new Timers();
    final List<Frame> frames = new ArrayList<>();
    long now;
    int submitted;

    Node(Genesis genesis, int self) {
      leaders = LeaderSchedule.of(genesis);
      pool =
          new TransactionPool(
              PoolLimits.defaults(),
              REMEMBERED,
              genesis,
              PEERS,
              _ -> 0,
              _ -> Optional.empty(),
              true,
              true,
              () -> now);
      forwarder =
          new TransactionForwarder(
              Membership.of(genesis),
              pool,
              this::send,
              PEERS.get(self),
              1,
              false,
              () -> now,
              () -> {});
    }

    private void send(PeerId to, TransactionForward forward) {
      try {
        Bytes bytes = forward.transactions();
        Payload payload = Payload.decode(bytes, TransactionPool.MAX_FORWARDED);
        frames.add(new Frame(PEERS.indexOf(to), payload.transactions(), bytes.length()));
      } catch (DecodeException e) {
        throw new AssertionError(e);
      }
    }

    Transaction submit(int length) {
      Transaction transaction =
          Transaction.of(Bytes.wrap(ByteBuffer.allocate(length).putInt(submitted++).array()));
      assertEquals(SubmitResult.ACCEPTED, pool.submit(transaction));
      return transaction;
    }

    void open(int view) {
      forwarder.onNextProposer(new View(view), PEERS.get(leaders.leader(new View(view))));
    }

    /**
     * Lets time pass, runs a turn of the replica's loop and returns the recipients of its frames.
     */
    List<Integer> after(long millis) {
      frames.clear();
      now += millis * MILLI;
      for (Timers.Timer due = timers.pollDue(now); due != null; due = timers.pollDue(now)) {
        due.fire();
      }
      forwarder.flush(_ -> {}, timers);
      return frames.stream().map(Frame::to).toList();
    }

    List<Integer> forwardsIn(int view) {
      open(view);
      return after(2);
    }

    /** Overdraws the rate limit by about 0.1 s, in view 1. */
    void overdraw() {
      for (int i = 0; i < 15; i++) {
        Transaction full = submit(WireLimits.FORWARD_BYTES - 8);
        forwarder.onNextProposer(new View(1), PEERS.getFirst()); // Renews the view's budget.
        assertEquals(List.of(1, 2, 3), forwardsIn(1));
        pool.onDecided(blockAt(1), Payload.of(List.of(full)));
      }
    }
  }

  private static Node withOneTransaction(Genesis genesis, int self) {
    Node node = new Node(genesis, self);
    node.submit(16);
    return node;
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 4, OBSERVER})
  void aForwardAlsoGoesToTheLeadersOfTheNextTwoViews(int self) {
    Node node = new Node(EQUAL, self);
    List<Transaction> both = List.of(node.submit(16), node.submit(16));
    assertEquals(List.of(1, 2, 3), node.forwardsIn(1));
    node.frames.forEach(frame -> assertEquals(both, frame.transactions()));
  }

  @Test
  void copiesStopAtTheSendersOwnTurn() {
    assertEquals(List.of(1, 2), withOneTransaction(EQUAL, 3).forwardsIn(1));
    assertEquals(List.of(1), withOneTransaction(EQUAL, 2).forwardsIn(1));
    assertEquals(List.of(), withOneTransaction(EQUAL, 1).forwardsIn(1));
  }

  @Test
  void aMemberThatLeadsSeveralOfTheViewsGetsOneFrame() {
    Genesis genesis =
        Genesis.of(
            Committee.of(
                List.of(
                    new Member(KEYS.get(0), 7),
                    new Member(KEYS.get(1), 2),
                    new Member(KEYS.get(2), 1))));
    Node node = new Node(genesis, OBSERVER);
    for (int view = 1; view <= 20; view++) {
      Transaction transaction = node.submit(16);
      List<Integer> leaders =
          IntStream.range(view, view + 3)
              .mapToObj(each -> node.leaders.leader(new View(each)))
              .distinct()
              .toList();
      assertEquals(leaders, node.forwardsIn(view));
      node.pool.onDecided(blockAt(view), Payload.of(List.of(transaction)));
    }
  }

  @Test
  void dispersedNetworksSendNoCopies() {
    Genesis dispersed = EQUAL.withAvailability(Availability.committee(4));
    assertEquals(List.of(1), withOneTransaction(dispersed, 0).forwardsIn(1));
  }

  @Test
  void aTransactionThatStillWaitsGoesToTheNextThreeLeaders() {
    Node node = withOneTransaction(EQUAL, 0);
    assertEquals(List.of(1, 2, 3), node.forwardsIn(1));
    assertEquals(List.of(), node.forwardsIn(2));
    assertEquals(List.of(), node.forwardsIn(3));
    assertEquals(List.of(4, 5, 6), node.forwardsIn(4));
  }

  @Test
  void aFailedViewEndsTheWaitForCopies() {
    Node node = withOneTransaction(EQUAL, 0);
    node.forwardsIn(1);
    node.forwardsIn(2);
    node.pool.onViewFailed(new View(2));
    assertEquals(List.of(3, 4, 5), node.forwardsIn(3));
  }

  /** The receivers' quotas may have evicted it, and the network goes idle after an empty block. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void anEmptyBlockOfALeaderWithACopyEndsTheWait(boolean blockComesFirst) {
    Node node = withOneTransaction(EQUAL, 0);
    node.forwardsIn(1);
    node.forwardsIn(blockComesFirst ? 2 : 3);
    node.forwarder.onEmptyBlock(new View(2));
    assertEquals(List.of(3, 4, 5), node.forwardsIn(3));
  }

  /** Every leader that is sent the transaction proposes an empty block. */
  @Test
  void aTransactionThatNoLeaderTakesLetsTheNetworkGoIdle() {
    Node node = withOneTransaction(EQUAL, OBSERVER);
    List<Integer> woken = new ArrayList<>(node.forwardsIn(1));
    int view = 1;
    for (; woken.contains(view); view++) {
      node.forwarder.onEmptyBlock(new View(view));
      woken.addAll(node.forwardsIn(view + 1));
    }
    assertTrue(view <= 6, "the network went idle in view " + view);
    assertEquals(List.of(view), node.after(1_000));
    assertEquals(
        List.of(10, 11, 12), node.forwardsIn(10), "copies resume once others keep it busy");
  }

  @Test
  void aLargeTransactionIsNotCopied() {
    Node node = new Node(EQUAL, 0);
    node.submit(70_000);
    assertEquals(List.of(1), node.forwardsIn(1));
  }

  @Test
  void nothingIsCopiedWhileMuchIsOutstanding() {
    Node node = new Node(EQUAL, 0);
    node.submit(300_000);
    assertEquals(List.of(1), node.forwardsIn(1));
    node.submit(16);
    assertEquals(List.of(2), node.forwardsIn(2));
    node.after(1_000);
    node.submit(16);
    assertEquals(List.of(3, 4, 5), node.forwardsIn(3), "most of it must have arrived");
  }

  /** The transit takes 3.5 s, and the same member waits twice as long. */
  @Test
  void aLargeForwardIsRepeatedInAnIdleViewOnceItMustHaveArrived() {
    Node node = new Node(EQUAL, OBSERVER);
    node.submit(500_000);
    assertEquals(List.of(1), node.forwardsIn(1));
    for (int second = 1; second < 7; second++) {
      assertEquals(List.of(), node.after(1_000), "second " + second);
    }
    assertEquals(List.of(1), node.after(1_000));
  }

  @Test
  void copiesAboveTheRateLimitAreDelayedAndBatched() {
    Node node = new Node(EQUAL, 0);
    node.overdraw();
    node.open(4);
    List<Transaction> three = new ArrayList<>();
    for (int i = 0; i < 3; i++) {
      three.add(node.submit(16));
      assertEquals(List.of(4), node.after(2));
    }
    node.pool.onDecided(blockAt(2), Payload.of(List.of(three.removeFirst())));
    assertEquals(List.of(), node.after(2));
    long wait = node.timers.untilNext(node.now) / MILLI + 1;
    assertTrue(wait < 110, wait + " ms");
    assertEquals(List.of(5, 6), node.after(wait));
    assertEquals(three, node.frames.getFirst().transactions());
  }

  @Test
  void delayedCopiesGoToTheLeadersThatAreNextByThen() {
    Node node = new Node(EQUAL, 0);
    node.overdraw();
    node.submit(16);
    assertEquals(List.of(4), node.forwardsIn(4));
    assertEquals(List.of(), node.forwardsIn(5));
    assertEquals(List.of(5, 6, 7), node.after(200));
  }

  /** A view of 200 ms is that of a wide-area network, and one of 10 ms that of a local one. */
  @ParameterizedTest
  @CsvSource({"200, true", "10, false"})
  void aFullBudgetIsCopiedOnlyAsFarAsTheRateLimitAllows(int viewMillis, boolean everything) {
    Node node = new Node(EQUAL, OBSERVER);
    int views = 100;
    long forwarded = 0;
    long copied = 0;
    for (int view = 1; view <= views; view++) {
      List<Transaction> block = IntStream.range(0, 4).mapToObj(_ -> node.submit(16_000)).toList();
      node.open(view);
      assertFalse(node.after(viewMillis).isEmpty());
      node.frames.forEach(frame -> assertTrue(frame.bytes() <= WireLimits.FORWARD_BYTES));
      forwarded += node.frames.getFirst().bytes();
      copied += node.frames.stream().skip(1).mapToLong(Frame::bytes).sum();
      node.pool.onDecided(blockAt(view), Payload.of(block));
    }
    long allowed =
        LaterLeaderForwarder.BURST_BYTES + node.now / LaterLeaderForwarder.NANOS_PER_BYTE;
    assertTrue(copied <= allowed + 3 * WireLimits.FORWARD_BYTES, copied + " bytes");
    assertEquals(everything, copied == 2 * forwarded);
  }

  /** Returns the bytes that member 5 gets in 20 turns, one each half second, from a backlog. */
  private static long bytesForMember5(Node node, int firstView) {
    long bytes = 0;
    for (int turn = 0; turn < 20; turn++) {
      node.open(firstView + turn * MEMBERS);
      node.after(500);
      bytes += node.frames.stream().filter(it -> it.to() == 5).mapToLong(Frame::bytes).sum();
    }
    return bytes;
  }

  /** In view 24, member 5 is sent copies, and in view 25 forwards. */
  @ParameterizedTest
  @CsvSource({"24, 100", "25, 100", "25, 3000", "25, 60000"})
  void aMemberWhoseViewHasFailedGetsLittleUntilItProposesTransactions(int view, int length) {
    Node node = new Node(EQUAL, OBSERVER);
    IntStream.range(0, (view == 24 ? 200_000 : 800_000) / length).forEach(_ -> node.submit(length));
    node.forwarder.onViewsFailed(new View(5), new View(6));
    long limited = bytesForMember5(node, view);
    assertTrue(limited > 0 && limited <= 2 * WireLimits.FORWARD_BYTES, limited + " bytes");
    node.pool.onDecided(blockAt(405), Payload.of(List.of(Transaction.ofUtf8("other"))));
    node.after(200_000);
    long unlimited = bytesForMember5(node, view + 400);
    assertTrue(unlimited > 4 * WireLimits.FORWARD_BYTES, unlimited + " bytes");
  }

  @Test
  void aFailedViewDoesNotLimitALeaderWhoseTransactionsHaveArrived() {
    Node node = new Node(EQUAL, OBSERVER);
    IntStream.range(0, 300).forEach(_ -> node.submit(3_000));
    node.pool.onDecided(blockAt(5), Payload.of(List.of(Transaction.ofUtf8("other"))));
    node.forwarder.onViewsFailed(new View(5), new View(6));
    assertTrue(bytesForMember5(node, 25) > 4 * WireLimits.FORWARD_BYTES);
  }

  @Test
  void aWithheldTransactionIsSentWithin16SecondsAlthoughTheViewDoesNotEnd() {
    Node node = new Node(EQUAL, OBSERVER);
    node.forwarder.onViewsFailed(new View(5), new View(6));
    Transaction huge = node.submit(1_000_000);
    assertEquals(List.of(5), node.forwardsIn(25));
    node.pool.withdraw(huge.hash());
    node.after(1_000);
    Transaction next = node.submit(100_000);
    node.open(45);
    assertTrue(node.forwarder.isDue());
    assertEquals(List.of(), node.after(0));
    for (int second = 2; second < 16; second++) {
      assertEquals(List.of(), node.after(1_000));
    }
    assertEquals(List.of(5), node.after(1_000));
    assertEquals(List.of(next), node.frames.getFirst().transactions());
  }
}
