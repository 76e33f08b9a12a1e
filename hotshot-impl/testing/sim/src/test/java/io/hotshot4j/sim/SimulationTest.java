package io.hotshot4j.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import io.hotshot4j.sim.check.LimitsChecker.Coverage;
import io.hotshot4j.sim.kit.FreshSeeds;
import io.hotshot4j.sim.plan.FaultKind;
import io.hotshot4j.sim.plan.Restriction;
import io.hotshot4j.sim.plan.SimConfig;
import io.hotshot4j.sim.soak.FailureFile;
import io.hotshot4j.sim.soak.Soak;
import io.hotshot4j.sim.soak.Tally;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Sound replicas under everything that can go wrong, on networks of 1 to 18 members. The fast tier
 * runs the first seeds; the slow tier runs the rest up to {@code -Dsim.seeds=...}, and as many
 * fresh ones. Members change in a third of the fresh seeds, and in a few fixed ones that have every
 * kind of fault at a boundary. Three fresh seeds in seven start with protocol version 2.
 */
class SimulationTest {
  private static final int SEEDS = Integer.getInteger("sim.seeds", 120);
  private static final int FAST_SEEDS = 4;

  /** Seeds up to this one run twice, which covers every size of network. */
  private static final int REPEATED_SEEDS = 20;

  /** Between them, these replace all members and raise the version in both availability modes. */
  private static final List<Long> CHANGING_SEEDS = List.of(7L, 45L);

  /** The first of the seeds that raise the limits, above those that run twice. */
  private static final long RAISING_SEED = 101;

  private static final int THREADS = 2;
  private static final Path FAILURES = Path.of("target", "sim-failures");

  @Test
  @Tag("slow")
  void seedsOfAllFaultsViolateNothing() throws InterruptedException, IOException {
    // B-02, B-36, B-37, B-38, N-03, N-04, N-06, N-17, N-18, J-12, J-13, HS-27, T-7, T-8: each of
    // these faults has struck.
    long fresh = FreshSeeds.first("simulation");
    System.out.printf(
        "simulating seeds %d..%d and %d..%d%n", FAST_SEEDS + 1, SEEDS, fresh, fresh + SEEDS - 1);
    Tally tally = new Tally();
    List<SimReport> reports =
        Runs.inParallel(
            Stream.of(
                    LongStream.rangeClosed(FAST_SEEDS + 1, SEEDS).mapToObj(SimConfig::swarm),
                    LongStream.rangeClosed(1, REPEATED_SEEDS).mapToObj(SimConfig::swarmWithChanges),
                    raising(),
                    LongStream.range(fresh, fresh + SEEDS).mapToObj(Soak::mixed))
                .flatMap(Function.identity())
                .toList(),
            THREADS,
            tally::add);
    System.out.println(tally.line());
    System.out.print(tally.faultTable());
    failOnViolation(reports);
    for (FaultKind kind : FaultKind.values()) {
      assertTrue(tally.faults().getOrDefault(kind, 0L) > 0, "no " + kind + " in the whole run");
    }
    assertAllViewsRan(reports);
    long ahead = reports.stream().mapToLong(SimReport::payloadsAhead).sum();
    System.out.println(ahead + " payloads were sent before their parent was certified");
    assertTrue(ahead > 0, "views never overlap");
    assertReproducible(reports);
  }

  /** Every seed that ever found something. */
  @Test
  @Tag("slow")
  void seedsThatOnceFailedDoNotFailAgain() throws InterruptedException, IOException {
    failOnViolation(Runs.inParallel(regressions(), THREADS, _ -> {}));
  }

  /** I-17: otherwise no failure could be looked at twice. */
  @Test
  @Tag("slow")
  void firstSeedsViolateNothingAndGiveTheSameTraceTwice() throws InterruptedException, IOException {
    List<SimConfig> configs =
        LongStream.rangeClosed(1, FAST_SEEDS).mapToObj(SimConfig::swarm).toList();
    List<SimReport> first = Runs.inParallel(configs, THREADS, _ -> {});
    failOnViolation(first);
    assertAllViewsRan(first);
    assertReproducible(first);
  }

  @Test
  @Tag("slow")
  void membersChangeUnderFaultsAndGiveTheSameTraceTwice() throws InterruptedException, IOException {
    List<SimConfig> configs = CHANGING_SEEDS.stream().map(SimConfig::swarmWithChanges).toList();
    List<SimReport> reports = Runs.inParallel(configs, THREADS, _ -> {});
    failOnViolation(reports);
    assertAllViewsRan(reports);
    for (SimReport report : reports) {
      assertEquals(
          report.struck().get(FaultKind.EPOCH_END),
          report.faults().get(FaultKind.EPOCH_END),
          report::summary);
    }
    assertEquals(traces(reports), traces(Runs.inParallel(configs, THREADS, _ -> {})));
  }

  @Test
  @Tag("slow")
  void dispersedNetworksSwitchToVersion3AndEndFurtherEpochs()
      throws InterruptedException, IOException {
    List<SimConfig> configs =
        Stream.of(10, 20, 22)
            .map(seed -> SimConfig.swarmWithChanges(seed).withProtocolVersion(2))
            .toList();
    List<SimReport> reports = Runs.inParallel(configs, THREADS, _ -> {});
    failOnViolation(reports);
    for (SimReport report : reports) {
      assertTrue(
          report.config().dispersed() && report.summary().contains("version 3"), report::summary);
      assertEquals(4, report.faults().getOrDefault(FaultKind.EPOCH_END, 0L), report::summary);
    }
  }

