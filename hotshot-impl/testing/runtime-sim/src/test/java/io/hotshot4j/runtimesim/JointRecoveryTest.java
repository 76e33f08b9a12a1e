package io.hotshot4j.runtimesim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.RecoveryPlan;
import io.hotshot4j.api.SigningHold;
import io.hotshot4j.api.types.Availability;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.View;
import io.hotshot4j.runtimesim.disk.Platter;
import io.hotshot4j.runtimesim.kit.Fault;
import io.hotshot4j.runtimesim.node.Host;
import io.hotshot4j.runtimesim.node.Preparation;
import io.hotshot4j.sim.kit.Dice;
import io.hotshot4j.sim.kit.FreshSeeds;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Joint recoveries of whole nodes. {@link LostDisks} checks safety at the end of each run. */
@Tag("slow")
class JointRecoveryTest {
  private static LostDisks halted(int members, int... lost) {
    LostDisks run = new LostDisks(1, members, members, Availability.ALL, 1).begin();
    run.lose(lost);
    run.network.run(Duration.ofSeconds(20));
    return run;
  }

  private static void assertHalted(LostDisks run, int node, String why) {
    assertFalse(run.decides(0, 20), run::toString);
    assertFalse(run.network.node(node).readiness().isReady());
    assertTrue(run.detail(node).contains(why), run::toString);
  }

  @Test
  void anIdleNetworkRecoversOnceForEachPlan() {
    try (LostDisks run = halted(4, 2, 3)) {
      RecoveryPlan plan = run.plan();
      assertTrue(
          run.detail(2)
              .endsWith("recoverJointly at the block " + plan.height() + ":" + plan.leaf()),
          run::toString);
      run.recover(plan, run.all);
      run.network.run(Duration.ofSeconds(5));
      assertTrue(
          run.running().allMatch(node -> Host.isReadyOrRemoved(run.network.node(node).readiness())),
          run::toString);

      run.restart(run.all);
      run.lose(0);
      run.network.require("the rejoin", () -> run.network.node(0).readiness().isReady());

      run.lose(1, 2);
      assertHalted(run, 2, "prepare a joint recovery with NextStart.recoverJointly");
      run.recover(run.plan(), run.all);
      assertTrue(run.decides(0, 20), run::toString);
    }
  }

  @Test
  void everyParticipantMustHaveTheSamePlan() {
    try (LostDisks run = halted(4, 2, 3)) {
      RecoveryPlan plan = run.plan();
      run.recover(plan, 0, 1, 2);
      assertHalted(run, 0, "waiting for " + run.network.key(3));
      assertEquals(0, run.network.node(3).status().framesRejected());
      run.recover(new RecoveryPlan(plan.height(), Hash.ZERO, List.of(), false), run.all);
      assertHalted(run, 3, "the last decided block is " + plan.height() + ":" + plan.leaf());
      run.recover(run.plan(3), 0, 2);
      run.recover(run.plan(2), 1, 3);
      assertHalted(run, 0, "waiting for " + run.network.key(1));
      run.recover(run.plan(3), 1);
      assertTrue(run.decides(0, 20), run::toString);
    }
  }

  @Test
  void tooFewParticipantsOrSurvivorsAreRefused() {
    try (LostDisks run = halted(4, 2, 3)) {
      run.recover(run.plan(2, 3), run.all);
      assertHalted(run, 0, "take part have a stake of 2, but 3 is needed");
      assertHalted(run, 2, "is not that of another member");
      run.recover(run.plan(1), 0, 2, 3);
      assertHalted(run, 2, "intact safety records have a stake of 1, but 2 is needed");
    }
  }

  @Test
  void aMinorityDoesNotDisturbARunningNetwork() {
    try (LostDisks run = halted(4)) {
      run.recover(run.plan(), 0, 1);
      run.network.run(Duration.ofSeconds(3));
      assertTrue(run.decides(0, 5), run::toString);
    }
  }

  @Test
  void aPauseOutlivesItsPlanAndALaterRecoveryEndsIt() {
    try (LostDisks run = halted(4, 2, 3)) {
      assertFalse(run.decides(0, 10));
      run.recover(run.plan(), run.all);
      run.network.require("the pause", () -> run.network.node(0).status().rejoining().isPresent());
      run.network.run(Duration.ofMillis(100));
      run.running().forEach(node -> run.network.machine(node).recovery = Optional.empty());
      run.restart(run.all);
      assertHalted(run, 0, "signs in views above");
      run.recover(run.plan(), run.all);
      assertTrue(run.decides(0, 20), run::toString);
    }
  }

