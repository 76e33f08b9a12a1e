package io.hotshot4j.state.internal.front;

import static io.hotshot4j.state.internal.app.Driver.EXPIRY;
import static io.hotshot4j.state.internal.app.Driver.GENESIS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.PoolLimits;
import io.hotshot4j.api.app.Screening;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.state.internal.app.Driver;
import io.hotshot4j.state.internal.app.Script;
import io.hotshot4j.state.machine.Admission;
import io.hotshot4j.state.machine.BlockInfo;
import io.hotshot4j.state.machine.Outcome;
import io.hotshot4j.state.machine.StateMachine;
import io.hotshot4j.state.machine.StateView;
import io.hotshot4j.state.machine.Store;
import io.hotshot4j.state.request.Applied;
import io.hotshot4j.state.request.Request;
import io.hotshot4j.state.request.RequestException;
import io.hotshot4j.state.request.RequestException.Reason;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The check, priorities and eviction, in virtual time. */
class AdmissionTest {
  private final Driver node = new Driver(0, Checked::new);
  private final ManualNode engine = new ManualNode();
  private final RequestFrontend<String> front = start(node, engine);
  private long sequence;

  /** Refuses "add KEY ..." once "no-KEY" exists. The number of "add fee N" is the priority. */
  private record Checked(Script script) implements StateMachine<String> {
    @Override
    public Admission check(StateView state, Transaction transaction, PublicKey client) {
      String[] words = transaction.utf8().split(";? ");
      if (words[1].startsWith("counted")) {
        script.executions.incrementAndGet();
      }
      if (words[1].equals("early") && state.height().value() > 0
          || words[1].equals("scan")
              && state.scan(Bytes.ofUtf8("a"), Bytes.EMPTY).findAny().isPresent()) {
        return Admission.refuse("too late");
      }
      if (words[1].equals("slow")) {
        script.executions.incrementAndGet(); // This advances the leader's clock.
        return Admission.refuse("slow");
      }
      if (words[1].equals("spam") || state.get("no-" + words[1]).isPresent()) {
        return Admission.refuse("no " + words[1]);
      }
      return Admission.accept(words[1].equals("fee") ? Long.parseLong(words[2]) : 0);
    }

    @Override
    public Outcome<String> execute(Store state, Transaction transaction, BlockInfo block)
        throws Exception {
      return script.execute(state, transaction, block);
    }
  }

  private static RequestFrontend<String> start(Driver node, ManualNode engine) {
    engine.limit = 1_000;
    engine.application = node.application::objectionTo;
    Duration lifetime = Duration.ofMillis(EXPIRY);
    return RequestFrontend.start(
        new FrontendContext<>(
            GENESIS,
            Driver.signer(0),
            node.application,
            engine,
            engine,
            lifetime,
            PoolLimits.defaults()));
  }

  private CompletableFuture<Applied<String>> call(String text) {
    return front.execute(Transaction.ofUtf8(text));
  }

  private Request sign(String text) {
    Instant expiry = Instant.ofEpochSecond(3_000);
    return Request.sign(GENESIS, Driver.signer(9), sequence++, expiry, Transaction.ofUtf8(text));
  }

  /** Submits a wallet's request, and lets it reach the pool. */
  private CompletableFuture<Applied<String>> wallet(String text) {
    var answer = front.execute(sign(text));
    engine.advance(2);
    return answer;
  }

  private void decide() {
    node.next(engine.sent()).transactions().forEach(engine.pool::remove);
    engine.advance(0);
  }

  private String result(CompletableFuture<Applied<String>> answer) {
    engine.advance(2);
    assertTrue(answer.isDone());
    return answer.join().result();
  }

  private void requireFailed(
      CompletableFuture<?> answer, Reason reason, boolean inDoubt, String... parts) {
    engine.advance(2);
    var failure = assertInstanceOf(RequestException.class, Driver.failure(answer, parts));
    assertEquals(List.of(reason, inDoubt), List.of(failure.reason(), failure.isInDoubt()));
  }

