package io.hotshot4j.runtimesim.internal.l1;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.ethereum.internal.http.Rpc;
import io.hotshot4j.ethereum.internal.http.RpcException;
import io.hotshot4j.ethereum.internal.l1.BatchWriter;
import io.hotshot4j.ethereum.internal.l1.L1Fault;
import io.hotshot4j.ethereum.internal.l1.MessageQueue;
import io.hotshot4j.runtimesim.internal.l1.ScriptedChain.Kind;
import io.hotshot4j.support.internal.json.Json;
import io.hotshot4j.tiers.Matrix;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** When writers post, with Ethereum's timing, in virtual time. */
class WriterPaceTest {
  private static final Optional<Duration> ON_DEMAND = Optional.empty();
  private static final Optional<Duration> EACH_MINUTE = Optional.of(ScriptedChain.MINUTE);

  /** An interval, and a block and a poll for each of two transactions, in seconds. */
  private static final long ROUND = 60 + 2 * 16;

  private final List<ScriptedChain> chains = new ArrayList<>();

  @AfterEach
  void close() {
    chains.forEach(ScriptedChain::close);
  }

  private ScriptedChain chain(Kind kind, long seed, Duration window) throws IOException {
    ScriptedChain chain = new ScriptedChain(kind, seed, window);
    chains.add(chain);
    return chain;
  }

  private ScriptedChain chain(Kind kind) throws IOException {
    return chain(kind, 1, MessageQueue.WINDOW);
  }

  /** Starts a payer, and waits until it has opened the bridge and has nothing more to do. */
  private static BatchWriter open(ScriptedChain chain, Optional<Duration> interval)
      throws InterruptedException {
    BatchWriter payer = chain.payer(1, interval);
    minutes(chain, 5);
    assertTrue(chain.l1.isOpen(), payer::problem);
    return payer;
  }

  /** Returns how many states are posted in so many minutes. */
  private static long minutes(ScriptedChain chain, long minutes) throws InterruptedException {
    long before = chain.l1.states().size();
    chain.time.sleep(Duration.ofMinutes(minutes));
    return chain.l1.states().size() - before;
  }

  private static void assertAtMost(long limit, long actual) {
    assertTrue(actual <= limit, actual + " is more than " + limit);
  }

  private static void assertFailure(L1Fault.Kind kind, BatchWriter writer) {
    assertEquals(Optional.of(kind), writer.failure().map(L1Fault::kind), writer::problem);
  }

  @ParameterizedTest
  @EnumSource
  @Tag("slow")
  void anIdleDayCostsLessThanATenth(Kind kind) throws Exception {
    ScriptedChain chain = chain(kind);
    BatchWriter payer = chain.payer(1, ON_DEMAND);
    assertEquals(24, minutes(chain, 24 * 60));
    assertEquals("", payer.problem());
    ScriptedChain steady = chain(kind);
    open(steady, EACH_MINUTE);
    steady.l1.resetCounts();
    minutes(steady, 60);
    System.out.printf(
        "%s, idle day: %d gas and %d requests; %d gas with a state each minute%n",
        kind, chain.l1.gas(), chain.l1.requests, 24 * steady.l1.gas());
    assertAtMost(Math.min(11_500_000, 24 * steady.l1.gas() / 10), chain.l1.gas());
    assertAtMost(5_000, chain.l1.requests);
  }

  @ParameterizedTest
  @EnumSource
  @Tag("slow")
  void aWithdrawalIsSettledAsSoonAsWithAStateEachMinute(Kind kind) throws Exception {
    LongSummaryStatistics steady = delays(kind, EACH_MINUTE);
    LongSummaryStatistics onDemand = delays(kind, ON_DEMAND);
    System.out.printf("%s, seconds to settle: %s; each minute: %s%n", kind, onDemand, steady);
    assertAtMost(steady.getSum(), onDemand.getSum());
    assertAtMost(steady.getMax(), onDemand.getMax());
  }

  /** Withdraws at each phase of the rounds, which repeat after 60 or 72 s. */
  private LongSummaryStatistics delays(Kind kind, Optional<Duration> interval) throws Exception {
    ScriptedChain chain = chain(kind);
    open(chain, interval);
    LongSummaryStatistics seconds = new LongSummaryStatistics();
    for (int phase = 0; phase < 360; phase += 12) {
      chain.time.sleep(Duration.ofSeconds(12 + phase));
      seconds.accept(chain.withdraw());
    }
    return seconds;
  }

