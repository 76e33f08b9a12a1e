package io.hotshot4j.runtimesim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.runtimesim.mutant.RuntimeMutant;
import io.hotshot4j.runtimesim.node.Host;
import io.hotshot4j.sim.kit.FreshSeeds;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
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
  private static final List<Long> REGRESSIONS = List.of(1_359_072_317_105L, 1_766_293_865_001L);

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
  @Tag("slow")
  void theyComeBackWithTheRegressionSeedsAndTheFirstOnes() throws InterruptedException {
    run(
        LongStream.concat(
            REGRESSIONS.stream().mapToLong(Long::longValue), LongStream.rangeClosed(1, FAST_SEEDS)),
        null);
  }

  @Test
  @Tag("slow")
  void theyComeBackWhateverGoesWrong() throws InterruptedException {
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
  private static long run(LongStream seeds, @Nullable Consumer<String> log)
      throws InterruptedException {
    AtomicLong restored = new AtomicLong();
    List<Optional<String>> violations =
        Runs.inParallel(
            seeds.boxed().toList(),
            seed -> {
              RuntimeSimulation simulation = simulation(seed, 20, log);
              turnOff(simulation, 14 * SECOND);
              RunReport report = simulation.run();
              restored.addAndGet(simulation.restored());
              return report.violation().map(_ -> report.summary());
            });
    assertEquals(List.of(), violations.stream().flatMap(Optional::stream).toList());
    return restored.get();
  }

  /**
   * A member is off while the others decide more than they keep. Then its power fails once more, at
   * each of many moments on the way from the old chain to the snapshot.
   */
  @Test
  @Tag("slow")
  void aCrashAnywhereOnTheWayIsGoneOnFrom() throws InterruptedException {
    long[] restored = {0};
    RuntimeSimulation undisturbed =
        late(time -> restored[0] = restored[0] == 0 ? time : restored[0]);
    assertEquals(Optional.empty(), undisturbed.run().violation());
    assertTrue(restored[0] > 0, "no snapshot was needed");
    List<Optional<String>> failures =
        Runs.inParallel(
            LongStream.range(-CRASHES / 2, CRASHES / 2).boxed().toList(),
            moment -> crash(restored[0], moment * CRASH_EVERY_NANOS));
    assertEquals(List.of(), failures.stream().flatMap(Optional::stream).toList());
  }

  /** Returns what went wrong, if anything, when power was lost so long after the restore. */
  private static Optional<String> crash(long restoredNanos, long afterNanos) {
    RuntimeSimulation simulation = late(null);
    Host late = simulation.hosts().get(LATE);
    simulation.universe().time.at(restoredNanos + afterNanos, () -> late.crash(true));
    RunReport report = simulation.run();
    String when = "power lost " + afterNanos + " ns after the restore: ";
    if (report.violation().isPresent()) {
      return Optional.of(when + report.summary());
    }
    return simulation.restored() > 0 ? Optional.empty() : Optional.of(when + "nothing restored");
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
