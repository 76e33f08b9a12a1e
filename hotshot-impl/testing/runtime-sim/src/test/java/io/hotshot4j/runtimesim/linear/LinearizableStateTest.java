package io.hotshot4j.runtimesim.linear;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.hotshot4j.runtimesim.kit.Fault;
import io.hotshot4j.runtimesim.linear.Clients.Variant;
import io.hotshot4j.sim.kit.FreshSeeds;
import io.hotshot4j.sim.kit.Violation;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Histories of whole nodes under crashes, partitions, a Byzantine member, a change of epoch and
 * upgrades. {@code -Dlinear.seeds} and {@code -Dlinear.first} choose the seeds of {@link
 * #freshSeeds}, and {@code -Dlinear.log=true} prints each step.
 */
class LinearizableStateTest {
  /** Further seeds run while an event is missing, so that a change of timing fails no test. */
  private static final int MAX_EXTRA_SEEDS = 40;

  @Test
  @Tag("slow")
  void fixedSeeds() {
    run(5, 2);
  }

  @Test
  @Tag("slow")
  void freshSeeds() {
    long first = Long.getLong("linear.first", FreshSeeds.first("linearizable state"));
    run(first, Integer.getInteger("linear.seeds", 10));
  }

  /** The backend fails right after a snapshot is stored, while a retry waits at that node. */
  @Test
  @Tag("slow")
  void aRetryLearnsOfASnapshotWhoseRestoreFailedLate() {
    run(1_321_839_437_006L, 1, false);
  }

  /** The acknowledgement of the flush that precedes a restore is lost. */
  @Test
  @Tag("slow")
  void aFailedFlushDoesNotPreventLaterRestores() {
    run(1_258_550_201_004L, 1);
  }

  @Test
  @Tag("slow")
  void theRegimeMatchesTheStateIfTheFlushOfASwitchFails() {
    run(860_466_141_002L, 1);
  }

  /** The node has fallen behind, so no further block would stop it. */
  @Test
  @Tag("slow")
  void aFailedFlushStopsTheNode() {
    run(5_000_205L, 1);
  }

  /** Both twins stop for good before the change of members, which then waits out its patience. */
  @Test
  @Tag("slow")
  void theMembersChangeWithoutAMemberThatStaysDown() {
    run(1_453_342_335_005L, 1, false);
  }

  @Test
  @Tag("slow")
  void aSeedRepeats() {
    assertEquals(trace(1), trace(1));
  }

  /** Two seeds in 7 raise their limits. The seeds above that once failed are not among them. */
  private static boolean raises(long seed) {
    return seed % 7 == 2 || seed % 7 == 3;
  }

  private static String trace(long seed) {
    Cluster cluster = new Cluster(seed, raises(seed), Variant.CORRECT, null);
    cluster.play();
    return cluster.universe.trace + " " + cluster.clients.history;
  }

  @ParameterizedTest
  @Tag("slow")
  @EnumSource(names = {"LOCAL_READS", "RETRIES_AS_NEW_REQUESTS"})
  void aWrongClientFailsTheChecker(Variant variant) {
    Violation found =
        assertThrows(Violation.class, new Cluster(1, false, variant, null)::play, "seed 1");
    assertEquals(Linearizability.NAME, found.checker(), found::getMessage);
  }

  /** Requires every event, except in the replay of a single seed. */
  private static void run(long first, int seeds) {
    run(first, seeds, true);
  }

  private static void run(long first, int seeds, boolean backendsLag) {
    System.out.println("seeds from " + first);
    Map<String, Long> counts = new TreeMap<>();
    List<Long> failed = new ArrayList<>();
    long operations = 0;
    long blocks = 0;
    long limit = first + seeds + (seeds > 1 ? MAX_EXTRA_SEEDS : 0);
    long seed = first;
    for (;
        seed < first + seeds || seed < limit && failed.isEmpty() && !missing(counts).isEmpty();
        seed++) {
      Cluster cluster =
          new Cluster(
              seed,
              raises(seed),
              Variant.CORRECT,
              Boolean.getBoolean("linear.log") ? System.out::println : null);
      cluster.backendsLag = backendsLag;
      try {
        cluster.play();
      } catch (RuntimeException e) {
        // Failure policy: reported with its seed, and the other seeds still run.
        failed.add(seed);
        System.out.print("seed " + seed + ": ");
        e.printStackTrace(System.out);
      }
      operations += cluster.clients.history.size();
      blocks += cluster.chain.size();
      cluster.universe.notes().forEach((name, count) -> counts.merge(name, count, Long::sum));
      Map<Fault, Long> injected = cluster.universe.faults.injected();
      Cluster.FAULTS.forEach(
          kind -> counts.merge(kind.name(), injected.getOrDefault(kind, 0L), Long::sum));
    }
    System.out.printf(
        "%d seeds, %d operations, %d blocks, %d failed seeds%n%s%n",
        seed - first, operations, blocks, failed.size(), counts);
    assertEquals(
        List.of(),
        failed,
        "replay one with: mvn -pl :hotshot-runtime-sim -am test -Dtest=LinearizableStateTest#freshSeeds"
            + " -Dsurefire.failIfNoSpecifiedTests=false -Dlinear.seeds=1 -Dlinear.first=SEED");
    if (seeds > 1) {
      assertEquals(List.of(), missing(counts), "these never occurred");
    }
  }

  private static List<String> missing(Map<String, Long> counts) {
    return Stream.concat(Stream.of(Event.values()), Cluster.FAULTS.stream())
        .map(Object::toString)
        .filter(name -> counts.getOrDefault(name, 0L) == 0)
        .toList();
  }
}