  @ParameterizedTest
  @EnumSource
  void eachKindOfActivityGetsOneStateAlsoAcrossARestart(Kind kind) throws Exception {
    ScriptedChain chain = chain(kind);
    BatchWriter payer = open(chain, ON_DEMAND);
    for (Callable<Long> activity :
        List.<Callable<Long>>of(chain::transact, chain::deliver, chain::endEpoch)) {
      assertAtMost(ROUND, chain.secondsUntilSettled(activity.call()));
      assertEquals(0, minutes(chain, 10));
    }
    payer.close();
    long missed = chain.transact();
    minutes(chain, 2);
    chain.payer(1, ON_DEMAND);
    assertAtMost(16, chain.secondsUntilSettled(missed));
  }

  @Test
  void aWithdrawalWithoutARequestIsConfirmed() throws Exception {
    ScriptedChain chain = chain(Kind.STATE_MACHINE);
    open(chain, ON_DEMAND);
    chain.withdrawals++;
    assertAtMost(30 + ROUND, chain.secondsUntil(() -> chain.l1.withdrawals() == 1));
  }

  @ParameterizedTest
  @EnumSource
  void heartbeatsAndConfirmsKeepWithinAShortWindow(Kind kind) throws Exception {
    ScriptedChain chain = chain(kind, 1, Duration.ofHours(1));
    chain.history = 0;
    open(chain, ON_DEMAND);
    assertEquals(2, minutes(chain, 30));
    chain.deliver();
    minutes(chain, 36);
    assertEquals(2, chain.l1.next());
  }

  @ParameterizedTest
  @EnumSource
  void aStateThatTheNodeCanNoLongerProveIsReplaced(Kind kind) throws Exception {
    ScriptedChain chain = chain(kind);
    chain.history = 20;
    chain.retained = kind == Kind.EVM ? 20 : Long.MAX_VALUE;
    open(chain, ON_DEMAND);
    assertEquals(2, minutes(chain, 20));
  }

  @Test
  void anInboxThatIsNoBridgeKeepsAStateEachMinute() throws Exception {
    ScriptedChain chain = chain(Kind.EVM);
    chain.l1.isBridge = false;
    open(chain, ON_DEMAND);
    assertEquals(5, minutes(chain, 6));
  }

  @ParameterizedTest
  @EnumSource
  void aStateThatL1ReorganizesAwayIsPostedAgain(Kind kind) throws Exception {
    ScriptedChain chain = chain(kind);
    open(chain, ON_DEMAND);
    long before = chain.l1.model.head();
    chain.withdraw();
    long height = chain.l1.height();
    minutes(chain, 2);
    chain.l1.model.reorganize((int) (chain.l1.model.head() - before), chain.time.random(), true);
    assertTrue(chain.l1.height() < height);
    assertAtMost(ROUND, chain.secondsUntilSettled(height));
  }

  @ParameterizedTest
  @EnumSource
  void lateReadsNeitherRepeatNorDelayAnything(Kind kind) throws Exception {
    ScriptedChain chain = chain(kind);
    chain.history = 0;
    chain.l1.lateShare = 0.3;
    open(chain, ON_DEMAND);
    for (int i = 0; i < 8; i++) {
      assertAtMost(ROUND + 12, chain.withdraw());
    }
    minutes(chain, 3);
    assertEquals(9, chain.l1.states().size());
    assertEquals(0, chain.l1.reverts() + chain.l1.repeats());
  }

  @ParameterizedTest
  @EnumSource
  void longRunsOfLateReadsCostNoRound(Kind kind) throws Exception {
    ScriptedChain chain = chain(kind);
    open(chain, ON_DEMAND);
    chain.l1.lateShare = 0.9;
    for (int i = 0; i < 8; i++) {
      // For each of two transactions, the reads before it and its receipt may wait for a block.
      assertAtMost(ROUND + 4 * 12, chain.withdraw());
    }
    assertEquals(0, chain.l1.reverts() + chain.l1.repeats());
  }

  @ParameterizedTest
  @EnumSource
  void aLonePayerDoesNotStandByAfterAStaleFirstRead(Kind kind) throws Exception {
    ScriptedChain chain = chain(kind);
    BatchWriter payer = open(chain, ON_DEMAND);
    // It matters only if the chain has not grown since the last state.
    for (int restart = 0; restart < 4; restart++) {
      chain.secondsUntilSettled(chain.transact());
      payer.close();
      chain.l1.lateShare = 1;
      payer = chain.payer(1, ON_DEMAND);
      chain.time.sleep(Duration.ofMillis(100));
      chain.l1.lateShare = 0;
      assertAtMost(1, minutes(chain, 1));
      assertAtMost(ROUND, chain.withdraw());
    }
  }