  @Test
  void checksWaitUntilAStartHasReplayedItsBlocks() {
    node.next(node.request("add no-a 1"));
    node.application.onStart(node.tip.height().next());
    var answers = List.of(call("add a 1"), wallet("add a 1"));
    node.next(node.request("clear no-a"));
    engine.advance(250);
    decide();
    answers.forEach(this::result);
  }

  @Test
  void aRefusedCallLeavesItsBatch() {
    var first = call("add a 1");
    var refused = call("add spam 1");
    var thrown = call("malformed");
    var last = call("add a 1");
    assertFalse(refused.isDone());
    assertEquals(1, engine.sent().length);
    requireFailed(refused, Reason.NOT_ADMITTED, false, "no spam");
    requireFailed(thrown, Reason.NOT_ADMITTED, false, "IndexOutOfBounds");
    decide();
    assertEquals(List.of("1", "2"), List.of(result(first), result(last)));
    assertEquals(2, node.machine.executions.get());
  }

  @Test
  void aRetryReportsItsOutcomeAlthoughTheCheckRefusesIt() {
    Request once = sign("add a 1; add no-a 1");
    front.execute(once);
    decide();
    assertEquals("1", result(front.execute(once)));
    requireFailed(wallet("add a 1"), Reason.NOT_ADMITTED, true, "no a");
    assertEquals(0, engine.sent().length);
  }

  @Test
  void aPendingRequestIsCheckedAgain() {
    var signed = wallet("await b");
    var own = call("await b");
    var other = wallet("await c");
    call("add no-b 1");
    decide();
    engine.advance(250);
    requireFailed(signed, Reason.NOT_ADMITTED, true, "no b");
    assertTrue(own.isCompletedExceptionally());
    assertFalse(other.isDone());
    assertEquals(1, engine.sent().length);
  }

  @Test
  void onlyAChangeOfWhatItReadOrFiveSecondsCauseARecheck() {
    wallet("await counted");
    call("await counted");
    var dependent = List.of(wallet("await early"), wallet("await scan"));
    for (int blocks = 1; blocks <= 13; blocks++) {
      node.next(node.request("add a 1"));
      engine.advance(425);
      assertEquals(blocks + (blocks < 13 ? 2 : 4), node.machine.executions.get());
      dependent.forEach(each -> requireFailed(each, Reason.NOT_ADMITTED, true, "too late"));
    }
  }

  @Test
  void aWaitingRequestIsLookedUpAgainOnlyOnceItHasRun() {
    Transaction request = node.request("add a 1");
    List<Long> heights = new ArrayList<>();
    node.application.objectionTo(request);
    for (int i = 0; i < 4; i++) {
      node.next(i == 2 ? request : node.request("add b 1"));
      node.application
          .admissions()
          .objectionToPending(
              request,
              () -> {
                heights.add(node.application.decided().height().value());
                return heights.size() > 1 ? Optional.of("has run") : Optional.empty();
              });
    }
    assertEquals(List.of(1L, 3L, 4L), heights);
  }

  @Test
  void aLeaderSkipsOnlyTheCallsThatAreRefusedByNow() {
    var refused = call("add a 1");
    var innocent = call("add b 1");
    engine.sent();
    node.next(node.request("add no-a 1"));
    engine.advance(250);
    decide();
    assertEquals("1", result(innocent));
    requireFailed(refused, Reason.NOT_ADMITTED, false, "no a");
    assertEquals(0, node.get("a"));
  }

  @Test
  void aForwardedRequestDoesNotGetAroundTheCheck() {
    Screening screening = node.application.screening().orElseThrow();
    Transaction refused = node.request("add spam 1");
    Transaction mixed = node.request("add spam 1", "add a 1");

    assertEquals(List.of(mixed), screening.admitted(List.of(refused, mixed)));
    var block = node.next(refused, mixed, node.request("add b 1"));
    assertEquals(List.of(0L, 1L, 1L), Stream.of("spam", "a", "b").map(node::get).toList());
    assertEquals(2, block.transactions().size());
  }

