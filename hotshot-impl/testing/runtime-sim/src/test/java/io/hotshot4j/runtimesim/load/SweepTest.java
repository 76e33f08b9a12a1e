package io.hotshot4j.runtimesim.load;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Compares whole scenarios with their recorded results, which {@code -Dgolden.update=true}
 * rewrites. {@code -Dsweep.first=S} and {@code -Dsweep.seeds=N} run other seeds, and only print the
 * results.
 */
@Tag("slow")
class SweepTest {
  private static final Path FILE = Path.of("src/test/resources/sweep.txt");
  private static final long SEEDS = 160;

  @Test
  void theFixedSeedsCoverEveryValueOfEveryDimension() {
    Set<String> missing = new TreeSet<>();
    scenarios(1, SEEDS).forEach(each -> missing.addAll(each.choices));
    scenarios(1, SEEDS).forEach(each -> each.drawn.forEach(missing::remove));
    assertEquals(Set.of(), missing);
  }

  @Test
  void noSeedIsWorseThanRecorded() throws IOException {
    var scenarios = scenarios(Long.getLong("sweep.first", 1), Long.getLong("sweep.seeds", SEEDS));
    List<SweepResult> results = new ArrayList<>();
    List<SweepResult> withBad = new ArrayList<>();
    List<SweepResult> withoutBad = new ArrayList<>();
    System.out.println("Seeds from " + scenarios.getFirst().seed);
    for (SweepScenario scenario : scenarios) {
      SweepResult result = SweepRun.run(scenario);
      System.out.println(result);
      results.add(result);
      (scenario.badCount > 0 ? withBad : withoutBad).add(result);
    }
    System.out.printf(
        "Sweep: %s pass; %s without bad transactions, %s with them; %d ready through a stall%n",
        passed(results),
        passed(withoutBad),
        passed(withBad),
        results.stream().filter(SweepResult::readyInStall).count());
    if (Long.getLong("sweep.first") != null || Long.getLong("sweep.seeds") != null) {
      return;
    } else if (Boolean.getBoolean("golden.update")) {
      Files.writeString(FILE, results.stream().map(it -> it + "\n").collect(Collectors.joining()));
    }
    List<SweepResult> recorded = Files.readAllLines(FILE).stream().map(SweepResult::parse).toList();
    String advice = FILE + ": if that is meant, -Dgolden.update=true";
    assertEquals(recorded.size(), results.size(), advice);
    StringBuilder worse = new StringBuilder();
    for (int i = 0; i < results.size(); i++) {
      String lines = ":\nwas " + recorded.get(i) + "\nnow " + results.get(i) + "\n";
      results.get(i).regressionFrom(recorded.get(i)).ifPresent(how -> worse.append(how + lines));
    }
    assertEquals("", worse.toString(), advice);
  }

  private static List<SweepScenario> scenarios(long first, long count) {
    return LongStream.range(first, first + count).mapToObj(SweepScenario::new).toList();
  }

  private static String passed(List<SweepResult> results) {
    return results.stream().filter(SweepResult::passed).count() + " of " + results.size();
  }
}