  @ParameterizedTest
  @EnumSource
  void aRestartedPayerDoesNotStandByForItsOwnTransaction(Kind kind) throws Exception {
    ScriptedChain chain = chain(kind);
    BatchWriter payer = open(chain, ON_DEMAND);
    chain.transact();
    chain.secondsUntil(() -> !chain.l1.pending().isEmpty());
    payer.close();
    chain.payer(1, ON_DEMAND);
    assertAtMost(ROUND - 60, chain.withdraw());
  }

  @ParameterizedTest
  @EnumSource
  void theFirstNewBlockAfterAHoldIsPostedAtOnce(Kind kind) throws Exception {
    for (Optional<Duration> interval : List.of(ON_DEMAND, Optional.of(Duration.ofHours(1)))) {
      ScriptedChain chain = chain(kind);
      chain.isHalted = true;
      chain.restoredHeight = OptionalLong.of(Long.MAX_VALUE);
      chain.payer(1, interval);
      minutes(chain, 1);
      long restored = chain.transact();
      chain.postAsThirdParty(restored); // The payer stands by.
      chain.restoredHeight = OptionalLong.of(restored);
      chain.l1.resetCounts();
      assertEquals(0, minutes(chain, 10));
      assertAtMost(150, chain.l1.requests);
      chain.isHalted = false;
      chain.secondsUntil(() -> chain.height() > restored);
      assertAtMost(16, chain.secondsUntilSettled(restored + 1));
      assertEquals(0, minutes(chain, 10));
    }
  }

  @ParameterizedTest
  @EnumSource
  @Tag("slow")
  void statesOfAThirdPartyDelayAnEstablishedPayerEverMoreRarely(Kind kind) throws Exception {
    ScriptedChain chain = chain(kind);
    open(chain, ON_DEMAND);
    List<Integer> delayed = new ArrayList<>();
    for (int state = 1; state <= 30; state++) {
      chain.time.sleep(Duration.ofSeconds(20));
      chain.postAsThirdParty(chain.transact());
      if (chain.withdraw() > ROUND) {
        delayed.add(state);
      }
    }
    assertEquals(List.of(9, 26), delayed);
  }

  @Test
  @Tag("slow")
  void oneOfTwoEstablishedPayersStandsBy() throws Exception {
    ScriptedChain chain = chain(Kind.EVM);
    List<BatchWriter> payers = List.of(open(chain, ON_DEMAND), chain.payer(2, ON_DEMAND));
    minutes(chain, 5);
    for (int i = 0; i < 20; i++) {
      chain.withdraw();
    }
    List<Long> gas = payers.stream().map(BatchWriter::gasUsedToday).toList();
    for (int i = 0; i < 6; i++) {
      assertAtMost(ROUND, chain.withdraw());
    }
    assertEquals(
        1, IntStream.of(0, 1).filter(i -> payers.get(i).gasUsedToday() > gas.get(i)).count());
  }

  @Test
  void aThirdPartyWhoCopiesEachStateCannotHoldBackItsConfirm() throws Exception {
    ScriptedChain chain = chain(Kind.STATE_MACHINE);
    assertConfirmedDespite(
        chain,
        () -> chain.l1.pending().forEach(call -> chain.l1.apply(chain.l1.lightClient, call)));
  }

  @Test
  @Tag("slow")
  void aThirdPartyWhoIsUpToDateInEveryOtherRoundCannotHoldBackAConfirm() throws Exception {
    ScriptedChain chain = chain(Kind.STATE_MACHINE);
    assertConfirmedDespite(
        chain,
        () -> {
          chain.postAsThirdParty(
              chain.height() - Duration.ofNanos(chain.time.nanoTime()).toMinutes() % 2 * 100);
        });
  }

  /** On a busy chain, the height of another writer's state soon leaves the history. */
  private static void assertConfirmedDespite(ScriptedChain chain, Runnable thirdParty)
      throws Exception {
    chain.history = 0;
    open(chain, ON_DEMAND);
    minutes(chain, 50);
    chain.withdrawals++;
    for (int second = 0; second < 360 + ROUND; second++) {
      chain.transact();
      thirdParty.run();
      chain.time.sleep(Duration.ofSeconds(1));
    }
    assertEquals(1, chain.l1.withdrawals());
  }

  @Test
  void aProviderThatCallsEverythingSettledCostsARound() throws Exception {
    ScriptedChain chain = chain(Kind.EVM);
    Rpc liar =
        new Rpc() {
          @Override
          public Json call(String method, @Nullable Object... parameters) throws RpcException {
            Ledger truth = chain.l1.model.latest();
            chain.postAsThirdParty(chain.height());
            try {
              return chain.l1.call(method, parameters);
            } finally {
              chain.l1.replace(truth);
            }
          }

          @Override
          public URI server() {
            return URI.create("http://liar.invalid");
          }
        };
    chain.payer(1, ON_DEMAND, List.of(liar, chain.l1));
    for (int pause = 5; pause < 9; pause++) {
      minutes(chain, pause);
      assertAtMost(60 + ROUND, chain.withdraw());
    }
  }

