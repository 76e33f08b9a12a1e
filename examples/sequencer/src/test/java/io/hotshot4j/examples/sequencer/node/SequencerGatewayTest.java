package io.hotshot4j.examples.sequencer.node;

import static io.hotshot4j.examples.sequencer.node.OneByOne.accept;
import static io.hotshot4j.query.SampleChain.GENESIS;
import static io.hotshot4j.query.SampleChain.transaction;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.NodeReadiness;
import io.hotshot4j.api.NodeReadiness.Reason;
import io.hotshot4j.api.NodeRemovedException;
import io.hotshot4j.api.PoolLimits;
import io.hotshot4j.api.SubmitResult;
import io.hotshot4j.api.Timing;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.ethereum.internal.types.EthereumKey;
import io.hotshot4j.examples.sequencer.node.Submissions.Stored;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SequencerGatewayTest {
  private final FakeNode node = new FakeNode();
  private long seconds;
  private long stored;
  private final SequencerGateway gateway = gateway(new PoolLimits(2, 100, 50));

  private SequencerGateway gateway(PoolLimits limits) {
    return new SequencerGateway(
        new RunState("waiting for the CDN server", () -> TimeUnit.SECONDS.toNanos(seconds)),
        limits,
        true,
        EthereumKey.ofMember(Ed25519.insecureKeyPair(0)::deriveSecret));
  }

  private void start() {
    gateway.started(node, Timing.defaults());
  }

  private static Transaction ofLength(int bytes) {
    return transaction(1, "x".repeat(bytes - 8));
  }

  @Test
  void aNodeMayLeaveOnlyWithoutPendingTransactions() {
    start();
    assertFalse(gateway.mayLeave());
    node.mayLeave = true;
    assertTrue(gateway.mayLeave());
    assertTrue(gateway.undecidedTransactions().isEmpty());
    node.waiting = 1;
    assertTrue(gateway.undecidedTransactions().isPresent());
  }

  @Test
  void aNodeThatStartsAsRemovedKeepsWhatItHasAccepted(@TempDir Path directory) throws IOException {
    Path file = directory.resolve("accepted.log");
    try (AcceptedLog log = AcceptedLog.open(file, PoolLimits.defaults(), _ -> false)) {
      gateway.submissions().keepIn(log, _ -> Stored.WHOLE);
      gateway.submit(List.of(transaction(1, "early"))).join();
      node.isRemoved = true;
      start();
      log.sweep();
      assertTrue(gateway.undecidedTransactions().isPresent());
      var late = gateway.submit(List.of(transaction(1, "late")));
      assertInstanceOf(
          NodeRemovedException.class,
          assertThrows(CompletionException.class, late::join).getCause());
    }
    List<Transaction> kept = new ArrayList<>();
    AcceptedLog.read(file, PoolLimits.defaults(), kept::add);
    assertEquals(List.of(transaction(1, "early")), kept);
  }

  /** A database that is behind would not know which of them are decided already. */
  @Test
  void storedTransactionsAreResubmittedOnlyWhenTheDatabaseHasCaughtUp(@TempDir Path directory) {
    Path file = directory.resolve("accepted.log");
    try (AcceptedLog log = AcceptedLog.open(file, PoolLimits.defaults(), _ -> false)) {
      accept(log, transaction(1, "a"), _ -> SubmitResult.ACCEPTED);
    }
    try (AcceptedLog log = AcceptedLog.open(file, PoolLimits.defaults(), _ -> false)) {
      gateway.submissions().keepIn(log, height -> height <= stored ? Stored.WHOLE : Stored.NOT_YET);
      gateway.state().needs(() -> Optional.of("the query database is behind"));
      assertEquals(
          "the query database is behind; also waiting for the CDN server",
          gateway.readiness().detail());
      gateway.state().connected("connected");
      start();
      gateway.submissions().offerAgain();
      assertEquals(List.of(), node.submitted);
      gateway.state().needs(Optional::empty);
      stored = node.decided - 1;
      gateway.submissions().offerAgain();
      assertEquals(List.of(), node.submitted, "a ready node's database may lag a little");
      stored++;
      node.decide();
      gateway.submissions().offerAgain();
      assertEquals(List.of(transaction(1, "a")), node.submitted);
    }
  }

  /** It is never ready again, and has only minutes in which the members take its transactions. */
  @Test
  void aRemovedMemberHandsOverItsStoredTransactions(@TempDir Path directory) {
    Path file = directory.resolve("accepted.log");
    Transaction decided = transaction(1, "decided");
    try (AcceptedLog log = AcceptedLog.open(file, PoolLimits.defaults(), _ -> false)) {
      accept(log, decided, _ -> SubmitResult.ACCEPTED);
      accept(log, transaction(1, "pending"), _ -> SubmitResult.ACCEPTED);
    }
    try (AcceptedLog log = AcceptedLog.open(file, PoolLimits.defaults(), decided.hash()::equals)) {
      gateway.submissions().keepIn(log, _ -> Stored.WHOLE);
      gateway.state().connected("connected");
      node.readiness = Optional.of(NodeReadiness.of(Reason.CATCHING_UP, "behind"));
      start();
      gateway.submissions().offerAgain();
      assertEquals(List.of(), node.submitted);

      node.readiness = Optional.of(NodeReadiness.of(Reason.REMOVED, "its key was removed"));
      gateway.submissions().offerAgain();
      assertEquals(List.of(transaction(1, "pending")), node.submitted);
      assertEquals(0, log.unfinished());
    }
  }

  @Test
  void aMissingPayloadDelaysResubmissionAndNothingElse(@TempDir Path directory) {
    Path file = directory.resolve("accepted.log");
    try (AcceptedLog log = AcceptedLog.open(file, PoolLimits.defaults(), _ -> false)) {
      accept(log, transaction(1, "old"), _ -> SubmitResult.ACCEPTED);
    }
    try (AcceptedLog log = AcceptedLog.open(file, PoolLimits.defaults(), _ -> false)) {
      gateway
          .submissions()
          .keepIn(log, _ -> node.room == 0 ? Stored.WHOLE : Stored.WITHOUT_SOME_PAYLOADS);
      gateway.state().connected("connected");
      start();
      node.room = 0;
      gateway.submissions().offerAgain();
      node.room = 2;
      for (int i = 1; i < Submissions.PAYLOAD_CHECKS; i++) {
        gateway.submissions().offerAgain();
      }
      assertEquals(SubmitResult.ACCEPTED, submit(transaction(1, "new")));
      gateway.submissions().offerAgain();
      assertEquals(List.of(transaction(1, "new"), transaction(1, "old")), node.submitted);
    }
  }

  /** A node whose disk was full leaves, and comes back in the same process with another engine. */
  @Test
  void theNextEngineGetsWhatTheLastOneDidNotDecide(@TempDir Path directory) {
    Path file = directory.resolve("accepted.log");
    try (AcceptedLog log = AcceptedLog.open(file, PoolLimits.defaults(), _ -> false)) {
      gateway.submissions().keepIn(log, _ -> Stored.WHOLE);
      start();
      gateway.submit(List.of(transaction(1, "decided"), transaction(1, "pending"))).join();
      node.submitted.removeFirst();
      gateway.state().suspend("the disk is full");
      node.close();
      gateway.state().resume();
      assertEquals(SubmitResult.ACCEPTED, submit(transaction(1, "early")));
      assertTrue(gateway.isPending(transaction(1, "pending").hash()));
      FakeNode next = new FakeNode();
      gateway.state().connected("connected");
      gateway.started(next, Timing.defaults());
      gateway.submissions().offerAgain();
      assertEquals(List.of(transaction(1, "early"), transaction(1, "pending")), next.submitted);
    }
  }

  @Test
  void aLongBatchHasItsResultsInOrder() {
    start();
    node.room = 300;
    List<Transaction> batch = IntStream.range(0, 600).mapToObj(i -> transaction(i, "a")).toList();
    List<SubmitResult> results = gateway.submit(batch).join();
    assertEquals(batch.subList(0, 300), node.submitted);
    assertEquals(Collections.nCopies(300, SubmitResult.ACCEPTED), results.subList(0, 300));
    assertEquals(Collections.nCopies(300, SubmitResult.POOL_FULL), results.subList(300, 600));
  }

  @Test
  void aFullPoolIsAskedAgainOnlyAboutAnotherNamespaceOrALongerTransaction() {
    start();
    node.room = 0;
    List<Transaction> batch =
        List.of(
            transaction(1, "a"), transaction(1, "b"), transaction(1, "cc"), transaction(2, "d"));
    assertEquals(Collections.nCopies(4, SubmitResult.POOL_FULL), gateway.submit(batch).join());
    assertEquals(List.of(4), node.offers, "nothing has shown that it is full");

    node.offers.clear();
    assertEquals(Collections.nCopies(4, SubmitResult.POOL_FULL), gateway.submit(batch).join());
    assertEquals(List.of(1, 1, 1), node.offers);

    node.offers.clear();
    node.room = 4;
    assertEquals(Collections.nCopies(4, SubmitResult.ACCEPTED), gateway.submit(batch).join());
    assertEquals(List.of(1, 3), node.offers);
  }

  @Test
  void theApiLearnsOfABacklog() {
    assertFalse(gateway.isBacklogged());
    gateway.state().lag().observe(0, 1, true, Duration.ZERO, 0);
    gateway.state().lag().observe(0, 1, true, Duration.ZERO, 1);
    assertTrue(gateway.isBacklogged());
  }

  @Test
  void earlyTransactionsReachTheEngineInOrderAndBeforeLaterOnes() {
    Transaction first = transaction(1, "a");
    Transaction second = transaction(1, "b");
    assertEquals(SubmitResult.ACCEPTED, submit(first));
    assertEquals(SubmitResult.ACCEPTED, submit(second));
    assertEquals(SubmitResult.DUPLICATE, submit(first));
    start();
    assertEquals(SubmitResult.ACCEPTED, submit(transaction(1, "c")));
    assertEquals(List.of(first, second, transaction(1, "c")), node.submitted);
    assertEquals(0, gateway.submissions().early());
  }

  @Test
  void whatWaitsIsPendingBeforeAndAfterTheStart() {
    Transaction early = transaction(1, "a");
    Transaction late = transaction(1, "b");
    submit(early);
    assertTrue(gateway.isPending(early.hash()));
    start();
    submit(late);
    assertTrue(gateway.isPending(early.hash()));
    assertTrue(gateway.isPending(late.hash()));
    assertFalse(gateway.isPending(transaction(1, "c").hash()));
  }

  @Test
  void thePoolBeforeTheStartIsBounded() {
    assertEquals(SubmitResult.TOO_LARGE, submit(transaction(1, "x".repeat(43))));
    assertEquals(SubmitResult.ACCEPTED, submit(transaction(1, "x".repeat(42))));
    assertEquals(SubmitResult.ACCEPTED, submit(transaction(2, "x".repeat(42))));
    assertEquals(SubmitResult.POOL_FULL, submit(transaction(3, "x")));
    assertEquals(2, gateway.submissions().early());
  }

  @Test
  void bytesAreBoundedToo() {
    SequencerGateway byBytes = gateway(new PoolLimits(100, 100, 60));
    submit(byBytes, transaction(1, "x".repeat(52)));
    assertEquals(SubmitResult.POOL_FULL, submit(byBytes, transaction(2, "x".repeat(33))));
    assertEquals(SubmitResult.ACCEPTED, submit(byBytes, transaction(2, "x".repeat(32))));
  }

  @Test
  void saysWhatItWaitsFor() {
    assertFalse(gateway.readiness().ready());
    assertEquals("waiting for the CDN server", gateway.readiness().detail());
    gateway.state().waitingFor("3/5 nodes connected");
    assertEquals("3/5 nodes connected", gateway.readiness().detail());
  }

  @Test
  void knowsItsKeyAlsoAsAnObserver() {
    assertEquals(Optional.empty(), gateway.key());
    for (PublicKey key :
        List.of(GENESIS.committee().member(2).key(), new PublicKey(Bytes.ofHex("ab")))) {
      gateway.learned(GENESIS, key);
      assertEquals(Optional.of(key), gateway.key());
    }
  }

  @Test
  void aRunningNodeIsNotReadyWhileTheCdnServerIsGone() {
    gateway.learned(GENESIS, GENESIS.committee().member(2).key());
    gateway.state().connected("connected, waiting for the start");
    assertFalse(gateway.readiness().ready());
    start();
    seconds = 2;
    assertTrue(gateway.readiness().ready(), gateway.readiness().detail());
    gateway.state().stillDisconnected("not true");
    assertTrue(gateway.readiness().ready());
    gateway.state().disconnected("waiting for the CDN server");
    assertEquals("waiting for the CDN server", gateway.readiness().detail());
    gateway.state().stillDisconnected("it is for 5 nodes");
    assertFalse(gateway.readiness().ready());
    assertEquals("it is for 5 nodes", gateway.readiness().detail());
    gateway.state().connected("");
    assertTrue(gateway.readiness().ready());
  }

  /** The engine has less room for one namespace than for all. */
  @Test
  void whatFindsNoRoomAtTheStartIsOfferedAgain() {
    Transaction first = transaction(1, "a");
    Transaction second = transaction(1, "b");
    submit(first);
    submit(second);
    node.room = 1;
    start();
    assertEquals(List.of(first), node.submitted);
    assertEquals(SubmitResult.DUPLICATE, submit(second), "it is still here");
    node.room = 2;
    assertEquals(SubmitResult.POOL_FULL, submit(transaction(2, "c")), "it came later");
    node.room = 1;
    gateway.submissions().offerAgain();
    assertEquals(List.of(first), node.submitted);
    node.room = 2;
    gateway.submissions().offerAgain();
    gateway.submissions().offerAgain();
    assertEquals(List.of(first, second), node.submitted);
    assertEquals(0, gateway.submissions().early());
  }

  @Test
  void whatFitsInNoBlockIsRefusedBeforeTheStart() {
    SequencerGateway large = gateway(PoolLimits.defaults());
    large.submissions().learn(GENESIS.withMaxBlockBytes(2000).limits());
    assertEquals(SubmitResult.ACCEPTED, submit(large, ofLength(1992)));
    assertEquals(SubmitResult.TOO_LARGE, submit(large, ofLength(1993)));
  }

  /** Networks that are founded without a genesis file have blocks for every transaction. */
  @Test
  void withoutAGenesisEveryTransactionIsTaken() {
    SequencerGateway large = gateway(PoolLimits.defaults());
    assertEquals(SubmitResult.ACCEPTED, submit(large, ofLength(PoolLimits.MAX_TRANSACTION_BYTES)));
  }

  @Test
  void takesNothingAfterTheEnd() {
    gateway.ended("the node has stopped");
    Throwable refusal = assertThrows(CompletionException.class, () -> submit(transaction(1, "a")));
    assertTrue(refusal.getCause() instanceof IllegalStateException);
    assertFalse(gateway.readiness().ready());
    assertTrue(gateway.readiness().detail().contains("stopped"));
  }

  private SubmitResult submit(Transaction transaction) {
    return submit(gateway, transaction);
  }

  private static SubmitResult submit(SequencerGateway gateway, Transaction transaction) {
    return gateway.submit(List.of(transaction)).join().getFirst();
  }
}
