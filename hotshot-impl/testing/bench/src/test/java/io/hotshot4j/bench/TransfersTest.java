package io.hotshot4j.bench;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.bench.Programs.Outcome;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

@EnabledOnOs(OS.LINUX)
class TransfersTest {
  @Test
  @Tag("slow")
  @Tag("slow-network")
  void measuresAMemberAndRestartsIt() {
    String arguments =
        "--members 1 --accounts 50 --window 4 --repeat 1 --warmup 0 --seconds 2 --restart 1"
            + " --history 0 --jvm=-XX:TieredStopAtLevel=1";
    Outcome outcome = Programs.run(new Transfers(), arguments.split(" "));
    assertEquals(0, outcome.exitCode(), outcome::toString);
    for (String figure :
        List.of(
            "calls/s", "CPU µs", "checks", "heights dropped per block", "restart, s until ready")) {
      String positive = "\\| " + figure + " \\| [0.]*[1-9].*";
      assertTrue(
          outcome.lines().stream().anyMatch(line -> line.matches(positive)), outcome::toString);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "--accounts, 0",
    "--members, 65",
    "--overload, -1",
    "--http, 1",
    "--database, h2",
    "--base, absent"
  })
  @Tag("slow")
  void rejectsBadOptions(String option, String value) {
    Outcome outcome = Programs.run(new Transfers(), option, value);
    assertEquals(2, outcome.exitCode());
    assertTrue(
        outcome.errors().lines().findFirst().orElseThrow().contains(option), outcome::errors);
  }

  @ParameterizedTest
  @CsvSource({
    "--accounts, 0",
    "--returning, 101",
    "--reads, 0",
    "--windows, 2",
    "--warmup, 59",
    "--base, absent"
  })
  void callsRejectsBadOptions(String option, String value) {
    Outcome outcome = Programs.run(new Calls(), option, value);
    assertEquals(2, outcome.exitCode());
    assertTrue(
        outcome.errors().lines().findFirst().orElseThrow().contains(option), outcome::errors);
  }

  @Test
  void httpStartsTheLaunchersOfEachVersion(@TempDir Path base) throws IOException {
    Programs.bench(base.resolve("hotshot-impl/testing/bench"), "");
    String printed =
        Programs.run(new Http(), "--parts=idle", "--repeat=1", "--bin=own", "--base=" + base)
            .toString();
    assertTrue(
        printed.contains("idle of the base in round 1: " + base + "/examples/bin/"), printed);
    assertTrue(printed.contains("idle in round 1: own/"), printed);
  }

  @Test
  void versionsAlternateAndArePairedByRound() {
    Comparison comparison = CommandLine.populateCommand(new Comparison(), "--base=old");
    List<String> order = new ArrayList<>();
    for (int round = 1; round <= 3; round++) {
      for (Comparison.Side side : comparison.sides(round)) {
        order.add(side.name());
        side.figures().record("rate", side.other().isPresent() ? 100 * round : 600);
      }
    }
    assertEquals(List.of("base", "new", "new", "base", "base", "new"), order);
    assertEquals(
        "| rate | 600 (600–600) | 200 (100–300) | 3.00 (2.00–6.00) |",
        comparison.table().lines().toList().get(2));
  }
}