  @Test
  void aLeaderTriesHigherPrioritiesFirst() {
    var low = wallet("add fee 1");
    var own = call("add fee 10");
    var ownHigher = call("add fee 1000");
    Transaction forwarded = node.request("add fee 100");
    assertEquals(
        List.of(forwarded),
        node.application.screening().orElseThrow().admitted(List.of(forwarded)));
    engine.pool.add(forwarded);
    decide();
    assertEquals(
        List.of("1000", "1110", "1111"), Stream.of(ownHigher, own, low).map(this::result).toList());
  }

  @Test
  void aFullPoolEvictsThePostponedThenTheCheapThenTheLarge() {
    engine.limit = 4;
    var postponed = wallet("add fee 9; await b");
    decide();
    engine.advance(250);
    var small = wallet("add fee 02");
    var large = wallet("add fee 0000000002");
    var cheap = wallet("add fee 0000000001");
    for (var victim : List.of(postponed, cheap, large)) {
      assertFalse(victim.isDone());
      wallet("add fee 00000000003");
      requireFailed(victim, Reason.BUSY, true, "evicted");
    }
    assertEquals(4, engine.sent().length);
    requireFailed(call("add fee 02"), Reason.BUSY, false);
    requireFailed(wallet("add fee 02"), Reason.BUSY, true);
    assertFalse(small.isDone());
  }

  @Test
  @Tag("slow")
  void aFullNodeWithoutACheckEvictsForSmallerCallsAndServesReads() {
    Driver plain = new Driver(0);
    ManualNode other = new ManualNode();
    RequestFrontend<String> full = start(plain, other);
    assertFalse(plain.application.admissions().isChecking());
    Transaction large = Transaction.ofUtf8("await " + "b".repeat(986_565));
    var all = Stream.generate(() -> full.execute(large)).limit(34).toList();
    assertEquals(34, other.sent().length);
    var read = full.reads().linearizable(StateView::height);
    var small = full.execute(Transaction.ofUtf8("add a 1"));
    plain.next(Stream.of(other.sent()).skip(33).toArray(Transaction[]::new));
    other.advance(0);
    assertEquals("1", result(small));
    assertEquals(1, read.join().value());
    requireFailed(all.get(0), Reason.BUSY, true, "evicted");
    assertFalse(all.get(1).isDone());
  }

  @Test
  void aBarrierGetsIntoAFullPoolAndIsNeverEvicted() {
    engine.limit = 1;
    var call = wallet("add fee " + Long.MAX_VALUE);
    var first = front.reads().linearizable(StateView::height);
    requireFailed(call, Reason.BUSY, true);
    var second = front.reads().linearizable(StateView::height);
    requireFailed(call("add fee " + Long.MAX_VALUE), Reason.BUSY, false);
    decide();
    engine.advance(50);
    decide();
    assertTrue(first.isDone() && second.isDone());
    assertEquals(List.of(1L, 2L), List.of(first.join().value(), second.join().value()));
  }

  @Test
  void aRequestKeepsItsPlaceOnlyWhileACallerWaits() {
    Request request = sign("await b");
    var first = front.execute(request);
    engine.advance(20_000);
    var second = front.execute(request);
    engine.advance(20_250);
    requireFailed(first, Reason.UNAVAILABLE, true);
    assertTrue(engine.pool.contains(Transaction.of(request.encoded())));
    engine.advance(20_000);
    requireFailed(second, Reason.UNAVAILABLE, true);
    assertFalse(engine.pool.contains(Transaction.of(request.encoded())));
  }

  @Test
  @Tag("slow")
  void copiesOfARequestEvictNobody() {
    var cheap = wallet("add fee 1");
    Request large = sign("add fee " + "0".repeat(1_000_000) + "2");
    for (int i = 0; i < 40; i++) {
      front.execute(large);
      engine.advance(2);
    }
    assertFalse(cheap.isDone());
    assertEquals(2, engine.sent().length);
  }

