package io.hotshot4j.runtimesim.committee;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.hotshot4j.runtimesim.internal.rollup.Scenes;
import io.hotshot4j.sim.kit.Violation;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class CommitteeSimulationTest {
  /** Searches need only a few seeds, but which ones changes with the code. */
  private static final int MAX_SEEDS = 60;

  @Test
  void theFirstSeedsPassAndHaveEveryEvent() {
    Set<String> missing = new TreeSet<>(CommitteeSoak.events());
    for (long seed = 1; seed <= MAX_SEEDS && !missing.isEmpty(); seed++) {
      missing.removeAll(CommitteeSoak.play(seed, Mutant.NONE, _ -> {}).keySet());
      System.out.println("After seed " + seed + ", these have not occurred: " + missing);
    }
    assertEquals(Set.of(), missing);
  }

  /**
   * In this seed, a peer's download keeps old blocks in the log until the chain has slowed down.
   */
  @Test
  void aSlowChainIsPruned() {
    CommitteeSoak.play(7_100_097, Mutant.NONE, _ -> {});
  }

  @ParameterizedTest
  @ValueSource(ints = {100, 101})
  void aFreshSeedPassesAndReplaysExactly(int offset) {
    long seed = Scenes.SEED + offset;
    List<String> first = new ArrayList<>();
    List<String> second = new ArrayList<>();
    System.out.println("Seed " + seed + ": " + CommitteeSoak.play(seed, Mutant.NONE, first::add));
    CommitteeSoak.play(seed, Mutant.NONE, second::add);
    assertEquals(first, second, "seed " + seed);
  }

  @ParameterizedTest
  @EnumSource(names = "NONE", mode = EnumSource.Mode.EXCLUDE)
  void aMutantViolatesItsProperty(Mutant mutant) {
    AssertionError failure =
        assertThrows(
            AssertionError.class,
            () ->
                LongStream.rangeClosed(1, MAX_SEEDS)
                    .forEach(seed -> CommitteeSoak.play(seed, mutant, _ -> {})));
    System.out.println(mutant + ": " + failure.getMessage());
    assertEquals(mutant.property, assertInstanceOf(Violation.class, failure.getCause()).checker());
  }
}
