package io.hotshot4j.state.internal.front;

import static io.hotshot4j.state.internal.app.Driver.EXPIRY;
import static io.hotshot4j.state.internal.app.Driver.GENESIS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.NodeState;
import io.hotshot4j.api.PoolLimits;
import io.hotshot4j.api.SubmitResult;
import io.hotshot4j.api.Termination;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.state.internal.app.Driver;
import io.hotshot4j.state.machine.StateView;
import io.hotshot4j.state.request.Applied;
import io.hotshot4j.state.request.Request;
import io.hotshot4j.state.request.RequestException;
import io.hotshot4j.state.request.RequestException.Reason;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What callers are told, in virtual time. */
class RequestFrontendTest {
  private final Driver node = new Driver(0);
  private final Driver other = new Driver(1);
  private final ManualNode engine = new ManualNode();
  private final RequestFrontend<String> front =
      RequestFrontend.start(
          new FrontendContext<>(
              GENESIS,
              Driver.signer(0),
              node.application,
              engine,
              engine,
              Duration.ofMillis(EXPIRY),
              PoolLimits.defaults()));

  private CompletableFuture<Applied<String>> execute(String call) {
    return front.execute(Transaction.ofUtf8(call));
  }

  private void decide() {
    other.decide(node.next(engine.sent()));
    engine.advance(0);
  }

  private <T> T answer(CompletableFuture<T> future) {
    engine.advance(0);
    assertTrue(future.isDone());
    return future.join();
  }

  private RequestException requireFailed(
      CompletableFuture<?> future, Reason reason, boolean inDoubt, String... parts) {
    engine.advance(250);
    RequestException failure =
        assertInstanceOf(RequestException.class, Driver.failure(future, parts));
    assertEquals(List.of(reason, inDoubt), List.of(failure.reason(), failure.isInDoubt()));
    return failure;
  }

  @Test
  void callsShareASignatureAndEachGetsItsOwnOutcome() {
    var first = execute("add a 1");
    var refused = execute("never");
    var waiting = execute("await b; add a 10");
    var thrown = execute("nonsense");
    var equal = execute("add a 1");
    assertEquals(1, engine.sent().length);
    decide();
    assertEquals("1 at height 1", answer(first).toString());
    assertEquals("2", answer(equal).result());
    requireFailed(refused, Reason.REFUSED, false, "height 1", "as asked");
    assertInstanceOf(
        IOException.class,
        requireFailed(thrown, Reason.THREW, false, "height 1", "nonsense").getCause());
    execute("add b 1");
    decide();
    assertFalse(waiting.isDone());
    decide();
    assertEquals("12 at height 3", answer(waiting).toString());
  }

  @Test
  void batchesStayWithinTheBlocksLimit() {
    var all = Stream.generate(() -> execute("add a 1")).limit(250).toList();
    IntStream.range(0, 3).forEach(_ -> decide());
    assertEquals("250 at height 3", answer(all.get(249)).toString());
  }

  @Test
  void aSlowBatchIsSpreadOverBlocks() {
    node.nanosPerCall = 30_000_000;
    var all = Stream.generate(() -> execute("add a 1")).limit(20).toList();
    IntStream.range(0, 3).forEach(_ -> decide());
    assertEquals("7 at height 1", answer(all.get(6)).toString());
    assertEquals("20 at height 3", answer(all.get(19)).toString());
  }

  @Test
  void largeWritesAreSpreadOverBlocks() {
    var all = Stream.generate(() -> execute("fill k 1048576; add a 1")).limit(9).toList();
    decide();
    decide();
    assertEquals("8 at height 1", answer(all.get(7)).toString());
    assertEquals("9 at height 2", answer(all.get(8)).toString());
  }

  @Test
  void aCallThatTheJvmFailsOnExpiresAlone() {
    var poison = execute("overflow");
    execute("add a 1");
    execute("add a 10; overflow");
    var last = execute("add a 1");
    decide();
    assertEquals("2 at height 1", answer(last).toString());
    decide();
    node.millis = EXPIRY;
    decide();
    requireFailed(poison, Reason.EXPIRED, false, "StackOverflowError", "height 2");
  }