  @Test
  @Tag("slow")
  void limitsRiseUnderEveryAttackOnThem() throws InterruptedException, IOException {
    Tally tally = new Tally();
    List<SimReport> reports = Runs.inParallel(raising().toList(), THREADS, tally::add);
    failOnViolation(reports);
    tally
        .faults()
        .forEach((kind, count) -> assertTrue(count > 0 || !kind.isAboutLimits(), "no " + kind));
    for (boolean dispersed : List.of(false, true)) {
      assertEquals(
          EnumSet.allOf(Coverage.class),
          reports.stream()
              .filter(report -> report.config().dispersed() == dispersed)
              .flatMap(report -> report.limits().keySet().stream())
              .collect(Collectors.toSet()),
          "dispersed: " + dispersed);
    }
  }

  private static Stream<SimConfig> raising() {
    return LongStream.range(RAISING_SEED, RAISING_SEED + 24)
        .mapToObj(seed -> SimConfig.swarmWithChanges(seed).withRaises());
  }

  /** One network switches to version 2, and the other starts with it. */
  @Test
  void commitVotesDecideUnderEveryAttackOnThem() throws InterruptedException, IOException {
    List<SimConfig> configs =
        List.of(
            SimConfig.swarmWithChanges(20),
            SimConfig.swarm(24).withViews(30).withProtocolVersion(2));
    Tally tally = new Tally();
    List<SimReport> reports = Runs.inParallel(configs, THREADS, tally::add);
    failOnViolation(reports);
    for (SimReport report : reports) {
      assertTrue(report.faults().getOrDefault(FaultKind.COMMIT_DECISION, 0L) > 0, report::summary);
    }
    tally
        .faults()
        .forEach(
            (kind, count) -> assertTrue(count > 0 || !kind.isAboutCommitVotes(), "no " + kind));
    assertReproducible(reports);
  }

  @Test
  void theRestrictionCarriesTheProtocolVersion() {
    SimConfig plain = SimConfig.of(1, 4);
    SimConfig second = plain.withProtocolVersion(2);
    assertEquals(1, plain.protocolVersion());
    assertEquals(
        2, plain.with(Restriction.parse(second.restriction().toString())).protocolVersion());
    assertEquals(1, second.withProtocolVersion(1).protocolVersion());
    assertThrows(IllegalArgumentException.class, () -> plain.withProtocolVersion(3));
  }

  /** The replay command and the file of a failing run know only the restriction. */
  @Test
  void theRestrictionCarriesTheChanges() {
    SimConfig plain = SimConfig.of(1, 4).withViews(5);
    SimConfig changing = plain.withChanges(2);
    assertEquals(changing, plain.with(Restriction.parse(changing.restriction().toString())));
    assertEquals(2, endedEpochs(changing));
    assertEquals(
        0, endedEpochs(changing.with(changing.restriction().without(FaultKind.EPOCH_END))));
    assertEquals(
        Simulation.run(plain).traceHash(), Simulation.run(plain.withChanges(0)).traceHash());
    assertThrows(IllegalArgumentException.class, () -> plain.withChanges(-1));
  }

  private static long endedEpochs(SimConfig config) {
    return Simulation.run(config).faults().getOrDefault(FaultKind.EPOCH_END, 0L);
  }

  /** Different seeds have different traces, and the first seeds have the same trace again. */
  private static void assertReproducible(List<SimReport> reports) throws InterruptedException {
    List<SimReport> first =
        reports.stream().filter(report -> report.config().seed() <= REPEATED_SEEDS).toList();
    List<SimConfig> configs = first.stream().map(SimReport::config).toList();
    assertEquals(traces(first), traces(Runs.inParallel(configs, THREADS, _ -> {})));
    assertEquals(first.size(), traces(first).stream().distinct().count());
  }

  private static List<String> traces(List<SimReport> reports) {
    return reports.stream().map(SimReport::traceHash).toList();
  }

  private static void assertAllViewsRan(List<SimReport> reports) {
    reports.forEach(
        report -> assertTrue(report.views() >= report.config().views(), report::summary));
  }

  private static void failOnViolation(List<SimReport> reports) throws IOException {
    for (SimReport report : reports) {
      if (report.violation().isPresent()) {
        fail(report.summary() + "\n  written to " + FailureFile.write(FAILURES, report));
      }
    }
  }

  /**
   * Lines of seed, number of members and restriction, followed by a remark. The restriction is
   * {@code all} for none, and starts with {@code dispersed} if payloads are dispersed.
   */
  private static List<SimConfig> regressions() throws IOException {
    try (InputStream stream =
            Objects.requireNonNull(
                SimulationTest.class.getResourceAsStream("regression-seeds.txt"));
        BufferedReader lines =
            new BufferedReader(new InputStreamReader(stream, StandardCharsets.UTF_8))) {
      return lines
          .lines()
          .filter(line -> !line.isBlank() && !line.startsWith("#"))
          .map(line -> line.strip().split("\\s+", 4))
          .map(words ->
              SimConfig.of(Long.parseLong(words[0]), Integer.parseInt(words[1]))
                  .withDispersal(words[2].startsWith("dispersed"))
                  .with(Restriction.parse(words[2].replaceFirst("^(all|dispersed),?", ""))))
          .toList();
    }
  }
}
