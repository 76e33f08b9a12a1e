package io.hotshot4j.runtimesim;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotshot4j.sim.kit.FreshSeeds;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Whole nodes that raise their limits under all faults, with and without a DA committee. */
@Tag("slow")
class RaisingLimitsTest {
  /** Fewer seeds are needed, but which ones changes with the code. */
  private static final int MAX_SEEDS = 120;

  @Test
  void theFirstSeedsPassAndReachEveryCase() {
    Set<String> missing = new TreeSet<>(RaisingSoak.cases());
    for (long seed = 1; seed <= MAX_SEEDS && !missing.isEmpty(); seed++) {
      missing.removeAll(RaisingSoak.play(seed, null).keySet());
      System.out.println("After seed " + seed + ", these have not occurred: " + missing);
    }
    assertEquals(Set.of(), missing);
  }

  @Test
  void freshSeedsPass() {
    long first = FreshSeeds.first("raising limits");
    LongStream.range(first, first + 8).forEach(seed -> RaisingSoak.play(seed, null));
  }

  @Test
  void aSeedGivesTheSameTraceTwice() {
    assertEquals(ChangingRun.raising(1), ChangingRun.raising(1));
  }
}