  @Test
  void aLongLivedRequestHoldsNoCallerAndNoPoolForLong() {
    Transaction call = Transaction.ofUtf8("await b");
    var waiting =
        front.execute(
            Request.sign(GENESIS, Driver.signer(9), 0, Instant.ofEpochSecond(3_000), call));
    engine.advance(EXPIRY + 10_000);
    requireFailed(waiting, Reason.UNAVAILABLE, true);
    Request distant =
        Request.sign(GENESIS, Driver.signer(9), 0, Instant.ofEpochSecond(8_000), call);
    Driver.mentions(node.application.objectionTo(Transaction.of(distant.encoded())), "too far");
  }

  @Test
  void aStateThatTheChainHasNotConfirmedIsNotServed() {
    node.next();
    node.application.onStart(BlockHeight.GENESIS);
    requireFailed(
        front.reads().atLeast(BlockHeight.GENESIS, StateView::height),
        Reason.UNAVAILABLE,
        false,
        "ahead");
    requireFailed(
        front.execute(front.prepare(Transaction.ofUtf8("add a 1"))),
        Reason.UNAVAILABLE,
        true,
        "ahead");
  }

  @Test
  void aRetryGetsTheFirstResult() throws Exception {
    Request request = front.prepare(Transaction.ofUtf8("add a 1"));
    var first = front.execute(request);
    var concurrent = front.execute(request);
    decide();
    for (var each : List.of(first, concurrent, front.execute(Request.decode(request.encoded())))) {
      assertEquals("1 at height 1", answer(each).toString());
    }
  }

  @Test
  void aSnapshotAnswersTheCallsThatItCovers() {
    var done = execute("add a 1");
    var refused = execute("never");
    var waiting = execute("await b; add a 10");
    Request retried = front.prepare(Transaction.ofUtf8("add b 1"));
    other.next(engine.sent());
    other.next(Transaction.of(retried.encoded()));
    node.restore(other);
    assertFalse(answer(done).hasResult());
    assertThrows(NoSuchElementException.class, done.join()::result);
    requireFailed(refused, Reason.REFUSED, false, "height 1");
    assertEquals("applied at height 2", answer(front.execute(retried)).toString());
    decide();
    assertEquals("11", answer(waiting).result());
    assertEquals(1, node.get("b"));
  }

  @Test
  void onlyARequestThatASnapshotDoesNotCoverIsSubmittedAgain() {
    var covered = execute("add a 1");
    other.next(engine.sent());
    var missed = execute("add a 10");
    engine.inDoubt.addAll(List.of(engine.sent()));
    engine.pool.clear();
    node.restore(other);
    assertEquals("applied at height 1", answer(covered).toString());
    decide();
    assertEquals(List.of(engine.inDoubt.get(1)), List.of(engine.sent()));
    assertEquals(List.of(new BlockHeight(2)), engine.resubmittedAt);
    decide();
    assertEquals("11", answer(missed).result());
  }

  @Test
  void anExpiryIsCertainOnlyIfTheNodeHasSeenEveryBlock() {
    Request late =
        Request.sign(
            GENESIS,
            Driver.signer(9),
            0,
            Instant.ofEpochMilli(EXPIRY),
            Transaction.ofUtf8("add a 1"));
    var waiting = execute("await b");
    engine.advance(250);
    assertTrue(engine.wantsBlock);
    engine.advance(EXPIRY);
    assertFalse(waiting.isDone());
    node.millis = EXPIRY;
    decide();
    requireFailed(waiting, Reason.EXPIRED, false, "has not run");
    requireFailed(front.execute(late), Reason.EXPIRED, true);
  }

  @Test
  void aCallThatASnapshotHasPrunedIsInDoubt() {
    var call = execute("add a 1");
    other.next(engine.sent());
    other.millis = EXPIRY;
    other.next(Transaction.of(front.prepare(Transaction.ofUtf8("add b 1")).encoded()));
    node.restore(other);
    requireFailed(call, Reason.EXPIRED, true);
  }

  @Test
  void aRetrySettlesARequestThatHasTimedOut() {
    Request request = front.prepare(Transaction.ofUtf8("add a 1"));
    var first = front.execute(request);
    var read = front.reads().linearizable(StateView::height);
    engine.advance(300_000);
    requireFailed(first, Reason.UNAVAILABLE, true);
    requireFailed(read, Reason.UNAVAILABLE, false);
    node.millis = 300_000;
    decide();
    assertEquals("1", answer(front.execute(request)).result());
  }

  @Test
  void nothingWaitsForEverWithoutAQuorum() {
    var call = execute("add a 1");
    var read = front.reads().atLeast(new BlockHeight(5), StateView::height);
    engine.advance(EXPIRY + 10_000);
    requireFailed(call, Reason.UNAVAILABLE, true, "no quorum");
    requireFailed(read, Reason.UNAVAILABLE, false, "has not reached 5");
  }