  /**
   * The survivors lose power as one of them votes, so that only the lost members and an observer
   * see the decision. In one of these views, that is the end of the epoch.
   */
  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void decisionsThatNoSurvivorSawAreKept(int version) {
    boolean sawEnd = false;
    for (int views = 1; !sawEnd; views++) {
      assertTrue(views < 10, "the epoch did not end");
      try (LostDisks run = new LostDisks(2, 5, 4, Availability.ALL, version).begin()) {
        QuietNetwork network = run.network;
        View last = network.node(0).status().view().plus(views);
        network.name(network.committee(3, 2, 1, 0));
        network.submit(2);
        network.require("the vote", () -> run.hasVoted(0, last) || run.hasVoted(1, last));
        network.machine(0).losePower();
        network.machine(1).losePower();
        network.submit(2);
        network.run(Duration.ofSeconds(10));
        sawEnd = network.epoch(2) == 2;
        if (version == 1) {
          network.kill(4);
        }
        run.lose(2, 3);
        network.start(0, 1);
        assertEquals(1, Math.max(network.epoch(0), network.epoch(1)));
        run.recoverByTheGuide();
        run.restart(4);
        assertTrue(run.decides(0, 20), run::toString);
      }
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void emptyDisksAndALaggingSurvivorRecoverAPrunedChainInALaterEpoch(int version) {
    try (LostDisks run = new LostDisks(3, 6, 4, Availability.ALL, version)) {
      QuietNetwork network = run.network;
      network.options = network.options.withRetainedBlocks(2).withSnapshotEvery(8);
      run.begin();
      network.name(network.committee(0, 1, 4, 5));
      network.require("the change", () -> run.running().allMatch(node -> network.epoch(node) == 2));
      network.kill(1, 2, 3);
      for (int block = 0; block < 40; block++) {
        network.decide(0);
      }
      run.lose(4, 5);
      run.recover(run.plan(), 0, 1, 4, 5);
      run.recoverByTheGuide();
      assertFalse(network.machine(4).ledger.blocks.containsKey(1L), "it needed no snapshot");
    }
  }

  /** The first nodes survive. The members that have the last block weigh a third at most. */
  @ParameterizedTest
  @CsvSource({
    "1 1 1, 1, false",
    "1 1 1 1 1 1, 2, false",
    "3 1 2 2 1, 1, false",
    "1 1 1 1, 2, true",
    "1 4 4 3, 2, true"
  })
  void oldBackupsRecoverAPrunedChain(String stakes, int survivors, boolean oneLags) {
    long[] weights = Stream.of(stakes.split(" ", -1)).mapToLong(Long::parseLong).toArray();
    try (LostDisks run = new LostDisks(4, weights.length, weights.length, Availability.ALL, 1)) {
      QuietNetwork network = run.network;
      network.setStakes(weights);
      network.options = network.options.withRetainedBlocks(2).withSnapshotEvery(8);
      run.begin();
      network.run(Duration.ofSeconds(1));
      Map<Integer, Platter> copies = new TreeMap<>();
      for (int node = survivors; node < weights.length; node++) {
        copies.put(node, network.machine(node).copyDisk());
      }
      if (oneLags) {
        network.kill(0);
      }
      for (int block = 0; block < 20; block++) {
        network.decide(survivors);
      }
      network.run(Duration.ofSeconds(1));
      run.restore(copies);
      run.restart(0);
      run.recover(run.plan(), run.all);
      assertTrue(run.decides(survivors - 1, 60), run::toString);
      assertFalse(network.machine(survivors).ledger.blocks.containsKey(8L), "no snapshot was used");
    }
  }

  @Test
  void heldStartsLeaveNoViewAboveTheNextFloor() {
    try (LostDisks run = halted(3)) {
      run.network.kill(0, 1);
      run.network.machine(2).hold = Optional.of(holdWhile(new AtomicBoolean()));
      for (int start = 0; start < 5; start++) {
        run.restart(2);
        run.network.run(Duration.ofSeconds(1));
      }
      run.lose(2);
      run.restart(0, 1);
      run.recoverByTheGuide();
    }
  }

  @Test
  void aChainWithoutBlocksRecoversFromItsGenesis() {
    try (LostDisks run = new LostDisks(1, 4, 4, Availability.ALL, 1)) {
      run.network.start(run.all);
      run.network.run(Duration.ofSeconds(5));
      run.network.preparation = Preparation.NONE;
      run.lose(2, 3);
      assertHalted(run, 2, "NextStart.recoverJointly at the block 0:");
      run.recoverByTheGuide();
    }
  }

  @Test
  void theChainContinuesWithoutAPayloadOfWhichTooFewSharesRemain() {
    try (LostDisks run = new LostDisks(1, 4, 4, Availability.committee(2), 1)) {
      run.network.options = run.network.options.withRetrieval(false);
      run.begin();
      run.network.kill(3);
      String gone = run.network.decide(0);
      run.network.options = run.network.options.withRetrieval(true);
      run.lose(0, 1);
      run.restart(2, 3);
      run.recoverByTheGuide();
      assertFalse(run.network.machine(0).ledger.transactions.contains(gone));
    }
  }

  /** Holds each start, and ends the hold once the flag is false. */
  private static SigningHold holdWhile(AtomicBoolean isHeld) {
    return new SigningHold() {
      @Override
      public Optional<String> atStart(boolean isForced, BlockHeight decided) {
        return Optional.of("held");
      }

      @Override
      public Optional<String> reason(List<Block> locked) {
        return Optional.of("held").filter(_ -> isHeld.get());
      }
    };
  }

  @Test
  void theEndOfAHoldPassesNoPauseOrFloor() {
    AtomicBoolean isHeld = new AtomicBoolean(true);
    SigningHold hold = holdWhile(isHeld);
    try (LostDisks run = halted(3, 2)) {
      assertTrue(
          run.detail(2).contains("prepare a joint recovery with NextStart.recoverJointly"),
          run::toString);
      run.running().forEach(node -> run.network.machine(node).hold = Optional.of(hold));
      run.recover(run.plan(), run.all);
      run.network.run(Duration.ofSeconds(5));
      run.running().forEach(node -> run.network.machine(node).recovery = Optional.empty());
      run.restart(run.all);
      isHeld.set(false);
      run.network.run(Duration.ofSeconds(1));
      assertHalted(run, 0, "signs in views above");

      isHeld.set(true);
      run.recover(run.plan(), run.all);
      run.network.run(Duration.ofSeconds(5));
      isHeld.set(false);
      run.network.run(Duration.ofSeconds(1));
      assertTrue(run.decides(0, 20), run::toString);
    }
  }

  static LongStream seeds() {
    long first = Long.getLong("recovery.first", FreshSeeds.first("joint recovery"));
    return LongStream.range(first, first + Long.getLong("recovery.seeds", 14));
  }

  /** Node 0 survives, and the last node observes until a change makes it a member. */
  @ParameterizedTest
  @MethodSource("seeds")
  void disksAreLostAtAnyMoment(long seed) {
    int shape = Math.floorMod(seed, 7);
    int members = shape == 1 ? 7 : 4;
    int[] lost = shape == 1 ? new int[] {3, 4, 5} : new int[] {2, 3};
    Dice dice = Dice.of(seed);
    Availability availability =
        switch (shape) {
          case 2 -> Availability.committee(2 + dice.below(3));
          case 6 -> Availability.committee(2);
          default -> Availability.ALL;
        };
    try (LostDisks run =
        new LostDisks(seed, members + 1, members, availability, 1 + dice.below(2))) {
      QuietNetwork network = run.network;
      if (shape == 3) {
        network.setStakes(1, 2, 3, 3); // The survivors are blocking, but too light to be joined.
      }
      if (shape == 5) {
        network.setStakes(2, 2, 1, 4); // A lost member is in every quorum.
      }
      if (shape == 6) {
        network.setStakes(2, 2, 3, 3); // The whole DA committee is lost.
      }
      run.begin();
      network.universe.faults.only(
          List.of(Fault.LOSS, Fault.DELAY, Fault.DUPLICATION, Fault.PARTITION, Fault.SLOW_DISK),
          dice);
      if (shape == 4) {
        network.name(network.committee(3, 2, 4, 1, 0));
      }
      for (int step = dice.below(60); step >= 0; step--) {
        network.submit(dice.below(members));
        network.run(Duration.ofMillis(dice.between(0, 40)));
      }
      int[] absent = shape == 1 && dice.chance(0.5) ? new int[] {6} : new int[0];
      network.kill(absent);
      run.lose(lost);
      run.recover(run.plan(absent), run.running().toArray());
      for (int step = dice.below(8); step > 0; step--) {
        network.run(Duration.ofMillis(dice.between(0, 3000)));
        switch (dice.below(4)) {
          case 0 -> run.lose(lost[dice.below(lost.length)]);
          case 1 -> run.recover(run.plan(absent), run.running().toArray());
          default -> run.restart(dice.below(members));
        }
      }
      network.universe.faults.heal();
      network.net.heal();
      run.recoverByTheGuide(absent);
      run.restart(absent);
      assertTrue(absent.length == 0 || run.decides(0, 60), run::toString);
    }
  }
}