  @Test
  void anAlarmLastsAsLongAsItsCause() throws Exception {
    ScriptedChain chain = chain(Kind.EVM);
    BatchWriter payer = open(chain, ON_DEMAND);
    chain.l1.fund(1, 1);
    minutes(chain, 6);
    assertTrue(payer.isLow(), "also while it is idle");
    chain.transact();
    minutes(chain, 2);
    assertFailure(L1Fault.Kind.NO_FUNDS, payer);
    chain.l1.fund(1, Long.MAX_VALUE);
    chain.l1.revertsAll = true;
    chain.secondsUntil(() -> chain.l1.reverts() == 2);
    assertFailure(L1Fault.Kind.REVERTED, payer);
    chain.l1.revertsAll = false;
    assertEquals(1, minutes(chain, 2));
    assertEquals("", payer.problem());
    assertFalse(payer.isLow());
  }

  /** The third party posts the latest states, or old ones, and never confirms. */
  @ParameterizedTest
  @EnumSource
  void aThirdPartyCannotHoldBackAWithdrawal(Kind kind) throws Exception {
    ScriptedChain chain = chain(kind);
    chain.history = 0;
    open(chain, ON_DEMAND);
    minutes(chain, 30);
    chain.withdrawals++;
    long height = chain.transact();
    for (int i = 0; i < 12; i++) {
      chain.postAsThirdParty(kind == Kind.EVM ? 10 + i : chain.height());
      chain.transact();
      chain.time.sleep(Duration.ofSeconds(47));
    }
    assertTrue(kind == Kind.EVM ? chain.l1.height() >= height : chain.l1.withdrawals() == 1);
  }

  @ParameterizedTest
  @EnumSource
  void twoPayersDoNotRace(Kind kind) throws Exception {
    severalPayers(kind, 2, 0);
  }

  /** One reads the other's state from the head, and an older one from a lagging server. */
  @Test
  void aPayerThatLosesATakeoverKeepsStandingBy() throws Exception {
    severalPayers(Kind.STATE_MACHINE, 3, 135);
  }

  static List<Integer> seeds() {
    return Matrix.sample("WriterPaceTest", 8, IntStream.range(0, 240).boxed().toList());
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  @Tag("slow")
  void payersDoNotRaceAndOneTakesOver(int seed) throws Exception {
    severalPayers(seed % 2 == 0 ? Kind.EVM : Kind.STATE_MACHINE, 2 + seed / 2 % 2, seed);
  }

  /** Only a start or a takeover may cost a transaction: nobody knows yet who is active. */
  private void severalPayers(Kind kind, int count, int seed) throws Exception {
    ScriptedChain chain = chain(kind, seed, MessageQueue.WINDOW);
    Optional<Duration> interval =
        List.of(ON_DEMAND, EACH_MINUTE, Optional.of(Duration.ofSeconds(5))).get(seed / 4 % 3);
    chain.l1.hasPendingBlock = seed / 12 % 2 == 0;
    chain.l1.lateShare = seed / 24 % 2 * 0.3;
    chain.history = seed / 48 % 2 * 1_000L;
    List<BatchWriter> payers = new ArrayList<>();
    for (int account = 1; account <= count; account++) {
      payers.add(chain.payer(account, interval));
      chain.time.sleep(Duration.ofMillis(chain.time.random().nextInt(20_000)));
    }
    while (!payers.isEmpty()) {
      assertAtMost(360, chain.withdraw());
      minutes(chain, 3);
      assertAtMost(payers.size() - 1, Math.max(chain.l1.reverts(), chain.l1.repeats()));
      chain.l1.resetCounts();
      List<Long> posted = payers.stream().map(BatchWriter::stateUpdates).toList();
      for (int i = 0; i < 4; i++) {
        chain.time.sleep(Duration.ofSeconds(chain.time.random().nextInt(90)));
        assertAtMost(ROUND + 36, chain.withdraw());
      }
      assertEquals(0, chain.l1.reverts() + chain.l1.repeats());
      payers.forEach(it -> assertEquals("", it.problem()));
      List<BatchWriter> active =
          payers.stream().filter(it -> it.stateUpdates() > posted.get(payers.indexOf(it))).toList();
      assertEquals(1, active.size());
      active.getFirst().close();
      payers.removeAll(active);
    }
  }
}
