package io.hotshot4j.runtimesim.load;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.runtimesim.load.Workload.Kind;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Networks with default settings whose applications take time. */
@Tag("slow")
class SlowApplicationTest extends LoadScenario {
  /** The member has measured nothing, the same cost, or transactions that cost nothing. */
  @ParameterizedTest
  @CsvSource({
    "DEFAULT_BUILD, true, -1",
    "DEFAULT_BUILD, true, 10",
    "DEFAULT_BUILD, false, 0",
    "CUSTOM_BUILD, true, 0",
    "CUSTOM_BUILD, false, -1",
    "STATELESS, true, -1",
    "OWN_POOL, true, -1",
    "STATE_MACHINE, true, 10"
  })
  void aBacklogOf60SecondsIsDecidedWithin240(Kind kind, boolean blocks, long earlierMillis) {
    workload.kind = kind;
    workload.blocks = blocks;
    start();
    for (int i = 0; i < 6 && earlierMillis >= 0; i++) {
      network().submit(0, "good", earlierMillis);
      requireDecidedWithin(5_000);
    }
    long began = network().millis();
    long height = network().height;
    IntStream.range(0, 6_000).forEach(_ -> network().submit(0, "good", 10));

    requireDecidedWithin(240_000);

    long decided = network().height - height;
    long failed = network().nodes.get(0).engine().status().viewsTimedOut();
    System.out.printf(
        "%s: %d s, %d blocks, %d failed views%n",
        workload, (network().millis() - began) / 1_000, decided, failed);
    // The first leader is offered the whole backlog, and may be busy with its draft for a minute.
    assertTrue(failed <= decided / 3, failed + " failed views");
  }

  @ParameterizedTest
  @ValueSource(longs = {300, 2_000})
  void aCostThatEveryCallHasDoesNotShrinkTheBlocks(long millis) {
    workload.callMillis = millis;
    start();
    for (int i = 0; i < 4; i++) {
      network().submit(0, "good", 0);
      requireDecidedWithin(60_000);
    }
    long height = network().height;
    IntStream.range(0, 5_000).forEach(_ -> network().submit(0, "good", 0));

    requireDecidedWithin(30 * millis);
    assertTrue(network().height - height <= 8, network().height - height + " blocks");
  }

  @Test
  void offersAreCompleteAgainOnceTransactionsAreCheap() {
    workload.kind = Kind.OWN_POOL;
    start();
    IntStream.range(0, 400).forEach(_ -> network().submit(0, "good", 20));
    requireDecidedWithin(40_000);
    long height = network().height;
    IntStream.range(0, 5_000).forEach(_ -> network().submit(0, "good", 0));

    requireDecidedWithin(2_000);
    assertTrue(network().height - height <= 8, network().height - height + " blocks");
  }

  @ParameterizedTest
  @CsvSource({"1, 300", "2, 300", "1, 3000"})
  void aCommitThatCompletesLaterMakesBlocksFewerAndLarger(int version, long millis) {
    workload.version = version;
    workload.commitMillis = millis;
    start();
    steadyLoad(300, 200);

    assertTrue(network().mostLag <= LoadRun.MAX_LAG, network().mostLag + " blocks behind");
    for (LoadNode each : network().nodes) {
      // A member that is a block ahead of the others may time out while their votes wait.
      assertTrue(each.engine().status().viewsTimedOut() <= millis / 1_000);
      assertTrue(millis > 1_000 || each.engine().readiness().isReady(), network()::toString);
    }
    requireDecidedWithin(12 * millis);
  }

  @Test
  void oneMemberWhoseCommitHangsCostsNothing() {
    start();
    network().nodes.get(3).hanging.add("onDecide");
    steadyLoad(200, 100);

    assertTrue(percentile(100) < 100, percentile(100) + " ms");
    assertTrue(network().nodes.get(3).lag() > 200);
  }

  @Test
  void aQuorumThatNeedsSuchAMemberWaitsForItOnlyOnce() {
    start();
    network().nodes.get(2).hanging.add("onDecide");
    network().killOne();
    steadyLoad(200, 100);
    network().waits.clear();
    steadyLoad(100, 100);

    assertTrue(percentile(100) < 200, percentile(100) + " ms");
  }

