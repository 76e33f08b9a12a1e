package io.hotshot4j.runtimesim.disks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.sim.kit.FreshSeeds;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** With the defaults and the printed advice, lost disks start no second chain. */
@Tag("slow")
class DiskLossRunTest {
  private static final int MAX_SEEDS = 40;

  @Test
  void seedsPassUntilEveryEventHasHappened() {
    Set<String> missing = new TreeSet<>(DiskLossRun.EVENTS);
    for (long seed = 1; seed <= MAX_SEEDS && !missing.isEmpty(); seed++) {
      missing.removeAll(DiskLossRun.play(seed, Mutant.NONE, _ -> {}).keySet());
    }
    assertEquals(Set.of(), missing);
  }

  @Test
  void aFreshSeedPasses() {
    assertEquals(Optional.empty(), DiskLossRun.violation(FreshSeeds.first("lost disks")));
  }

  @ParameterizedTest
  @EnumSource(names = "NONE", mode = EnumSource.Mode.EXCLUDE)
  void aMutantIsFound(Mutant mutant) {
    assertTrue(
        LongStream.rangeClosed(1, MAX_SEEDS)
            .mapToObj(seed -> DiskLossRun.violation(seed, mutant))
            .flatMap(Optional::stream)
            .anyMatch(found -> found.contains("fails: second ")));
  }
}
