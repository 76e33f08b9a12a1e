package io.hotshot4j.runtimesim.load;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.NodeReadiness;
import io.hotshot4j.api.StepListener;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.runtimesim.load.Workload.Failure;
import io.hotshot4j.runtimesim.load.Workload.Kind;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Networks with default settings whose applications fail. */
@Tag("slow")
class FailingApplicationTest extends LoadScenario {
  /** The transactions that the members have begun to skip. */
  private final List<Hash> skipped = new ArrayList<>();

  private void start(Kind kind, Failure failure) {
    workload.kind = kind;
    workload.failure = failure;
    start();
    for (LoadNode each : network().nodes) {
      each.engine()
          .addStepListener(
              new StepListener() {
                @Override
                public void onStep(Step step, long nanos) {}

                @Override
                public void onSkipped(Hash transaction) {
                  skipped.add(transaction);
                }
              });
    }
  }

  private void requireAllReady() {
    network()
        .nodes
        .forEach(it -> assertTrue(it.engine().readiness().isReady(), network()::toString));
  }

  private void load(int count, int badEvery) {
    for (int i = 1; i <= count; i++) {
      network().submit(network().dice.below(4), i % badEvery == 0 ? "bad" : "good", 1);
      network().pass(20);
      if (i % 50 == 0) {
        requireAllReady();
      }
    }
    requireDecidedWithin(5_000);
    System.out.printf("%s: p99 %d ms, at most %d%n", workload, percentile(99), percentile(100));
    assertTrue(percentile(99) < 2_000, percentile(99) + " ms");
  }

  /** For ten minutes, use {@code -Dload.transactions=30000} and 12 GiB for the simulated disks. */
  @ParameterizedTest
  @CsvSource({
    "DEFAULT_BUILD, THROWS",
    "STATELESS, REJECTED",
    "CUSTOM_BUILD, OVERFLOWS",
    "CARELESS_BUILD, THROWS",
    "OWN_POOL, THROWS",
    "STATE_MACHINE, OVERFLOWS"
  })
  void oneBadTransactionInAHundredDelaysFewOthersBy2Seconds(Kind kind, Failure failure) {
    start(kind, failure);
    load(Integer.getInteger("load.transactions", 1_500), 100);
  }

  @ParameterizedTest
  @CsvSource({"CUSTOM_BUILD, 50", "DEFAULT_BUILD, 25", "CARELESS_BUILD, 25"})
  void norDoesItIfEveryCallIsSlow(Kind kind, long callMillis) {
    workload.callMillis = callMillis;
    start(kind, Failure.THROWS);
    load(3_000, 100);
  }

  @ParameterizedTest
  @CsvSource({"CUSTOM_BUILD, false", "DEFAULT_BUILD, false", "CUSTOM_BUILD, true"})
  void aTransactionThatTakes100SecondsIsSkipped(Kind kind, boolean blocks) {
    workload.blocks = blocks;
    start(kind, Failure.THROWS);
    Transaction slow = network().submit(0, "slow", 100_000);
    steadyLoad(100, 10_000);

    requireDecidedWithin(300_000);
    System.out.printf("%s: at most %d ms%n", workload, percentile(100));
    assertEquals(List.of(slow.hash()), skipped.stream().distinct().toList());
  }

  @Test
  void anIdleApplicationThatRejectsEmptyBlocksStaysReady() {
    workload.rejectsEmpty = true;
    start(Kind.CUSTOM_BUILD, Failure.THROWS);

    network().pass(900_000);

    requireAllReady();
  }

  @Test
  void anApplicationThatRejectsEmptyBlocksSkipsABadTransactionToo() {
    workload.rejectsEmpty = true;
    start(Kind.CUSTOM_BUILD, Failure.THROWS);
    steadyLoad(100, 2);
    Transaction bad = network().submit(0, "bad", 0);
    steadyLoad(3_000, 2);

    assertTrue(network().waits.size() > 2_500, network()::toString);
    assertEquals(List.of(bad.hash()), skipped.stream().distinct().toList());
  }

  @Test
  void eachMemberSkipsATransactionThatFailsOnlyAfterItsParentIsDecided() {
    workload.blocks = false;
    start(Kind.CUSTOM_BUILD, Failure.THROWS);
    Transaction bad = network().submit(0, "bad", 100);
    steadyLoad(500, 20);

    assertEquals(Collections.nCopies(4, bad.hash()), skipped);
  }

  @ParameterizedTest
  @EnumSource(names = {"CUSTOM_BUILD", "CARELESS_BUILD"})
  void norDoesEverySecondOne(Kind kind) {
    start(kind, Failure.THROWS);
    load(1_000, 2);
  }

