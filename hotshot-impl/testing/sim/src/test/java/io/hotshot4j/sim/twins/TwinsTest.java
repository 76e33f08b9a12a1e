package io.hotshot4j.sim.twins;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import io.hotshot4j.sim.kit.Dice;
import io.hotshot4j.sim.kit.FreshSeeds;
import io.hotshot4j.sim.kit.Violation;
import io.hotshot4j.sim.mutant.Mutant;
import io.hotshot4j.sim.rounds.Members;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/**
 * Sound replicas among twins. {@code -Dtwins.views=4} tries all scenarios of that many free views,
 * {@code -Dtwins.sample=100000} so many random ones of each kind, and {@code -Dtwins.replay=FILE}
 * plays a scenario that failed. Every third random scenario runs protocol version 2; {@code
 * -Dtwins.version=2} selects it for the exhaustive run and for a replay.
 */
class TwinsTest {
  private static final int VIEWS = Integer.getInteger("twins.views", 3);
  private static final int VERSION = Integer.getInteger("twins.version", 1);
  private static final int SAMPLE = Integer.getInteger("twins.sample", 2_000);

  /** The short runs play this many scenarios of seed 1 among four, and a quarter among seven. */
  private static final int SHORT_SAMPLE = 200;

  @Test
  @Tag("slow")
  @DisplayName("B-01 I-1 I-10: one twin of four, every leader and partition of three views")
  void everySmallScenario() {
    // T-2. HS-3: leaders of two views in a row are among the scripts.
    Twins twins = new Twins(Members.of(4).withProtocolVersion(VERSION), Mutant.NONE);
    TwinsGenerator.all(VIEWS, scenario -> check(twins, scenario, VERSION));
    report("every scenario of " + VIEWS + " free views", twins);
    for (Sight sight : Sight.values()) {
      assertTrue(
          twins.sights().getOrDefault(sight, 0L) > 0 || sight == Sight.LOCK_CONFLICT,
          () -> "no scenario brings about " + sight);
    }
  }

  @Test
  @Tag("slow")
  @DisplayName(
      "B-01 B-09 B-39 I-1 I-10: one twin of four, random long scenarios with restarts and losses")
  void randomScenariosAmongFour() {
    sample(4, 1, 1, 0, SHORT_SAMPLE);
  }

  @Test
  @Tag("slow")
  @DisplayName("I-1 I-10: two twins of seven, random long scenarios with restarts and losses")
  void randomScenariosAmongSeven() {
    sample(7, 2, 1, 0, SHORT_SAMPLE / 4);
  }

  @Test
  @Tag("slow")
  void moreRandomScenariosAmongFour() {
    sample(4, 1, 1, SHORT_SAMPLE, SAMPLE);
    sample(4, 1, FreshSeeds.first("twins of 4"), 0, SAMPLE);
  }

  @Test
  @Tag("slow")
  void moreRandomScenariosAmongSeven() {
    sample(7, 2, 1, SHORT_SAMPLE / 4, SAMPLE / 4);
    sample(7, 2, FreshSeeds.first("twins of 7"), 0, SAMPLE / 4);
  }

  /** Plays the scenarios of a seed whose index is at least {@code from} and below {@code to}. */
  private static void sample(int members, int count, long seed, int from, int to) {
    if (to <= from) {
      return; // twins.sample is so small that the short runs have played them all.
    }
    Twins twins = new Twins(Members.of(members), Mutant.NONE);
    Twins committing = new Twins(Members.of(members).withProtocolVersion(2), Mutant.NONE);
    Dice dice = Dice.of(seed);
    for (int i = 0; i < to; i++) {
      TwinsScenario scenario = TwinsGenerator.random(members, count, dice);
      if (i >= from) {
        int version = i % 3 == 2 ? 2 : 1;
        check(version == 2 ? committing : twins, scenario, version);
      }
    }
    report(count + " twins of " + members + ", seed " + seed, twins);
    report("the same in version 2", committing);
    assertEquals(0, twins.decidedByCommitVotes());
    assertTrue(committing.decidedByCommitVotes() > 0, "no decision by a commit certificate");
    for (Sight sight : Sight.values()) {
      assertTrue(
          twins.sights().getOrDefault(sight, 0L) > 0, () -> "no scenario brings about " + sight);
    }
  }

  @Test
  void aScenarioReadsAsItIsWritten() {
    Dice dice = Dice.of(3);
    for (int i = 0; i < 100; i++) {
      TwinsScenario scenario = TwinsGenerator.random(7, 2, dice);
      assertEquals(scenario, TwinsScenario.parse(scenario.toString()));
    }
    assertThrows(IllegalArgumentException.class, () -> TwinsScenario.parse(""));
    assertThrows(
        IllegalArgumentException.class, () -> TwinsScenario.parse("members=4 twins=1\nleader=1"));
  }

  @Test
  @Tag("slow")
  @EnabledIfSystemProperty(named = "twins.replay", matches = ".+")
  void replay() throws IOException {
    TwinsScenario scenario =
        TwinsScenario.parse(Files.readString(Path.of(System.getProperty("twins.replay"))));
    check(
        new Twins(Members.of(scenario.members()).withProtocolVersion(VERSION), Mutant.NONE),
        scenario,
        VERSION);
  }

  private static void check(Twins twins, TwinsScenario scenario, int version) {
    twins.run(scenario).ifPresent(violation -> reportFailure(violation, scenario, version));
  }

  private static void reportFailure(Violation violation, TwinsScenario scenario, int version) {
    try {
      Path directory = Files.createDirectories(Path.of("target", "twins"));
      Path file = Files.createTempFile(directory, "failed-", ".txt");
      Files.writeString(file, scenario.toString());
      fail(
          violation.getMessage()
              + "; replay it with -Dtwins.replay="
              + file
              + " -Dtwins.version="
              + version,
          violation);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot keep " + scenario, e);
    }
  }

  private static void report(String what, Twins twins) {
    System.out.printf("twins: %s: %d scenarios, %s%n", what, twins.scenarios(), twins.sights());
  }
}