  @Test
  void aQueryThatDoesNotEndFailsInTime() {
    AtomicBoolean hasFailedMeanwhile = new AtomicBoolean();
    List<CompletableFuture<?>> read = new ArrayList<>();
    read.add(
        front
            .reads()
            .atLeast(
                BlockHeight.GENESIS,
                _ -> {
                  engine.advance(EXPIRY + 10_000);
                  return hasFailedMeanwhile.getAndSet(read.getFirst().isDone());
                }));
    requireFailed(read.getFirst(), Reason.UNAVAILABLE, false, "has not ended in time");
    assertTrue(hasFailedMeanwhile.get());
  }

  @Test
  void aReadSharesOnlyABarrierThatIsSignedAfterItBegan() {
    var first = front.reads().linearizable(StateView::height);
    var concurrent = front.reads().linearizable(StateView::height);
    Transaction[] barrier = engine.sent();
    assertEquals(1, barrier.length);
    var later = front.reads().linearizable(StateView::height);
    var atTwo = front.reads().atLeast(new BlockHeight(2), StateView::height);
    other.decide(node.next(barrier));
    assertEquals(List.of(1L, 1L), List.of(answer(first).value(), answer(concurrent).value()));
    assertFalse(later.isDone() || atTwo.isDone());
    decide();
    assertEquals(List.of(2L, 2L), List.of(answer(later).value(), answer(atTwo).value()));
    assertEquals(0, node.machine.executions.get());
  }

  @Test
  void invalidRequestsAreNotSubmitted() {
    Transaction call = Transaction.ofUtf8("add a 1");
    Instant soon = Instant.ofEpochMilli(EXPIRY);
    Request foreign = Request.sign(GENESIS.withChainId(1), Driver.signer(9), 0, soon, call);
    Request distant = Request.sign(GENESIS, Driver.signer(9), 0, soon.plusSeconds(3_600), call);
    requireFailed(front.execute(foreign), Reason.INVALID, true, "not signed");
    requireFailed(front.execute(distant), Reason.INVALID, true, "at most 1 hour");
    Request early = Request.signEthereum(GENESIS, Bytes.ofHex("11".repeat(32)), 0, soon, "add a 1");
    requireFailed(front.execute(early), Reason.INVALID, true, "needs state rules version 3");
    requireFailed(execute("x".repeat(1 << 20)), Reason.INVALID, false, "at most", "not 1048576");
    assertThrows(
        RequestException.class, () -> front.prepare(Transaction.ofUtf8("x".repeat(1_048_224))));
    front.prepare(Transaction.ofUtf8("x".repeat(1_048_223)));
    assertEquals(0, engine.sent().length);
  }

  @Test
  @Tag("slow")
  void aFullNodeRefusesCallsUntilOthersHaveCompleted() {
    Transaction large = Transaction.of(Bytes.wrap(new byte[1_000_000]));
    var admitted = Stream.generate(() -> front.execute(large)).limit(33).toList();
    assertFalse(admitted.get(32).isDone());
    var excess = front.execute(large);
    assertTrue(excess.isDone());
    engine.answer = SubmitResult.POOL_FULL;
    requireFailed(excess, Reason.BUSY, false);
    requireFailed(admitted.get(0), Reason.BUSY, false);
    assertFalse(front.execute(large).isDone());
  }

  @Test
  void aStoppedNodeFailsEverythingWithTheCause() {
    var sent = execute("add a 1");
    var read = front.reads().atLeast(new BlockHeight(5), StateView::height);
    engine.sent();
    var unsent = execute("add a 1");
    engine.termination.complete(
        new Termination(NodeState.FAILED, Optional.of(new IOException("disk full"))));
    requireFailed(sent, Reason.UNAVAILABLE, true, "disk full");
    for (var each :
        List.of(
            unsent,
            read,
            execute("add a 1"),
            front.reads().atLeast(BlockHeight.GENESIS, StateView::height))) {
      requireFailed(each, Reason.UNAVAILABLE, false, "disk full");
    }
  }

  @Test
  void everyListenerOfTheEnginesEndSeesItsCause() {
    Optional<Throwable> cause = Optional.of(new IOException("disk full"));
    var seen = engine.termination.thenApply(_ -> front.failure());
    engine.termination.complete(new Termination(NodeState.FAILED, cause));
    assertEquals(cause, seen.join());
  }
}