  @ParameterizedTest
  @EnumSource(names = {"DEFAULT_BUILD", "STATELESS", "OWN_POOL"})
  void aRunOfBadTransactionsHoldsUpTheNextOneOnlyBriefly(Kind kind) {
    start(kind, Failure.THROWS);
    IntStream.range(0, 1_000).forEach(_ -> network().submit(0, "bad", 0));
    network().submit(0, "good", 0);

    requireDecidedWithin(10_000);
  }

  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "STATE_MACHINE")
  void aBadTransactionIsSkippedOnceByEachMemberAndDecidedAfterARepair(Kind kind) {
    start(kind, Failure.THROWS);
    Transaction bad = network().submit(0, "bad", 0);
    steadyLoad(100, 200);
    assertEquals(Collections.nCopies(4, bad.hash()), skipped);
    requireIdle();
    network().pass(120_000);
    requireAllReady();

    network().nodes.forEach(each -> each.counter.isRepaired = true);
    network().open.put(bad, new LoadNetwork.Submitted(0, 0, 0));
    requireDecidedWithin(300_000);
  }

  @ParameterizedTest
  @EnumSource(names = {"DEFAULT_BUILD", "CUSTOM_BUILD", "CARELESS_BUILD", "OWN_POOL"})
  void aTransactionWhoseStageNeverCompletesIsSkipped(Kind kind) {
    start(kind, Failure.HANGS);
    steadyLoad(5, 100);
    Transaction bad = network().submit(0, "bad", 0);
    steadyLoad(200, 2_000);

    requireDecidedWithin(20_000);
    System.out.printf("%s: at most %d ms%n", workload, percentile(100));
    assertEquals(List.of(bad.hash()), skipped.stream().distinct().toList());
  }

  @Test
  void soonAfterAFailureEachBlockIsValidatedOnceAgain() {
    start(Kind.CARELESS_BUILD, Failure.THROWS);
    network().submit(0, "bad", 0);
    steadyLoad(50, 100);
    LoadNode first = network().nodes.getFirst();
    network().submit(0, "good", 0);
    network().pass(500);
    long extra = first.validations - first.engine().status().view().value();
    steadyLoad(100, 100);

    // The two trials of the bad transaction in this time validate two blocks each.
    assertTrue(first.validations - first.engine().status().view().value() - extra <= 4);
  }

  @ParameterizedTest
  @CsvSource({
    "CUSTOM_BUILD, build, false",
    "CUSTOM_BUILD, validate, false",
    "DEFAULT_BUILD, validate, false",
    "OWN_POOL, build, false",
    "CUSTOM_BUILD, build, true"
  })
  void anOutageSkipsNoTransactionAndMakesTheMembersSayWhy(
      Kind kind, String callback, boolean hangs) {
    start(kind, Failure.THROWS);
    steadyLoad(5, 100);
    network().nodes.forEach(each -> (hangs ? each.hanging : each.broken).add(callback));
    steadyLoad(hangs ? 120 : 60, 1_000);
    for (LoadNode each : network().nodes) {
      NodeReadiness readiness = each.engine().readiness();
      assertEquals(NodeReadiness.Reason.STALLED, readiness.reason());
      String expected =
          callback
              + (hangs
                  ? " has not completed"
                  : " failed: java.lang.IllegalStateException: the database is down");
      assertTrue(readiness.detail().contains(expected), readiness.detail());
    }

    network().nodes.forEach(each -> (hangs ? each.hanging : each.broken).clear());
    requireDecidedWithin(90_000);
    network().pass(hangs ? 150_000 : 11_000);
    requireAllReady();
    assertEquals(List.of(), skipped);
  }

  @ParameterizedTest
  @EnumSource(names = {"DEFAULT_BUILD", "CUSTOM_BUILD", "OWN_POOL"})
  void anOutageThatSparesEmptyBlocksSkipsNothingAndAllFollowAtItsEnd(Kind kind) {
    start(kind, Failure.THROWS);
    steadyLoad(5, 100);
    long height = network().height;
    network().databaseBackMillis = network().beginOutage(40_000);
    steadyLoad(125, 200);
    requireAllReady();
    steadyLoad(75, 200);
    for (LoadNode each : network().nodes) {
      String detail = each.engine().readiness().detail();
      assertFalse(each.isReady(), detail);
      assertTrue(detail.contains("the database is down"), detail);
    }
    assertTrue(network().height - height <= 5 * 40, network().height - height + " blocks");

    steadyLoad(1, 0);
    requireDecidedWithin(2_000);
    requireAllReady();
    assertEquals(List.of(), skipped);
  }

  @ParameterizedTest
  @ValueSource(ints = {30, 600})
  void afterAFullOutageTheChainResumesWithinSecondsAndNoViewFails(int seconds) {
    workload.callMillis = 200;
    start(Kind.CUSTOM_BUILD, Failure.THROWS);
    steadyLoad(25, 200);
    network().nodes.forEach(each -> each.broken.addAll(List.of("build", "validate")));
    network().beginOutage(seconds * 1_000L);
    steadyLoad(100, seconds * 10L);
    network().nodes.forEach(each -> each.broken.clear());

    requireDecidedWithin(10_000);
    List<Long> failed = failedViews();
    steadyLoad(100, 200);
    requireDecidedWithin(3_000);
    assertEquals(failed, failedViews());
    assertEquals(List.of(), skipped);
  }

  private void submitNonce(int nonce) {
    Transaction transaction = network().create("good", 0, Nonces.suffix(0, nonce));
    var _ = network().nodes.getFirst().engine().submit(transaction);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void transactionsThatWaitForANonceFollowItTogether(boolean hasOtherTraffic) {
    workload.hasNonces = true;
    start(Kind.DEFAULT_BUILD, Failure.THROWS);
    IntStream.rangeClosed(2, 7).forEach(this::submitNonce);
    steadyLoad(hasOtherTraffic ? 40 : 0, 500);
    network().pass(1_000);
    long filled = network().waits.size();
    submitNonce(1);

    // Other traffic has got them blamed, so they rest for up to as long as they have failed.
    while (network().waits.size() < filled + 2) {
      assertTrue(network().millis() < (hasOtherTraffic ? 66_000 : 7_000), network()::toString);
      network().pass(100);
    }
    requireDecidedWithin(1_000);
  }

  /** The bad transaction throws after 1 s, or succeeds after a third of the view timeout. */
  @ParameterizedTest
  @CsvSource({"bad, 1000, 10000", "slow, 20000, 600000"})
  void aBadTransactionBehindANonceGapInAnOwnPoolStopsNoOthers(String kind, long cost, long millis) {
    workload.periodMillis = 500;
    start(Kind.OWN_POOL, Failure.THROWS);
    network().submit(0, "waiting", 0);
    Transaction bad = network().submit(0, kind, cost);
    steadyLoad(20, 0);

    requireDecidedWithin(millis);
    System.out.printf("%s: at most %d ms%n", workload, percentile(100));
    steadyLoad(50, 1_000);
    boolean isDecided = !network().nodes.getFirst().counter.pool.contains(bad);
    assertEquals(isDecided ? List.of() : List.of(bad.hash()), skipped.stream().distinct().toList());
  }

  @ParameterizedTest
  @EnumSource(names = {"DEFAULT_BUILD", "CUSTOM_BUILD", "OWN_POOL"})
  void aTransactionOnWhichTheMembersDisagreeIsFoundAndNamed(Kind kind) {
    start(kind, Failure.THROWS);
    network().nodes.subList(0, 2).forEach(each -> each.counter.dissents = true);
    steadyLoad(5, 100);
    Transaction disputed = network().submit(0, "disputed", 0);
    steadyLoad(120, 500);

    requireDecidedWithin(10_000);
    assertEquals(List.of(disputed.hash()), skipped.stream().distinct().toList());
  }

  @ParameterizedTest
  @CsvSource({
    "DEFAULT_BUILD, ALLOCATES_TOO_MUCH",
    "STATELESS, MISSES_A_CLASS",
    "CUSTOM_BUILD, ASSERTS"
  })
  void anErrorInOneTransactionEndsNoMember(Kind kind, Failure failure) {
    start(kind, failure);
    Transaction bad = network().submit(0, "bad", 0);
    steadyLoad(20, 200);

    requireDecidedWithin(2_000);
    assertEquals(List.of(bad.hash()), skipped.stream().distinct().toList());
  }

  @ParameterizedTest
  @EnumSource(names = {"DEFAULT_BUILD", "CUSTOM_BUILD"})
  void transactionsThatFailAfterASecondDoNotStarveTheOthers(Kind kind) {
    start(kind, Failure.THROWS);
    for (int i = 0; i < 12; i++) {
      network().submit(i % 4, "bad", 1_000);
      steadyLoad(50, 200);
    }

    requireDecidedWithin(30_000);
    System.out.printf("%s: p50 %d ms, at most %d%n", workload, percentile(50), percentile(100));
    assertTrue(percentile(100) < 30_000, percentile(100) + " ms");
  }
}
