package io.hotshot4j.runtimesim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.runtimesim.mutant.RuntimeMutant;
import io.hotshot4j.runtimesim.node.Host;
import io.hotshot4j.sim.kit.FreshSeeds;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * C-03, C-20: members keep a few blocks only, and everything goes wrong that can. Whoever was away
 * for too long goes on from a snapshot of the others, wherever it was stopped on the way there.
 */
class AwayMembersTest {
  private static final int FIXED = Integer.getInteger("rtsim.fixed", 30);
  private static final int FRESH = Integer.getInteger("rtsim.fresh", 30);
  private static final int FAST_SEEDS = 1;
  private static final long SECOND = 1_000_000_000L;

  /** {@code -Drtsim.away=...} runs one seed only and tells what happens. */
  private static final long ONE = Long.getLong("rtsim.away", 0);

  /** Seeds that have found something. */
  private static final List<Long> REGRESSIONS = List.of(1_359_072_317_105L);

  private static final int LATE = 1;
  private static final int CRASHES = 40;
  private static final long CRASH_EVERY_NANOS = 300_000;

  private static RuntimeSimulation simulation(
      long seed, int seconds, @Nullable Consumer<String> log) {
    return new RuntimeSimulation(
        new RunConfig(seed, 4, seconds, RuntimeMutant.NONE),
        options ->
            options
                .withTiming(options.timing().withProposeTimes(Duration.ZERO, Duration.ofMillis(20)))
                .withRetainedBlocks(4)
                .withSnapshotEvery(10),
        log);
  }

  @Test
  void theyComeBackWithTheRegressionSeedsAndTheFirstOnes() {
    run(
        LongStream.concat(
            REGRESSIONS.stream().mapToLong(Long::longValue), LongStream.rangeClosed(1, FAST_SEEDS)),
        null);
  }

  @Test
  @Tag("slow")
  void theyComeBackWhateverGoesWrong() {
    long fresh = FreshSeeds.first("away members");
    System.out.printf("seeds %d..%d and %d..%d%n", FAST_SEEDS + 1, FIXED, fresh, fresh + FRESH - 1);
    LongStream seeds =
        LongStream.concat(
            LongStream.rangeClosed(FAST_SEEDS + 1, FIXED), LongStream.range(fresh, fresh + FRESH));
    long restored = ONE > 0 ? run(LongStream.of(ONE), System.out::println) : run(seeds, null);
    System.out.println(restored + " snapshots were restored");
    assertTrue(restored > 0, "no snapshot was needed");
  }

  /** Fails if any seed violates anything, and returns how many snapshots were restored. */
  private static long run(LongStream seeds, @Nullable Consumer<String> log) {
    long restored = 0;
    List<String> broken = new ArrayList<>();
    for (long seed : seeds.toArray()) {
      RuntimeSimulation simulation = simulation(seed, 20, log);
      turnOff(simulation, 14 * SECOND);
      RunReport report = simulation.run();
      restored += simulation.restored();
      report.violation().ifPresent(violation -> broken.add(report.summary()));
    }
    assertEquals(List.of(), broken);
    return restored;
  }

  /**
   * A member is off while the others decide more than they keep. Then its power fails once more, at
   * each of many moments on the way from the old chain to the snapshot.
   */
  @Test
  @Tag("slow")
  void aCrashAnywhereOnTheWayIsGoneOnFrom() {
    long[] restored = {0};
    RuntimeSimulation undisturbed =
        late(time -> restored[0] = restored[0] == 0 ? time : restored[0]);
    assertEquals(Optional.empty(), undisturbed.run().violation());
    assertTrue(restored[0] > 0, "no snapshot was needed");
    for (int moment = -CRASHES / 2; moment < CRASHES / 2; moment++) {
      RuntimeSimulation simulation = late(null);
      Host late = simulation.hosts().get(LATE);
      simulation
          .universe()
          .time
          .at(restored[0] + moment * CRASH_EVERY_NANOS, () -> late.crash(true));
      RunReport report = simulation.run();
      String when = "power lost " + moment * CRASH_EVERY_NANOS + " ns after the restore: ";
      assertEquals(Optional.empty(), report.violation(), () -> when + report.summary());
      assertTrue(simulation.restored() > 0, when);
    }
  }

  /** Once the network has begun: who comes later has nothing that it could go on from. */
  private static void turnOff(RuntimeSimulation simulation, long nanos) {
    simulation
        .universe()
        .time
        .after(
            SECOND,
            () -> {
              if (simulation.height() > 5) {
                simulation.hosts().get(LATE).turnOff(nanos);
              } else {
                turnOff(simulation, nanos);
              }
            });
  }

  private static RuntimeSimulation late(@Nullable LongConsumer onRestored) {
    RuntimeSimulation[] made = {null};
    made[0] =
        simulation(
            11,
            25,
            onRestored == null
                ? null
                : line -> {
                  if (line.contains("has the state after")) {
                    onRestored.accept(made[0].universe().time.nowNanos());
                  }
                });
    made[0].universe().faults.heal();
    turnOff(made[0], 10 * SECOND);
    return made[0];
  }
}
