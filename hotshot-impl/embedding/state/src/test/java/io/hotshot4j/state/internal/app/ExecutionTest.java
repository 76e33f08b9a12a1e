package io.hotshot4j.state.internal.app;

import static io.hotshot4j.state.internal.app.Driver.EXPIRY;
import static io.hotshot4j.state.internal.app.Driver.GENESIS;
import static io.hotshot4j.state.internal.app.Driver.failure;
import static io.hotshot4j.state.internal.app.Driver.join;
import static io.hotshot4j.state.internal.app.Driver.mentions;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.DivergenceException;
import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.app.StateRef;
import io.hotshot4j.api.app.Verdict;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.api.types.View;
import io.hotshot4j.state.internal.exec.ExecutedRequestTable;
import io.hotshot4j.state.internal.wire.SignedRequest;
import io.hotshot4j.state.request.Request;
import io.hotshot4j.support.internal.thread.Workers;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What blocks may contain, and what their requests do. */
class ExecutionTest {
  private final Driver node = new Driver(0);
  private final Driver other = new Driver(1);

  /** An honest leader leaves the last request out, and a voter rejects a block with it. */
  private void requireExcluded(String reason, Transaction... requests) {
    List<Transaction> all = List.of(requests);
    assertEquals(all.subList(0, all.size() - 1), node.build(node.tip, requests).transactions());
    requireRejected(reason, requests);
  }

  private void requireRejected(String reason, Transaction... requests) {
    Verdict verdict =
        join(node.validate(node.block(node.tip, Payload.of(List.of(requests)), Hash.ZERO)));
    mentions(assertInstanceOf(Verdict.Rejected.class, verdict).reason(), reason);
  }

  @Test
  void onlyCallsThatAreDoneKeepTheirWrites() {
    Transaction batch =
        node.request(
            "add a 1",
            "add a 10; never",
            "add a 100; clear i; await b",
            "add a 1000; add new 1; nonsense",
            "add a 10000; assert",
            "add a 2");
    other.decide(node.next(batch));
    assertEquals(3, other.get("a"));
    assertEquals(0, other.get("new"));
    assertEquals(7, other.get("initial"));
  }

  @Test
  void aBlockWithManyWritesIsHashedOnThePoolWithTheSameRoot() {
    List<Runnable> tasks = new ArrayList<>();
    node.application.admissions().use(new Workers(2, tasks::add), Workers.NONE, Workers.NONE);
    String[] calls =
        IntStream.range(0, 100)
            .mapToObj(i -> "add a%d 1; add b%d 1".formatted(i, i))
            .toArray(String[]::new);
    DecidedBlock built = other.accept(node.build(node.tip, node.request(calls)));
    assertFalse(tasks.isEmpty());
    other.decide(built);
    assertEquals(1, other.get("b99"));
  }

  @Test
  void aCallbackThatOutlivesTheNodeWritesNothing() {
    DecidedBlock block = node.accept(node.build(node.tip, node.request("add a 1")));
    node.application.close();

    assertTrue(node.application.onDecide(block).toCompletableFuture().isCompletedExceptionally());
    assertEquals(0, node.application.decided().height().value());
  }

  @Test
  void aRequestRunsOnce() {
    Transaction request = node.request("add a 1");
    Transaction twice = node.request("add b 1");
    requireExcluded("executed before", twice, twice);
    DecidedBlock undecided = node.accept(node.build(node.tip, request));
    assertEquals(List.of(), node.build(undecided.block(), request).transactions());
    assertEquals(Optional.empty(), node.application.objectionToPending(request));
    node.decide(undecided);
    requireExcluded("executed before", request);
    mentions(node.application.objectionToPending(request), "has been executed");
    join(other.restore(node));
    assertEquals(List.of(), other.next(request).transactions());
    assertEquals(1, other.get("a"));
  }

