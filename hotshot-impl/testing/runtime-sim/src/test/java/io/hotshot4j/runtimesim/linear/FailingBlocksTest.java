package io.hotshot4j.runtimesim.linear;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.sim.kit.FreshSeeds;
import io.hotshot4j.state.internal.wire.SignedRequest;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * How long ordinary calls wait beside a faulty leader, and beside calls whose blocks fail. Each
 * case draws a fresh seed, unless {@code -Drtsim.seed} names one.
 */
@Tag("slow")
class FailingBlocksTest extends TimedNetwork {
  private final List<CompletableFuture<Long>> waits = new ArrayList<>();

  @Override
  long seed() {
    return Long.getLong("rtsim.seed", FreshSeeds.first("failing blocks"));
  }

  /** Returns the bound that {@code doc/design/state.md} derives. */
  long boundMillis() {
    return 15_000;
  }

  /**
   * Returns the longest wait beside both a faulty leader and a client's slow calls. The rules bound
   * it only by the number of queued blocks, so this requires that no call times out.
   */
  long combinedBoundMillis() {
    return TimedNode.CALL_TIMEOUT.toMillis();
  }

  private void ordinaryCall(int node) {
    timedCall(node, "plain");
  }

  private void timedCall(int node, String text) {
    long start = universe.time.nowNanos();
    waits.add(call(node, text).thenApply(_ -> (universe.time.nowNanos() - start) / MILLI));
  }

  private void requireServedWithin(long millis) {
    for (long left = millis;
        left > 0 && !waits.stream().allMatch(CompletableFuture::isDone);
        left -= 100) {
      pass(100);
    }
    List<Long> taken =
        waits.stream().map(each -> each.exceptionally(_ -> null).getNow(null)).toList();
    assertTrue(
        taken.stream().allMatch(each -> each != null && each <= millis),
        "seed " + seed + ", waits in ms: " + taken);
  }

  private void ordinaryCallsFor(int seconds) {
    for (int i = 0; i < 2 * seconds; i++) {
      ordinaryCall(1 + i % 3);
      pass(dice.between(0, 1_000));
    }
  }

  @ParameterizedTest
  @CsvSource({"1, 1, costly, 1000", "2, 2, costly, 1000", "1, 1, trap, 1", "1, 2, wrong, 1"})
  void aFaultyLeaderDelaysNoCallBeyondTheBound(int protocol, int rules, String text, int calls) {
    start(protocol, rules);
    requireServedBesideALeaderThatAdds(Collections.nCopies(calls, text));
  }

  /** A member that accepts a block waits for the others in proportion to its own time. */
  @ParameterizedTest
  @CsvSource({"1, split 590", "2, split 590", "1, split 590;split 1780", "1, compute 2500"})
  void norDoesOneWhoseSlowBlockGetsOnlyTwoVotes(int protocol, String calls) {
    start(protocol, 2);
    nodes.getFirst().isVoting = false;
    requireServedBesideALeaderThatAdds(List.of(calls.split(";", -1)));
  }

  /**
   * The time for the previous block extends a view too, and any client can make that block slow.
   */
  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void noCallTimesOutIfItAlsoKeepsTheHonestLeadersBusy(int protocol) {
    start(protocol, 2);
    nodes.getFirst().isVoting = false;
    for (int i = 0; i < 8; i++) {
      universe.time.after(i * 4_000 * MILLI, () -> callAsWallet(3, "heavy"));
    }
    addToTheBlocksOfMember0(List.of("split 590"));
    ordinaryCallsFor(30);
    requireServedWithin(combinedBoundMillis());
  }

  private void requireServedBesideALeaderThatAdds(List<String> calls) {
    addToTheBlocksOfMember0(calls);
    ordinaryCallsFor(10);
    requireServedWithin(boundMillis());
  }

  private void addToTheBlocksOfMember0(List<String> calls) {
    List<Transaction> batch = calls.stream().map(Transaction::ofUtf8).toList();
    nodes.getFirst().additions =
        () ->
            List.of(
                SignedRequest.sign(genesis.domain(), wallet, sequence++, expiry(), batch)
                    .toCompletableFuture()
                    .join()
                    .encoded());
  }

  @ParameterizedTest
  @CsvSource({"4000, 0", "0, 1000"})
  void aBacklogOfOneClientsSlowCallsDelaysNoOther(int batched, int single) {
    start(1, 1);
    IntStream.range(0, batched).forEach(_ -> call(0, "costly"));
    IntStream.range(0, single).forEach(_ -> callAsWallet(0, "costly"));
    ordinaryCallsFor(8);
    requireServedWithin(boundMillis());
  }

  @ParameterizedTest
  @CsvSource({"1, 1, 1, true", "2, 2, 1, true", "1, 1, 20, false"})
  void disputedRequestsDelayNoOthersBeyondTheBound(
      int protocol, int rules, int perSecond, boolean hasNewKeys) {
    start(protocol, rules);
    for (int i = 0; i < 15 * perSecond; i++) {
      wallet = hasNewKeys ? newWallet(5 + i) : wallet;
      callAsWallet(i % 4, "disputed");
      if (i % perSecond == 0) {
        ordinaryCall(i / perSecond % 4);
      }
      pass(1_000 / perSecond);
    }
    // A flood delays the first calls for longer, until every leader has found its client.
    requireServedWithin(boundMillis() + 3_000);
    waits.subList(0, hasNewKeys ? 0 : 3).clear();
    requireServedWithin(boundMillis());
  }

  @Test
  void theOtherCallsOfADisputedBatchSurvive() {
    start(1, 1);
    List<CompletableFuture<?>> disputed = new ArrayList<>();
    for (int i = 0; i < 200; i++) {
      if (i % 100 == 0) {
        disputed.add(call(1, "disputed"));
      }
      ordinaryCall(1);
    }
    requireServedWithin(boundMillis() + 15_000);
    pass(35_000);
    disputed.forEach(each ->
        assertTrue(
            each.handle((_, failure) -> failure.getMessage())
                .getNow("")
                .contains("not deterministic")));
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void aSlowHonestCallIsDecided(int protocol) {
    start(protocol, 1);
    timedCall(1, "slow");
    requireServedWithin(boundMillis() + 15_000);
  }

  @Test
  void soAreSeveralInOneBatch() {
    start(1, 1);
    timedCall(1, "slow");
    timedCall(1, "slow");
    timedCall(2, "plain");
    requireServedWithin(boundMillis() + 25_000);
  }

  @Test
  void anEndlessLoopOverTheStoreIsSurvivedUnderTheFirstRules() {
    start(1, 1);
    call(1, "endless");
    pass(60_000);
    ordinaryCallsFor(3);
    requireServedWithin(boundMillis());
  }
}