  /** Without the window, the first leader sends 4 MiB to each member, and its view fails. */
  @Test
  void anOwnPoolSendsNoMoreOverSlowLinksThanTheEnginesPool() {
    List<Long> sent =
        List.of(Kind.OWN_POOL, Kind.CUSTOM_BUILD).stream()
            .map(kind -> {
              workload.kind = kind;
              start();
              IntStream.range(0, 4).forEach(i -> network().net.setBandwidth(i, 1_250_000));
              IntStream.range(0, 800).forEach(_ -> network().submit(0, "good", 0, 10_000));
              requireDecidedWithin(300_000);
              return IntStream.range(0, 4).mapToLong(network().net::sentBytes).sum();
            })
            .toList();

    System.out.println("bytes with an own pool, and with the engine's: " + sent);
    assertTrue(sent.get(0) <= sent.get(1) * 1.1, sent::toString);
  }

  @Test
  void transactionsThatAnOwnPoolsBuilderLeavesOutHideNoOthersAndCauseNoBlocks() {
    workload.kind = Kind.OWN_POOL;
    start();
    IntStream.range(0, 500).forEach(_ -> network().submit(0, "waiting", 0, 10_000));
    network().submit(0, "good", 0);

    requireDecidedWithin(2_000);
    requireIdle();
  }

  /** Each call takes 100 to 700 ms, and 100 transactions arrive in a second. */
  @ParameterizedTest
  @CsvSource({"CUSTOM_BUILD", "DEFAULT_BUILD"})
  void unevenCallTimesDoNotShrinkTheBlocks(Kind kind) {
    workload.kind = kind;
    workload.readMillis = 400;
    workload.jitters = true;
    start();
    steadyLoad(4_000, 10);

    requireDecidedWithin(6_000);
    assertTrue(percentile(100) < 8_000, percentile(100) + " ms");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aBuilderThatLimitsItsBlocksSeesTheWholeBacklog(boolean hasDeadMember) {
    workload.kind = Kind.CUSTOM_BUILD;
    workload.buildLimit = 100;
    workload.prefersNewest = true;
    start();
    if (hasDeadMember) {
      network().killOne();
    }
    IntStream.range(0, 4_000).forEach(_ -> network().submit(0, "good", 5));
    network().pass(12_000);
    Transaction best = network().submit(0, "good", 5);
    network().pass(6_000);

    assertFalse(network().open.containsKey(best), network()::toString);
    assertTrue(network().open.size() > 1_000, "the backlog has ended too early");
  }

  private void startWithPeriod(long periodMillis, long callMillis) {
    workload.kind = Kind.CUSTOM_BUILD;
    workload.periodMillis = periodMillis;
    workload.callMillis = callMillis;
    start();
    network().pass(8 * periodMillis);
  }

  @Test
  void aBlockPeriodIncludesTheWork() {
    startWithPeriod(1_000, 300);
    long height = network().height;
    steadyLoad(400, 100);

    double meanGap = 40_000.0 / (network().height - height);
    assertEquals(1_000, meanGap, 60);
  }

  /** Building and validating take three quarters of the time, and a burst takes five periods. */
  @Test
  void noBacklogBuildsUpWithABlockPeriod() {
    startWithPeriod(2_000, 0);
    IntStream.range(0, 500).forEach(_ -> network().submit(0, "good", 10));
    long height = 0;
    for (int i = 0; i < 3_000; i++) {
      height = i == 2_250 ? network().height : height;
      network().submit(i % 4, "good", 15);
      network().pass(40);
    }

    assertEquals(15, (double) (network().height - height), 1, "blocks in the last 30 s");
    assertTrue(network().open.size() < 4 * 50, network()::toString);
  }

  /** The last member's period exceeds the others' by the work, so it waits as long as that. */
  @Test
  void votersAcceptALeaderThatWaitsAWholePeriodFromEnteringItsView() {
    workload.extraPeriodMillis = 2 * 1_000;
    startWithPeriod(10_000, 1_000);
    long blocks = network().blocksOfLast;
    List<Long> failed = failedViews();
    steadyLoad(100, 5_000);

    assertTrue(network().blocksOfLast - blocks >= 10, network()::toString);
    assertEquals(failed, failedViews());
  }
}