  @Test
  void aRequestWithAnyChangedByteOrOfAnotherNetworkNeverRuns() {
    Bytes genuine = node.request("add a 1").bytes();
    assertEquals(Optional.empty(), node.application.objectionTo(Transaction.of(genuine)));
    List<Bytes> forged = new ArrayList<>(List.of(Bytes.EMPTY, Bytes.ofUtf8("add a 1")));
    for (int i = 0; i < genuine.length(); i++) {
      byte[] changed = genuine.toByteArray();
      changed[i] ^= 1;
      forged.add(Bytes.wrap(changed));
    }
    Instant expiry = Instant.ofEpochMilli(EXPIRY);
    Transaction call = Transaction.ofUtf8("add a 1");
    forged.add(Request.sign(GENESIS.withChainId(1), Driver.signer(9), 0, expiry, call).encoded());
    for (Bytes each : forged) {
      mentions(node.application.objectionTo(Transaction.of(each)), "not a valid request");
      requireRejected("", Transaction.of(each));
    }
    assertEquals(0, node.machine.executions.get());
  }

  @Test
  void aRequestIsRememberedUntilItExpiresAndIsRefusedFromThen() {
    SignedRequest request = node.request(9, EXPIRY, "add a 1");
    node.millis = EXPIRY - 1;
    node.next(request.encoded());
    assertTrue(
        ExecutedRequestTable.find(node.application.decided().version().trie(), request)
            .isPresent());
    node.millis = EXPIRY;
    node.next(node.request(9, 2 * EXPIRY).encoded());
    assertTrue(
        ExecutedRequestTable.find(node.application.decided().version().trie(), request).isEmpty());
    requireExcluded("has expired", request.encoded());
    mentions(node.application.objectionTo(request.encoded()), "has expired");
    assertEquals(1, node.get("a"));
  }

  @Test
  void prematurePostponedAndExcessRequestsAreExcluded() {
    long latest = node.millis + SignedRequest.MAX_LIFETIME_MILLIS;
    requireExcluded(
        "too far", node.request(9, latest).encoded(), node.request(9, latest + 1).encoded());
    requireExcluded("postponed", node.request("await b", "await c"));
    String[] full = Collections.nCopies(100, "add a 1").toArray(String[]::new);
    requireExcluded("limit on transactions", node.request(full), node.request("add a 1"));
  }

  @Test
  void eachBlockIsExecutedOnceAndAbandonedLayersAreFreed() {
    DecidedBlock lost = node.accept(node.build(node.tip, node.request("add a 100")));
    node.accept(node.build(lost.block(), node.request("add a 100")));
    DecidedBlock first = node.accept(node.build(node.tip, node.request("add a 1")));
    DecidedBlock second = node.accept(node.build(first.block(), node.request("add a 2")));
    assertEquals(0, node.get("a"));
    node.decide(node.accept(first));
    assertEquals(1, node.application.undecidedStates());
    node.decide(node.decide(second));
    assertEquals(3, node.get("a"));
    assertEquals(4, node.machine.executions.get());
    assertEquals(0, node.application.undecidedStates());
  }

  @Test
  void aScanSeesTheTransactionsOwnWritesAndNoneOfTheLibrarys() {
    node.run(9, "add a 1; add b1 1; add b3 1; add b5 1; add c 1");
    assertEquals(
        "[b, b1, b2, b5, b6]",
        node.run(9, "add b 1; add b2 1; clear b3; add b5 1; add b6 1; keys b").result());
    assertEquals("[]", node.run(9, "add b4 1; clear b; keys b").result());
    assertEquals(
        List.of("c", "initial"),
        node.application
            .decided()
            .read(state ->
                state.scan(Bytes.EMPTY, Bytes.ofUtf8("b")).map(it -> it.getKey().utf8()).toList()));
    Stream<?> escaped = node.application.decided().read(state -> state.scan(""));
    mentions(assertThrows(IllegalStateException.class, escaped::toList), "collect a scan");
  }

  @Test
  void oversizedKeysAndValuesFailOnlyTheirTransaction() {
    assertEquals("", node.run(9, "fill " + "k".repeat(256) + " 1048576").result());
    mentions(node.run(9, "fill " + "k".repeat(257) + " 0"), "THREW", "at most 256 bytes, not 257");
    mentions(node.run(9, "fill k 1048577"), "THREW", "at most 1048576 bytes");
    join(other.restore(node));
  }

