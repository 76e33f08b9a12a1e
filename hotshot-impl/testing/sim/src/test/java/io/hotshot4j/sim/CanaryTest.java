package io.hotshot4j.sim;

import static org.junit.jupiter.api.Assertions.assertAll;

import io.hotshot4j.sim.kit.Violation;
import io.hotshot4j.sim.mutant.Mutant;
import io.hotshot4j.sim.plan.SimConfig;
import java.util.EnumSet;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Every broken replica is found out within a number of seeds, in small networks. */
class CanaryTest {
  private static final int BUDGET = Integer.getInteger("sim.mutantSeeds", 240);

  @Test
  @DisplayName("M1 M2 M3 M4 M5 M6 M8 M9 M10 M11 M12 M13 M14: all mutants die")
  @Tag("slow")
  void allMutantsDie() {
    assertAll(
        EnumSet.complementOf(EnumSet.of(Mutant.NONE)).stream()
            .map(mutant ->
                () ->
                    KillingSeeds.assertKilled(
                        "canary." + mutant, BUDGET, seed -> kills(mutant, seed))));
  }

  private static boolean kills(Mutant mutant, int seed) {
    SimConfig config =
        config(mutant, seed).with(mutant).withProtocolVersion(mutant.isAboutCommitVotes() ? 2 : 1);
    Optional<Violation> violation = Simulation.run(config).violation();
    violation.ifPresent(
        found -> System.out.printf("%s: seed %d, caught by %s%n", mutant, seed, found.checker()));
    return violation.isPresent();
  }

  private static SimConfig config(Mutant mutant, int seed) {
    if (mutant.isAboutLimits()) {
      return SimConfig.swarmWithChanges(seed).withRaises();
    }
    if (!mutant.isAboutEpochs()) {
      return SimConfig.of(seed, seed % 3 == 0 ? 7 : 4).withDispersal(mutant.isAboutDispersal());
    }
    SimConfig config = SimConfig.swarmWithChanges(seed);
    // This one halts the network, which takes far longer to establish before healing than after.
    return mutant == Mutant.READINESS_UNCHECKED ? config.withViews(1) : config;
  }
}
