package io.hotshot4j.runtimesim.internal.rollup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.state.machine.StateView;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class WholeRollupTest {
  /** A backlog of claims, and a message that waits from one lull until the next. */
  private static final long[] REGRESSIONS = {1_799_549_700_000_048L, 1_799_549_700_000_214L};

  static LongStream seeds() {
    return LongStream.concat(
        LongStream.range(Scenes.SEED, Scenes.SEED + 6), LongStream.of(REGRESSIONS));
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  @Tag("slow")
  void everyUserGetsExactlyItsFunds(long seed) {
    System.out.println(RollupSoak.play(seed, _ -> {}));
  }

  @Test
  @Tag("slow")
  void aSeedReplaysExactly() {
    List<String> first = new ArrayList<>();
    List<String> second = new ArrayList<>();
    assertEquals(
        RollupSoak.play(Scenes.SEED + 999, first::add),
        RollupSoak.play(Scenes.SEED + 999, second::add));
    assertEquals(first, second);
  }

  @Test
  void aBackupFromBeforeAPaymentHaltsTheRollup() {
    assertOldBackupHalts(1);
  }

  @Test
  @Tag("slow")
  void aBackupFromBeforeAPaymentHaltsFourMembers() {
    assertOldBackupHalts(4);
  }

  private static void assertOldBackupHalts(int members) {
    Story.Scene scene =
        story -> {
          World world = story.world;
          Path backup = story.disks.backUp(world.sites.get(0));
          world.await("a payment", () -> world.books.paid(world.l1.latest(), _ -> true) > 0);
          story.disks.restoreAll(backup);
        };
    assertEquals(1L, Scenes.play(members, new Bank(), scene).counts().get("halts"));
  }

  @ParameterizedTest(name = "outdated: {0}")
  @ValueSource(booleans = {false, true})
  @Tag("slow")
  void leaversThatStopAsSoonAsTheyMayHaveSignedTheirEnd(boolean areOutdated) {
    Story.Scene scene =
        story -> {
          Map<Site, Long> next = new LinkedHashMap<>();
          Stream.of(2, 3, 5, 6).forEach(it -> next.put(story.world.sites.get(it), 1L));
          story.changes.change(next, areOutdated ? story.upgrades::install : () -> {});
          story.upgrades.awaitSwitch();
        };
    Scenes.play(4, new Bank(), scene);
  }

  @Test
  @Tag("slow")
  void aWrongEthereumKeyIsReportedAndHoldsBackAChange() {
    Story.Scene scene =
        story -> {
          World world = story.world;
          Site wrong = world.sites.get(2);
          assertTrue(story.keys.reportsAnotherKey(wrong));
          story.operator.retire(world.sites.get(3));
          Future<?> change = world.spawn(() -> story.changes.replace(world.sites.get(3)));
          assertFalse(world.within(Duration.ofMinutes(3), change::isDone));
          wrong.ethereumKey = wrong.host.key();
          wrong.stop();
          world.await("the change", change::isDone);
        };
    Scenes.play(4, new Bank(), scene);
  }

  @Test
  @Tag("slow")
  void usersArePaidAfterTwoRaisesAndAChangeOfMembers() {
    Story.Scene scene =
        story -> {
          for (int i = 0; i < 10; i++) {
            story.world.sleep(30, 30);
            story.burst();
          }
        };
    RollupRun run =
        Scenes.play(
            4, new Bank(), scene, Event.RAISE, Event.RAISE, Event.CHANGE, Event.CRASH, Event.JOIN);
    assertEquals(2L, run.counts().get("RAISE"));
    assertTrue(run.counts().containsKey("MORE_TRANSACTIONS"), run::toString);
  }

  @Test
  @Tag("slow")
  void anIdleChainNeverBecomesFreezable() {
    RollupRun run = Scenes.play(1, Bridge.BRIDGE_WITH_SHORT_DELAY, new Bank(), _ -> {}, Event.IDLE);
    assertEquals(1L, run.counts().get("IDLE"));
  }

  @Test
  @Tag("slow")
  void contractWalletsEscapeFromAChainThatCannotSettle() {
    RollupRun run =
        Scenes.play(
            1,
            Bridge.BRIDGE_WITH_SHORT_DELAY,
            new Bank(),
            _ -> {},
            Event.CONTRACT_WALLET,
            Event.WALLET_THAT_REFUSES_ETHER,
            Event.NO_SETTLEMENT);
    assertEquals(1L, run.counts().get("freezes"));
  }

  @Test
  @Tag("slow")
  void aMachineThatKeepsFundsFailsWithAReport() {
    Bank keeping =
        new Bank() {
          @Override
          public Optional<Transaction> exit(Workload.Wallet account, StateView state) {
            return Optional.empty();
          }
        };
    Story.Scene scene = story -> story.world.sleep(240, 240);
    String report =
        assertThrows(AssertionError.class, () -> Scenes.play(1, keeping, scene)).toString();
    for (String part :
        List.of("Seed " + Scenes.SEED, "lost funds", "node0 starts", "problems {", "Replay it")) {
      assertTrue(report.contains(part), report);
    }
  }
}