  @Test
  void aLeaderStopsCheckingABatchWhenItsTimeIsUp() {
    node.nanosPerCall = 30_000_000;
    Transaction batch =
        node.request(Stream.generate(() -> "add slow 1").limit(50).toArray(String[]::new));
    assertEquals(List.of(), node.build(node.tip, batch).transactions());
    assertEquals(7, node.machine.executions.get());
  }

  /** Offers 3 calls a second and runs 1, and returns the answers. */
  private List<CompletableFuture<Applied<String>>> overload() {
    List<CompletableFuture<Applied<String>>> answers = new ArrayList<>();
    for (int second = 0; second < 14; second++) {
      IntStream.range(0, 3).forEach(_ -> answers.add(wallet("add fee 2")));
      engine.advance(900);
      node.next(engine.pool.remove(0));
    }
    answers.add(wallet("add fee 2"));
    return answers;
  }

  @Test
  void anOverloadedNodeAdmitsOnlyHigherPrioritiesRetriesAndReads() {
    Request retried = sign("add a 1");
    front.execute(retried);
    decide();
    var waiting = overload().stream().filter(each -> !each.isDone()).toList();
    requireFailed(wallet("add fee 2"), Reason.BUSY, true, "overloaded");
    requireFailed(call("add fee 2"), Reason.BUSY, false, "overloaded");
    assertEquals("1", result(front.execute(retried)));
    var urgent = wallet("add fee 3");
    requireFailed(waiting.getLast(), Reason.BUSY, true, "evicted");
    var read = front.reads().linearizable(StateView::height);
    decide();
    result(urgent);
    result(waiting.get(waiting.size() - 2));
    assertTrue(read.isDone() && !read.isCompletedExceptionally());
  }

  /** Leads a block every second, with a call of another node. One of 250 ms fills the block. */
  private void leadOthersCalls(int seconds, long callMillis) {
    node.nanosPerCall = callMillis * 1_000_000;
    for (int i = 0; i < seconds; i++) {
      engine.advance(1_000);
      node.millis = engine.wallMillis();
      Instant expiry = Instant.ofEpochSecond(3_000);
      Transaction call = Transaction.ofUtf8("add fee 9");
      node.next(
          Transaction.of(
              Request.sign(GENESIS, Driver.signer(8), sequence++, expiry, call).encoded()));
    }
    engine.advance(250);
  }

  @Test
  void aLeaderWhoseBlocksAreFullOfOthersCallsRefusesItsCallers() {
    var waiting = IntStream.range(0, 20).mapToObj(_ -> wallet("add fee 2")).toList();
    leadOthersCalls(3, 250);
    var early = call("add fee 2");
    leadOthersCalls(5, 250);
    assertFalse(early.isDone());
    requireFailed(call("add fee 2"), Reason.BUSY, false, "overloaded");

    node.nanosPerCall = 0;
    decide();
    waiting.forEach(this::result);
    var later = call("add fee 2");
    decide();
    result(later);
  }

  @Test
  void aCallThatExpiresBehindFullBlocksIsBusy() {
    var own = call("add fee 2");
    Instant expiry = Instant.ofEpochMilli(EXPIRY);
    var expiring =
        front.execute(
            Request.sign(GENESIS, Driver.signer(9), 99, expiry, Transaction.ofUtf8("add fee 2")));
    var lasting = wallet("add fee 2");
    leadOthersCalls(29, 250);
    assertFalse(own.isDone(), "a leader may still run it");
    leadOthersCalls(12, 250);
    requireFailed(own, Reason.BUSY, false, "overloaded");
    requireFailed(expiring, Reason.BUSY, true, "overloaded");
    requireFailed(lasting, Reason.BUSY, true, "overloaded");
  }

  @Test
  void callsThatAreLostWhileBlocksHaveSpaceAreNoOverload() {
    IntStream.range(0, 20).forEach(_ -> wallet("add fee 2"));
    leadOthersCalls(8, 0);
    var own = call("add fee 2");
    leadOthersCalls(31, 0);
    requireFailed(own, Reason.EXPIRED, false);
  }

