package io.hotshot4j.runtimesim;

import io.hotshot4j.runtimesim.mutant.RuntimeMutant;
import io.hotshot4j.sim.kit.Violation;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Properties;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Every broken runtime or storage is found out within a number of seeds. */
@DisplayName("M3 M14, B-27, C-03, C-04, C-07, C-10, C-24")
class RuntimeCanaryTest {
  /** One seed in twenty finds the one that hides best. */
  private static final int BUDGET = 160;

  private static final Path SEEDS = Path.of("src/test/resources/killing-seeds.properties");

  /** Replays the seed that is known to kill the mutant, and searches only if it no longer does. */
  @ParameterizedTest
  @EnumSource(names = "NONE", mode = EnumSource.Mode.EXCLUDE)
  @Tag("slow")
  void isCaught(RuntimeMutant mutant) throws IOException {
    Properties seeds = new Properties();
    seeds.load(new StringReader(Files.readString(SEEDS)));
    int stored = Integer.parseInt(seeds.getProperty(mutant.name(), "0"));
    if (stored > 0 && kills(mutant, stored)) {
      return;
    }
    int found =
        IntStream.rangeClosed(1, BUDGET)
            .filter(seed -> seed != stored && kills(mutant, seed))
            .findFirst()
            .orElseThrow(() -> new AssertionError(mutant + " survives " + BUDGET + " seeds"));
    System.out.printf("New killing seed for %s: %s=%d%n", SEEDS, mutant, found);
  }

  private static boolean kills(RuntimeMutant mutant, int seed) {
    RunReport report =
        mutant.needsRaises()
            ? ChangingRun.raising(ChangingRun.config(seed).with(mutant), null).report()
            : mutant.needsChanges()
                ? ChangingRun.of(ChangingRun.config(seed).with(mutant), null).report()
                : RuntimeSimulation.run(RunConfig.of(seed).with(mutant));
    Optional<Violation> violation = report.violation();
    violation.ifPresent(
        found -> System.out.printf("%s: seed %d, caught by %s%n", mutant, seed, found.checker()));
    return violation.isPresent();
  }
}
