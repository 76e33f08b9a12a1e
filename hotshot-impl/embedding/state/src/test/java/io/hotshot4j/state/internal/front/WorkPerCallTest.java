package io.hotshot4j.state.internal.front;

import static io.hotshot4j.state.internal.app.Driver.EXPIRY;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.PoolLimits;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.state.internal.app.Driver;
import io.hotshot4j.state.internal.app.Script;
import io.hotshot4j.state.internal.app.TestBackend;
import io.hotshot4j.state.machine.Admission;
import io.hotshot4j.state.machine.BlockInfo;
import io.hotshot4j.state.machine.Outcome;
import io.hotshot4j.state.machine.StateMachine;
import io.hotshot4j.state.machine.StateView;
import io.hotshot4j.state.machine.Store;
import io.hotshot4j.state.request.Request;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Counts how often a member decodes, checks and executes a wallet's call. */
class WorkPerCallTest {
  private static final Genesis GENESIS = Driver.withNewestRules(Driver.GENESIS);
  private static final Bytes SECRET = Bytes.ofHex("07".repeat(32));

  private final Member leader = new Member(0);
  private long sequence;

  /** Runs a script. "nonce N" waits for N earlier ones, and "until ..." for the second block. */
  private static final class Member implements StateMachine<String> {
    /** Decoding a request, which also computes its id, creates a new object for its call. */
    final Set<Transaction> decoded = Collections.newSetFromMap(new IdentityHashMap<>());

    final Script script = new Script(0);
    final Driver node;
    int checks;
    int executions;

    Member(int index) {
      node = new Driver(index, new TestBackend(), GENESIS, _ -> this);
    }

    @Override
    public Admission check(StateView state, Transaction call, PublicKey client) {
      decoded.add(call);
      checks++;
      return state.get("closed").isPresent() ? Admission.refuse("closed") : Admission.accept();
    }

    @Override
    public Outcome<String> execute(Store state, Transaction call, BlockInfo block)
        throws Exception {
      decoded.add(call);
      executions++;
      String[] words = call.utf8().split(" ");
      return switch (words[0]) {
        case "nonce" ->
            state.add("nonce", 1) == Long.parseLong(words[1]) + 1
                ? Outcome.done("")
                : Outcome.later();
        case "until" -> hasCome(words[1], state, block) ? Outcome.done("") : Outcome.later();
        default -> script.execute(state, call, block);
      };
    }

    private static boolean hasCome(String what, Store state, BlockInfo block) {
      return switch (what) {
        case "height" -> block.height().value() > 1;
        case "time" -> block.time().toEpochMilli() > 1_000;
        case "proposer" -> block.proposer().index() != 1;
        case "state-height" -> state.height().value() > 1;
        case "state-time" -> state.time().toEpochMilli() > 1_000;
        case "scan" -> state.scan("a").findAny().isPresent();
        default -> IntStream.range(0, 40).anyMatch(i -> state.get("a" + (39 - i)).isPresent());
      };
    }

    List<Integer> counts() {
      return List.of(decoded.size(), checks, executions);
    }
  }

  private Request sign(String call) {
    Instant expiry = Instant.ofEpochMilli(EXPIRY + sequence);
    return Request.signEthereum(GENESIS, SECRET, -sequence++ & Long.MAX_VALUE, expiry, call);
  }

  private Transaction request(String call) {
    return Transaction.of(sign(call).encoded());
  }

  private static List<Transaction> received(List<Transaction> sent) {
    return sent.stream().map(Transaction::detached).toList();
  }