  @Test
  void aCallThatHasMostlyWaitedInOutagesIsNotBusy() {
    var own = call("add fee 2");
    for (int i = 0; i < 4; i++) {
      leadOthersCalls(4, 250);
      engine.advance(4_000);
    }
    leadOthersCalls(1, 250);
    requireFailed(own, Reason.EXPIRED, false);
  }

  @Test
  void aCallThatMayStillRunIsNotBusy() {
    var own = call("add fee 2");
    leadOthersCalls(25, 250);
    engine.advance(16_000);
    requireFailed(own, Reason.UNAVAILABLE, true);
  }

  @Test
  void aPostponedCallIsNotBusy() {
    var own = call("add a 1; await b");
    node.next(engine.sent());
    leadOthersCalls(31, 250);
    requireFailed(own, Reason.EXPIRED, false);
  }

  @Test
  void theRestOfABurstOfSlowChecksAndQueriesIsBusyAfterHalfItsTime() {
    engine.millisPerJob = 1_000;
    List<CompletableFuture<?>> calls = new ArrayList<>();
    List<CompletableFuture<?>> reads = new ArrayList<>();
    for (int i = 0; i < 60; i++) {
      calls.add(call("add spam 1"));
      reads.add(front.reads().atLeast(BlockHeight.GENESIS, StateView::height));
      engine.advance(20);
    }
    engine.advance(EXPIRY / 2 + 3_000);
    requireFailed(calls.get(12), Reason.NOT_ADMITTED, false);
    assertEquals(BlockHeight.GENESIS, reads.get(12).getNow(null));
    requireFailed(calls.get(59), Reason.BUSY, false, "overloaded");
    requireFailed(reads.get(59), Reason.BUSY, false, "overloaded");
  }

  @Test
  void checksAndQueriesThatStandStillAreNotBusy() {
    engine.millisPerJob = 100_000;
    IntStream.range(0, 20).forEach(_ -> wallet("add a 1"));
    IntStream.range(0, 20).forEach(_ -> front.reads().atLeast(BlockHeight.GENESIS, _ -> 1));
    var call = call("add a 1");
    var read = front.reads().atLeast(BlockHeight.GENESIS, StateView::height);
    engine.advance(EXPIRY + 10_500);
    requireFailed(call, Reason.UNAVAILABLE, false);
    requireFailed(read, Reason.UNAVAILABLE, false);
  }

  @Test
  void slowChecksOfExcessRequestsGetLittleTime() {
    Request retried = sign("add a 1");
    front.execute(retried);
    decide();
    overload();
    node.machine.executions.set(0);
    engine.spentMillis = () -> 50L * node.machine.executions.get();
    for (int i = 0; i < 10; i++) {
      requireFailed(wallet("add counted 1"), Reason.BUSY, true, "overloaded");
    }
    assertEquals(3, node.machine.executions.get());
    assertEquals("1", result(front.execute(retried)));
    engine.advance(400);
    var urgent = wallet("add fee 3");
    decide();
    result(urgent);
  }

  @Test
  void postponedCallsAreNoOverloadEvenAtANodeThatNeverTriesThem() {
    IntStream.range(0, 30).forEach(_ -> wallet("await b"));
    for (int i = 0; i < 8; i++) {
      engine.advance(2_000);
      engine.pool.clear();
      var ordinary = wallet("add a 1");
      decide();
      assertEquals(String.valueOf(i + 1), result(ordinary));
    }
  }

  @Test
  void norAreTheyWhenOnlyOneOfThemRuns() {
    IntStream.range(0, 30).forEach(_ -> wallet("await b"));
    wallet("add a 1");
    for (int i = 0; i < 8; i++) {
      engine.advance(1_000);
      node.next();
    }
    node.next(engine.pool.get(30));
    engine.pool.clear();
    var awaited = wallet("add b 1");
    decide();
    assertEquals("1", result(awaited));
  }

