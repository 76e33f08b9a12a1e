package io.hotshot4j.runtimesim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.NodeStatus;
import io.hotshot4j.api.RecoveryPlan;
import io.hotshot4j.api.SigningHold;
import io.hotshot4j.api.types.Availability;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.runtimesim.disk.Platter;
import io.hotshot4j.runtimesim.kit.Fault;
import io.hotshot4j.runtimesim.node.Host;
import io.hotshot4j.sim.kit.Dice;
import io.hotshot4j.sim.kit.FreshSeeds;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Recoveries from backups of whole nodes. {@link LostDisks} checks safety at the end of each run.
 */
@Tag("slow")
class BackupRecoveryTest {
  private static LostDisks four() {
    return new LostDisks(1, 4, 4, Availability.ALL, 1).begin();
  }

  private static Map<Integer, Platter> backUp(LostDisks run, int... nodes) {
    Map<Integer, Platter> copies = new TreeMap<>();
    Arrays.stream(nodes).forEach(node -> copies.put(node, run.network.machine(node).copyDisk()));
    return copies;
  }

  /** Decides blocks after the backups, and then leaves only those and empty disks. */
  private static void loseAllBut(LostDisks run, Map<Integer, Platter> backups) {
    run.network.decide(0);
    run.network.decide(0);
    run.network.kill(run.all);
    run.network.run(Duration.ofSeconds(1));
    run.restore(backups);
    run.lose(Arrays.stream(run.all).filter(node -> !backups.containsKey(node)).toArray());
    run.network.run(Duration.ofSeconds(20));
  }

  private static void assertWaits(LostDisks run, int node, String why) {
    run.network.run(Duration.ofSeconds(20));
    assertTrue(run.detail(node).contains(why), run::toString);
    assertTrue(run.running().noneMatch(each -> hasReset(run, each)), run::toString);
  }

  private static boolean hasReset(LostDisks run, int node) {
    NodeStatus status = run.network.node(node).status();
    return status.rejoining().flatMap(it -> it.floor()).orElse(status.view()).value() > 1_000_000;
  }

  private static void assertRecovers(LostDisks run, RecoveryPlan plan) {
    run.recover(plan, run.running().toArray());
    assertTrue(
        run.network.runUntil(
            () ->
                run.running()
                    .allMatch(node -> Host.isReadyOrRemoved(run.network.node(node).readiness())),
            Duration.ofSeconds(10)),
        run::toString);
    assertTrue(run.decides(0, 5), run::toString);
  }

  @ParameterizedTest
  @CsvSource({"1, 1", "2, 1", "4, 1", "4, 2", "7, 3"})
  void oneBackupIsEnoughAndCanBeUsedAgain(int members, int version) {
    try (LostDisks run = new LostDisks(1, members, members, Availability.ALL, version).begin()) {
      for (var backup : List.of(backUp(run, 0), backUp(run, 0))) {
        loseAllBut(run, backup);
        assertRecovers(run, run.planFromBackups());
        run.running().forEach(node -> run.network.machine(node).recovery = Optional.empty());
      }
    }
  }

  @Test
  void everyParticipantMustConsentToTheLoss() {
    try (LostDisks run = four()) {
      loseAllBut(run, backUp(run, run.all));
      run.recover(run.plan(), run.all);
      assertWaits(run, 0, "only NextStart.recoverFromBackups continues the chain");
      run.recover(run.planFromBackups(), 0, 1, 2);
      assertWaits(run, 0, "waiting for " + run.network.key(3));
      run.recover(run.planFromBackups(2, 3), 0, 1);
      assertWaits(run, 0, "take part have a stake of 2, but 3 is needed");
    }
  }