  @Test
  void eachMemberDecodesChecksAndExecutesACallOnce() {
    ManualNode engine = new ManualNode();
    engine.application = leader.node.application::objectionTo;
    RequestFrontend<String> front =
        RequestFrontend.start(
            new FrontendContext<>(
                GENESIS,
                Driver.signer(0),
                leader.node.application,
                engine,
                engine,
                Duration.ofMillis(EXPIRY),
                PoolLimits.defaults()));
    Request request = sign("add a 1");
    leader.decoded.add(request.transaction());
    var answer = front.execute(request);
    List<Transaction> sent = List.of(engine.sent());
    Member withCopy = new Member(1);
    Member without = new Member(2);

    assertEquals(sent, withCopy.node.application.admissions().admitted(received(sent)));
    var block = leader.node.next(engine.sent());
    for (Member voter : List.of(withCopy, without)) {
      Payload payload = Payload.of(received(sent));
      voter.node.application.admissions().prepare(payload).forEach(Runnable::run);
      voter.node.decide(block);
    }
    engine.advance(2);

    assertTrue(answer.isDone() && !answer.isCompletedExceptionally());
    assertEquals(List.of(1, 1, 1), leader.counts());
    assertEquals(List.of(1, 1, 1), withCopy.counts());
    assertEquals(List.of(1, 0, 1), without.counts());
  }

  @Test
  void aLeaderChecksAForwardedCallAgainOnlyIfWhatItHasReadHasChanged() {
    Transaction first = request("add a 1");
    Transaction second = request("add a 1");
    leader.node.application.admissions().admitted(List.of(first, second));
    leader.node.next();

    assertEquals(List.of(first), leader.node.next(first).transactions());
    assertEquals(List.of(2, 2, 1), leader.counts());
    leader.node.next(request("add closed 1"));
    assertEquals(List.of(), leader.node.next(second).transactions());
  }

  @Test
  void aCheckAndAPostponementHoldForFiveSeconds() {
    Transaction waiting = request("await a");
    leader.node.application.admissions().admitted(List.of(waiting));
    leader.node.next(waiting);
    leader.node.nanosPerCall = 4_999_999_999L;
    leader.node.machine.executions.set(1); // This sets the member's clock.
    leader.node.next(waiting);
    assertEquals(List.of(1, 1, 1), leader.counts());

    leader.node.nanosPerCall++;
    leader.node.next(waiting);

    assertEquals(List.of(1, 2, 2), leader.counts());
  }

  @Test
  void aPostponedCallRunsAgainOnlyOnceWhatItHasReadHasChanged() {
    Transaction waiting = request("await a");
    for (int i = 0; i < 10; i++) {
      leader.node.next(waiting, request("add b 1"));
    }
    assertEquals(10 + 1, leader.executions);

    Transaction awaited = request("add a 1");

    assertEquals(List.of(awaited, waiting), leader.node.next(waiting, awaited).transactions());
  }

  @Test
  void aCallThatWasPostponedOnAnAbandonedBlockRunsWithoutIt() {
    Transaction first = request("nonce 0");
    var abandoned = leader.node.build(leader.node.tip, request("add nonce 5"));
    leader.node.validate(abandoned);
    assertEquals(List.of(), leader.node.build(abandoned.block(), first).transactions());

    assertEquals(List.of(first), leader.node.next(first).transactions());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"height", "time", "proposer", "state-height", "state-time", "scan", "many-keys"})
  void aCallThatWaitsForMoreThanAFewKeysIsTriedInEachBlock(String what) {
    Transaction waiting = request("until " + what);
    assertEquals(List.of(), leader.node.next(waiting).transactions());
    leader.node.millis++;

    assertTrue(leader.node.next(request("add a0 1"), waiting).transactions().contains(waiting));
  }

  @Test
  void noncesThatArriveInAnyOrderRunTwiceAtMost() {
    List<Transaction> pending =
        new ArrayList<>(IntStream.range(0, 60).mapToObj(i -> request("nonce " + i)).toList());
    Collections.shuffle(pending, new Random(1));

    for (int block = 0; block < 2; block++) {
      pending.removeAll(leader.node.next(pending.toArray(Transaction[]::new)).transactions());
    }

    assertEquals(List.of(), pending);
    assertTrue(leader.executions < 2 * 60, leader.executions + " executions");
  }
}