  @Test
  void slowChecksAndQueriesAreAnOverloadToo() {
    engine.millisPerJob = 1_000;
    for (int i = 0; i < 60; i++) {
      call("add spam 1");
      front.reads().atLeast(BlockHeight.GENESIS, StateView::height);
      engine.advance(200);
    }
    requireFailed(call("add a 1"), Reason.BUSY, false, "overloaded");
    requireFailed(front.reads().linearizable(StateView::height), Reason.BUSY, false, "overloaded");
  }

  /**
   * Returns in how many batches calls that arrive in 40 ms, one each millisecond, reach the pool.
   */
  private int batchesAfterAWaitOf(long millis, int backlog) {
    engine.advance(50);
    IntStream.range(0, backlog).forEach(_ -> front.execute(sign("await b")));
    engine.advance(50);
    front.execute(sign("add a 1"));
    engine.advance(millis);
    node.next(engine.pool.removeLast());
    engine.advance(0);
    int before = engine.pool.size();
    for (int i = 0; i < 40; i++) {
      call("add a 1");
      engine.advance(1);
    }
    return engine.pool.size() - before;
  }

  @Test
  void arrivalsAreCollectedLongerOnlyBehindASlowBacklog() {
    assertEquals(40, batchesAfterAWaitOf(320, 0), 1);
    assertEquals(40, batchesAfterAWaitOf(40, 64), 1);
    assertEquals(1 + 40 / 10, batchesAfterAWaitOf(320, 0));
    assertEquals(1 + 40 / 12, batchesAfterAWaitOf(1_000, 0));
  }

  @Test
  void aCancelledCallIsEvictedFirst() {
    engine.limit = 1;
    wallet("add fee 9").cancel(false);
    engine.advance(250);
    var next = wallet("add fee 1");
    decide();
    assertEquals("1", result(next));
  }

  @Test
  void aNodeThatNeverLeadsCountsAnOverdueRequestAsPostponed() {
    engine.limit = 1;
    var waiting = wallet("add fee 9; await b");
    engine.advance(3_250);
    requireFailed(wallet("add fee 1"), Reason.BUSY, true, "too many");
    IntStream.range(0, 4).forEach(_ -> node.next());
    engine.advance(250);
    wallet("add fee 1");
    requireFailed(waiting, Reason.BUSY, true, "evicted");
  }

  @Test
  void aWaitingCallCausesABarrierOnAnIdleNetwork() {
    wallet("await b");
    engine.advance(5_000);
    assertEquals(2, engine.sent().length);
    decide();
    engine.advance(1_250);
    assertEquals(2, engine.sent().length);
  }

  /** The signatures are wrong, so each answer also shows that none was verified. */
  @Test
  @Tag("slow")
  void aFloodOfRefusedFreshKeysDelaysNoCall() throws DecodeException {
    List<CompletableFuture<?>> flood = new ArrayList<>();
    engine.limit = 2;
    for (int key = 0; key < 10_000; key++) {
      CanonicalWriter request = new CanonicalWriter(160).u8(1).bytes(Bytes.ofLong(key));
      request.i64(0).i64(3_000_000).i32(1).bytes(Bytes.ofUtf8("add spam 1"));
      flood.add(front.execute(Request.decode(request.bytes(Bytes.ofLong(0)).toBytes())));
      if (key % 500 == 0) {
        var ordinary = call("add a 1");
        decide();
        assertEquals(String.valueOf(key / 500 + 1), result(ordinary));
      }
      engine.advance(2);
    }
    flood.forEach(each -> requireFailed(each, Reason.NOT_ADMITTED, true));
  }

  @Test
  void aCheckThatNeverReturnsStillLeavesNoCallerWaiting() {
    engine.runsChecks = false;
    var own = call("add a 1");
    var signed = wallet("add a 1");
    engine.advance(EXPIRY + 10_250);
    requireFailed(own, Reason.UNAVAILABLE, false);
    requireFailed(signed, Reason.UNAVAILABLE, true);
  }
}