  @Test
  void itIsRefusedIfNoBlockNeedBeLost() {
    try (LostDisks run = four()) {
      run.lose(2, 3);
      run.network.run(Duration.ofSeconds(20));
      run.recover(run.planFromBackups(), run.all);
      assertWaits(run, 2, "use NextStart.recoverJointly instead");
      run.recoverByTheGuide();
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aSurvivorWithALaterBlockOrEpochStopsItAndTakesPartInTheNext(boolean endsEpoch) {
    try (LostDisks run = four()) {
      var backups = backUp(run, 1, 2, 3);
      if (endsEpoch) {
        run.network.name(run.network.committee(3, 2, 1, 0));
        run.network.require("the change", () -> run.network.epoch(0) == 2);
      }
      String kept = run.network.decide(0);
      run.network.run(Duration.ofSeconds(1));
      run.network.kill(run.all);
      run.restore(backups);
      RecoveryPlan old = run.plan();
      run.recover(new RecoveryPlan(old.height(), old.leaf(), List.of(), true), run.all);
      assertWaits(run, 1, "at the block " + run.plan().height());

      assertRecovers(run, run.planFromBackups());
      assertTrue(run.network.machine(3).ledger.transactions.contains(kept));
    }
  }

  @Test
  void nothingIsStoredWhileOneParticipantIsHeld() {
    AtomicBoolean isHeld = new AtomicBoolean(true);
    try (LostDisks run = four()) {
      loseAllBut(run, backUp(run, run.all));
      run.network.machine(3).hold = Optional.of(holdIfForced(isHeld));
      run.recover(run.planFromBackups(), run.all);
      assertWaits(run, 3, "held with 0 undecided blocks");

      isHeld.set(false);
      run.network.require("the reset", () -> hasReset(run, 3));
      run.network.kill(0, 1);
      run.network.run(Duration.ofSeconds(1));
      isHeld.set(true);
      run.network.machine(3).recovery = Optional.empty();
      run.restart(3);
      assertTrue(run.detail(3).startsWith("held"), "even without the plan");
    }
  }

  private static SigningHold holdIfForced(AtomicBoolean isHeld) {
    return new SigningHold() {
      @Override
      public Optional<String> atStart(boolean isForced, BlockHeight decided) {
        return Optional.of("held").filter(_ -> isForced);
      }

      @Override
      public Optional<String> reason(List<Block> locked) {
        return Optional.of("held with " + locked.size() + " undecided blocks")
            .filter(_ -> isHeld.get());
      }
    };
  }

  /** Until it stops on the fork, the observer sends the certificates of blocks that are lost. */
  @Test
  void anObserverWithLaterBlocksCannotStopIt() {
    try (LostDisks run = new LostDisks(1, 5, 4, Availability.ALL, 1).begin()) {
      var backups = backUp(run, 0, 1, 2, 3);
      IntStream.range(0, 5).forEach(_ -> run.network.decide(4));
      run.network.kill(0, 1, 2, 3);
      run.restore(backups);
      run.network.run(Duration.ofSeconds(20));
      run.recover(run.planFromBackups(), 0, 1, 2, 3);
      for (int starts = 0; starts < 30; starts++) {
        run.network.kill(4);
        run.network.start(4);
        run.network.run(Duration.ofMillis(100));
      }
      run.network.kill(4);
      run.network.machine(4).ledger.blocks.clear(); // It has replayed the lost blocks.
      assertTrue(run.decides(0, 20), run::toString);
    }
  }

  /**
   * The proof of the last block has the certificate of its child, which the other members ignore.
   */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aFailureAtTheFirstNewVoteDoesNotBringALostCertificateBack(boolean losesDisks) {
    try (LostDisks run = four()) {
      loseAllBut(run, backUp(run, 0));
      run.recover(run.planFromBackups(), run.all);
      run.network.require(
          "a vote",
          () ->
              run.running()
                  .anyMatch(node ->
                      hasReset(run, node)
                          && run.hasVoted(node, run.network.node(node).status().view())));
      if (losesDisks) {
        run.lose(1, 2, 3);
      }
      run.restart(run.all);
      assertTrue(run.decides(0, 20), run::toString);
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 4})
  void aLostEndOfTheEpochStopsNobodyLater(int members) {
    try (LostDisks run = new LostDisks(1, members + 1, members, Availability.ALL, 1).begin()) {
      QuietNetwork network = run.network;
      int[] founders = IntStream.range(0, members).toArray();
      var backups = backUp(run, founders);
      network.name(network.committee(1, 0));
      network.require("the change", () -> network.epoch(members) == 2);
      network.kill(run.all);
      network.run(Duration.ofSeconds(1)); // The frames in transit are lost.
      network.name(network.committee(founders));
      run.restore(backups);
      network.run(Duration.ofSeconds(20));
      assertRecovers(run, run.planFromBackups());
      showLostBlocks(run, members);
    }
  }

  @Test
  void anAbsentMemberWithLostBlocksStopsNobodyLater() {
    try (LostDisks run = four()) {
      var backups = backUp(run, 0, 1, 2);
      IntStream.range(0, 30).forEach(_ -> run.network.decide(3));
      run.network.kill(run.all);
      run.restore(backups);
      run.network.run(Duration.ofSeconds(20));
      assertRecovers(run, run.planFromBackups(3));
      showLostBlocks(run, 3);
    }
  }

  /** Each recovered member restarts without the plan, and finds only the stale node at first. */
  private static void showLostBlocks(LostDisks run, int stale) {
    int[] recovered = run.running().toArray();
    run.network.run(Duration.ofSeconds(1));
    for (int node : recovered) {
      run.network.kill(run.all);
      run.network.machine(node).recovery = Optional.empty();
      run.network.start(stale, node);
      run.network.run(Duration.ofSeconds(5));
      assertEquals(null, run.network.machine(node).failure);
    }
    run.network.kill(run.all);
    run.network.machine(stale).ledger.blocks.clear();
    run.network.start(recovered);
    assertTrue(run.decides(0, 20), run::toString);
  }

  @Test
  void aMemberThatWasForcedFirstIsToldWhatToDo() {
    try (LostDisks run = new LostDisks(1, 3, 3, Availability.ALL, 1).begin()) {
      loseAllBut(run, backUp(run, run.all));
      run.network.machine(0).isForced = true;
      run.restart(0);
      run.network.machine(0).isForced = false;
      RecoveryPlan plan = run.planFromBackups();
      run.recover(plan, run.all);
      run.network.run(Duration.ofSeconds(10));
      assertTrue(run.detail(0).contains("first stop it and use NextStart.rejoin"), run::toString);

      run.network.machine(0).recovery = Optional.empty();
      run.restore(backUp(run, 0));
      assertRecovers(run, plan);
    }
  }

  @Test
  void itWaitsForAPayloadThatNoBackupHas() {
    try (LostDisks run = new LostDisks(1, 4, 4, Availability.committee(2), 3)) {
      run.network.options = run.network.options.withRetrieval(false);
      run.begin();
      run.network.run(Duration.ofSeconds(1));
      var complete = backUp(run, 0);
      loseAllBut(run, backUp(run, 3));
      run.network.options = run.network.options.withRetrieval(true);
      RecoveryPlan plan = run.planFromBackups();
      run.recover(plan, run.all);
      assertWaits(run, 0, "looking for the payload of block");

      run.network.machine(0).recovery = Optional.empty();
      run.restore(complete);
      assertRecovers(run, plan);
    }
  }

  static LongStream seeds() {
    long first = Long.getLong("recovery.first", FreshSeeds.first("recovery from backups"));
    return LongStream.range(first, first + Long.getLong("recovery.seeds", 12));
  }

  /** The backups are from different moments, and nodes lose power at any step of the recovery. */
  @ParameterizedTest
  @MethodSource("seeds")
  void backupsOfAnyMomentAreEnough(long seed) {
    int shape = Math.floorMod(seed, 6);
    Dice dice = Dice.of(seed);
    int members = shape == 1 ? 7 : 4;
    Availability availability = shape == 2 ? Availability.committee(4) : Availability.ALL;
    try (LostDisks run =
        new LostDisks(seed, members + 1, members, availability, 1 + dice.below(3))) {
      QuietNetwork network = run.network;
      if (shape == 3) {
        network.setStakes(2, 2, 1, 4);
      }
      if (shape == 5) {
        network.options = network.options.withRetainedBlocks(2).withSnapshotEvery(8);
      }
      run.begin();
      if (shape == 4) {
        network.name(network.committee(3, 2, 1, 0));
      }
      Map<Integer, Platter> backups = backUp(run, 0);
      for (int step = dice.below(40); step >= 0; step--) {
        network.submit(dice.below(members));
        network.run(Duration.ofMillis(dice.between(0, 40)));
        if (dice.chance(0.15)) {
          backups.putAll(backUp(run, dice.below(members)));
        }
      }
      loseAllBut(run, backups);
      int[] absent = shape == 1 ? new int[] {6} : new int[0];
      network.universe.faults.only(
          List.of(
              Fault.LOSS,
              Fault.DELAY,
              Fault.DUPLICATION,
              Fault.PARTITION,
              Fault.SLOW_DISK,
              Fault.CLOCK_JUMP),
          dice);
      run.recover(
          run.planFromBackups(absent), IntStream.range(0, members - absent.length).toArray());
      for (int step = dice.below(20); step > 0; step--) {
        network.run(Duration.ofMillis(dice.between(0, 600)));
        run.restart(dice.below(members + 1));
      }
      network.universe.faults.heal();
      network.net.heal();
      assertTrue(run.decides(0, 120), run::toString);
    }
  }
}