  @Test
  void theMachineSeesTheBlockAndTheClient() {
    int leader = Membership.of(GENESIS).leader(new View(1)).index();
    assertEquals(
        "[1, 1970-01-01T00:00:01Z, " + leader + ", " + Driver.signer(8).publicKey() + "]",
        node.run(8, "info").result());
  }

  @Test
  void aQuorumOfMembersNamesACommittee() {
    mentions(node.run(9, "approve 5"), "only members");
    node.run(0, "approve 5; approve 5");
    node.run(1, "approve 5; approve 6");
    assertEquals("false", node.run(2, "approve 5").result());
    node.run(3, "approve 5; never");
    assertEquals(Optional.empty(), node.application.committee(StateRef.of(Hash.ZERO)));
    assertEquals("true", node.run(3, "approve 5").result());
    join(other.restore(node));
    assertEquals(
        Optional.of(Driver.committee(5)), other.application.committee(StateRef.of(Hash.ZERO)));
  }

  @Test
  void approvalsDoNotOutliveAWithdrawal() {
    IntStream.range(0, 3).forEach(member -> node.run(member, "approve 5"));
    assertEquals("true", node.run(3, "approve 5").result());
    node.run(9, "name 4");
    assertEquals("false", node.run(0, "approve 5").result());
  }

  @Test
  void aLeaderCannotSkipAWholeRequest() {
    Payload payload = Payload.of(List.of(node.request("add a 1", "add a 1")));
    mentions(
        join(node.validate(node.block(node.tip, payload, Hash.ZERO, Bytes.ofHex("03")))),
        "Rejected",
        "header skips",
        "Members");
  }

  @Test
  void slowPostponedRequestsDoNotCrowdOutOthers() {
    node.nanosPerCall = 300_000_000;
    Transaction[] pending = {node.request("await b"), node.request("add a 1")};
    assertEquals(List.of(), node.next(pending).transactions());
    assertEquals(List.of(pending[1]), node.next(pending).transactions());
  }

  @Test
  void theWritesOfATransactionAndOfABlockAreLimited() {
    String megabyte = "fill k 1048576; ";
    mentions(node.run(9, megabyte.repeat(17)), "THREW", "split it");
    requireExcluded(
        "or writes",
        node.request(megabyte.repeat(9) + "never"),
        node.request(megabyte.repeat(16)),
        node.request("add a 1"));
  }

  @Test
  void aFailureOfTheBackendIsNoOutcomeEvenIfTheMachineSwallowsIt() {
    for (String call : List.of("swallow initial", "swallow initial; assert", "add initial 1")) {
      other.decide(node.next(node.request()));
      DecidedBlock block = node.next(node.request(call));
      other.backend.unreadable = record -> record.utf8().contains("initial");
      failure(other.validate(block), "connection lost");
      failure(other.application.onDecide(block), "height " + block.height(), "connection lost");
      other.backend.unreadable = _ -> false;
      other.decide(other.accept(block));
    }
  }

  @Test
  void aFailureOfTheJvmIsNoOutcomeAndDoesNotBlockOtherRequests() {
    Transaction poison = node.request("add a 10; overflow");
    failure(
        node.validate(node.block(node.tip, Payload.of(List.of(poison)), Hash.ZERO)),
        "height 1",
        "StackOverflowError");
    other.decide(node.next(node.request("add a 1"), poison, node.request("add a 2")));
    assertEquals(3, other.get("a"));
  }

  @Test
  void aDecidedBlockWithAnotherStateIsNotApplied() {
    DecidedBlock block = node.next(node.request("local"));
    Optional<Bytes> head = other.backend.head;
    assertInstanceOf(
        DivergenceException.class,
        failure(other.application.onDecide(block), "height 1", "deterministic"));
    assertEquals(head, other.backend.head);
  }
}
