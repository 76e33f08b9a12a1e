package io.hotshot4j.bench;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.bench.Programs.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@EnabledOnOs(OS.LINUX)
class HeadlineTest {
  private static final String README = "README.md";
  private static final String RESULTS = "doc/reference/performance.md";
  private static final String PAGE =
      "before\n" + HeadlineReport.BEGIN + "stale\n" + HeadlineReport.END + "after\n";

  @TempDir private Path root;
  private final StringBuilder saved = new StringBuilder();

  @BeforeEach
  void writePages() throws IOException {
    Files.createDirectories(root.resolve(RESULTS).getParent());
    Files.writeString(root.resolve(README), PAGE);
    Files.writeString(root.resolve(RESULTS), PAGE);
  }

  private void threeRounds() {
    allStarts(3);
    saved.append("0\tMachine\ta laptop\n");
    rounds("memory: tx/s", 90_000, 100_000, 120_000);
    rounds("aeronMemory: tx/s", 100_000, 50_000, 80_000);
    rounds("mesh: tx/s", 81_000, 90_000, 108_000);
    rounds("durable: tx/s", 60_000, 60_000, 60_000);
    rounds("noFlags: tx/s", 45_000, 45_000, 45_000);
    rounds("state: calls/s", 2_000, 2_500, 4_000);
    rounds("aeronDurable: tx/s", 75_000, 75_000, 75_000);
    rounds("defaults: batches, tx/s", 30_000, 30_000, 30_000);
    rounds("tls: tx/s", 72_000, 80_000, 96_000);
    rounds("state: CPU µs", 250, 250, 250);
    rounds("state: anvil's CPU µs", 500, 500, 500);
    rounds("defaults: single, tx/s", 9_000, 9_000, 9_000);
    rounds("etcd: single, tx/s", 3_000, 3_000, 3_000);
    rounds("defaults: lone, p50 ms", 9, 9, 9);
    rounds("defaults: 100 a second, p50 ms", 80, 80, 80);
    rounds("etcd: 100 a second, p50 ms", 2, 2, 2);
    rounds("memory: JIT %", 1, 10, 30);
    rounds("aeronMemory: JIT %", 1, 1, 1);
    rounds("state: JIT %", 1, 9, 30);
    rounds("defaults: 100 a second, JIT %", 5, 5, 5);
    rounds("embedded: 100 a second, JIT %", 40, 40, 40);
    rounds("embedded: one in flight, p50 ms", 7, 7, 7);
    rounds("jraftAlone: p50 ms", 2, 2, 2);
    rounds("jraft: tx/s", 30_000, 30_000, 30_000);
    rounds("etcd: lone, p50 ms", 3, 3, 3);
    rounds("etcd: other load, %", 0, 1, 2);
    Stream.of(Start.values()).forEach(start -> rounds(start.key("duration, s"), 1, 1, 1));
  }

  private void allStarts(int rounds) {
    saved.append("0\tRounds\t" + rounds + "\n0\tStarts\t");
    saved.append(
        Stream.of(Start.values()).map(Start::name).collect(Collectors.joining(",", "", "\n")));
  }

  private void rounds(String name, double... values) {
    for (int i = 0; i < values.length; i++) {
      saved.append(new Samples().add(i + 1, name, values[i]));
    }
  }

  @Test
  void theReadmeGetsTheMediansOfWarmJvmsBetweenItsMarkers() throws IOException {
    threeRounds();
    String expected =
        """
        before
        %s
        | Load | hotshot4j | For comparison |
        |---|---|---|
        | Rollup, wallet calls over HTTP | 2,500 calls/s | – |
        | – CPU time per call and member | 250 µs | 500 µs (anvil, one node) |
        | Engine, in memory | 100,000 tx/s | 80,000 tx/s (Aeron Cluster) |
        | Engine, synced to disk | 60,000 tx/s | 75,000 tx/s (Aeron Cluster) |
        | Sequencer, one transaction per request | 9,000 tx/s | 3,000 tx/s (etcd) |
        | Sequencer, latency when idle | 9.0 ms | 3.0 ms (etcd) |
        | Sequencer, latency at 100 tx/s | 80 ms | 2.0 ms (etcd) |

        Medians of undisturbed, interleaved starts (3 each), after a warm-up, on a laptop.

        %safter
        """
            .formatted(HeadlineReport.BEGIN, HeadlineReport.END);
    for (int i = 0; i < 2; i++) {
      assertEquals(0, render().exitCode());
      assertEquals(expected, read(README));
    }
  }

  @Test
  void theReadmeRoundsTheFullResultsToTwoDigits() throws IOException {
    allStarts(1);
    rounds("memory: tx/s", 124_800);
    rounds("aeronMemory: tx/s", 99_700);
    rounds("defaults: 100 a second, p50 ms", 14.46); // The full results show 14.5.
    rounds("etcd: 100 a second, p50 ms", 0.953);
    render();
    assertContains(read(README), "| 120,000 tx/s | 100,000 tx/s (Aeron Cluster) |");
    assertContains(read(README), "latency at 100 tx/s | 15 ms | 0.95 ms (etcd) |");
  }

  @Test
  void aRunWithoutWarmJvmsKeepsItsFullResults() throws IOException {
    allStarts(1);
    rounds("memory: tx/s", 5_000);
    rounds("memory: JIT %", 11);
    render();
    assertContains(read(README), "The JVMs were not warm");
    assertContains(read(RESULTS), "in memory | 5,000 |");
  }

  @Test
  void ratiosAreOfMediansWithTheRangeOfTheRounds() throws IOException {
    threeRounds();
    render();
    assertContains(
        read(RESULTS),
        """
        | A wallet's call, CPU time | anvil | 0.500 (0.500–0.500) |
        | Engine in memory, tx/s | Aeron Cluster | 1.25 (0.900–2.00) |
        | Engine durable, tx/s | Aeron Cluster | 0.800 (0.800–0.800) |
        | Engine over the encrypted CDN, tx/s | The plain CDN | 0.800 (0.800–0.800) |
        | Engine over the TLS mesh, tx/s | The plain CDN | 0.900 (0.900–0.900) |
        | Engine, no JVM flags, tx/s | Tuned flags | 0.750 (0.750–0.750) |
        | Batches, tx/s | The durable engine | 0.500 (0.500–0.500) |
        | Single requests, tx/s | etcd | 3.00 (3.00–3.00) |
        | A lone transaction, ms | etcd | 3.00 (3.00–3.00) |
        | Engine durable, tx/s | SOFAJRaft | 2.00 (2.00–2.00) |
        | One in flight, ms | SOFAJRaft | 3.50 (3.50–3.50) |
        """);
    assertContains(read(RESULTS), "| calls/s | 2,500 (2,000–4,000) |");
    assertContains(read(RESULTS), "| One in flight, p50 ms | – | 7.00 (7.00–7.00) |");
    assertContains(read(RESULTS), "| – JIT % | 5.00 (5.00–5.00) | 40.0 (40.0–40.0) | – |");
    assertFalse(read(RESULTS).contains("**"), "no warning");
    rounds("mesh: other load, %", 0, 6, 0);
    render();
    assertContains(
        read(RESULTS), "**Other load reached 6.00 % of the machine:** Engine over the TLS mesh");
  }

  @Test
  void theReadmeLeavesOutDisturbedStarts() throws IOException {
    threeRounds();
    rounds("memory: other load, %", 0, 6, 6);
    rounds("aeronMemory: other load, %", 6, 0, 6);
    rounds("durable: other load, %", 6, 6, 6);
    render();
    assertContains(
        read(README), "| Engine, in memory | 90,000 tx/s | 50,000 tx/s (Aeron Cluster) |");
    assertContains(read(README), "(up to 3 each)");
    assertFalse(read(README).contains("synced to disk"), read(README));
  }

  @Test
  void theResultsHaveOnlyTheChosenStarts() throws IOException {
    Programs.bench(root.resolve("hotshot-impl/testing/bench"), "rate=2000");
    assertEquals(0, headline("--repeat=1", "--starts=memory,aeronMemory").exitCode());
    assertContains(read(RESULTS), "| Engine in memory, tx/s | Aeron Cluster | 1.00 |");
    assertFalse(
        read(RESULTS).contains("SOFAJRaft") || read(RESULTS).contains("missing"), read(RESULTS));
  }

  @Test
  void aPeerThatWasNotWarmGetsNoRatio() throws IOException {
    threeRounds();
    rounds("aeronMemory: JIT %", 20, 20, 20);
    render();
    assertContains(read(RESULTS), "in memory, tx/s | Aeron Cluster | None: it was not warm |");
    assertContains(read(README), "| 100,000 tx/s | Not warm (Aeron Cluster) |");
  }

  @Test
  void theReadmeSaysThatEveryStartOfAPeerWasDisturbed() throws IOException {
    threeRounds();
    rounds("aeronDurable: other load, %", 9, 9, 9);
    render();
    assertContains(read(README), "| 60,000 tx/s | No undisturbed start (Aeron Cluster) |");
  }

  @Test
  void theReadmeKeepsALatencyWhateverTheCompilersShare() throws IOException {
    threeRounds();
    rounds("defaults: lone, JIT %", 25, 25, 25);
    render();
    assertContains(read(README), "latency when idle | 9.0 ms | 3.0 ms (etcd) |");
  }

  @Test
  void onlyValuesOfOneRoundArePaired() {
    Samples samples = Samples.parse("1\ta\t10\n2\ta\t30\n2\tb\t10\n3\tb\t10\n");
    assertEquals(new Ratio(2, List.of(3.0)), samples.ratio("a", "b"));
  }

  @Test
  void anInterruptedRunIsRenderedWithoutItsLastLine() throws IOException {
    allStarts(5);
    saved.append("1\tmemory: tx/s\t5000\n1\tmesh: tx/s\t4");
    assertEquals(1, render().exitCode());
    assertContains(read(README), "| Engine, in memory | 5,000 tx/s | – (Aeron Cluster) |");
    assertContains(read(README), "(up to 5 each)");
    assertContains(read(RESULTS), "| Engine over the TLS mesh, tx/s | The plain CDN | – |");
  }

  @Test
  void aFailedStartCostsOnlyItsOwnFigures() throws IOException {
    Programs.bench(
        root.resolve("hotshot-impl/testing/bench"),
        """
        case "$* $HOTSHOT_BENCH_PEER_JVM_OPTIONS" in
          *mesh*) exit 1 ;;
          *aeron*-Xmx*) rate=2000 ;;
          *) rate=3000 ;;
        esac\
        """);
    Outcome outcome = headline("--repeat=2", "--starts=mesh,defaults,memory,aeronMemory");
    assertEquals(1, outcome.exitCode());
    assertContains(outcome.toString(), "No result: mesh in round 2");
    assertContains(outcome.toString(), "No result: defaults in round 1");
    String results = read(RESULTS);
    assertContains(results, "| Aeron Cluster | 1.50 (1.50–1.50) |");
    assertContains(results, "**Starts are missing:** Engine over the TLS mesh, in memory (0 of 2)");

    writePages();
    headline("--render", samplesOfTheRun().toString());
    assertEquals(results, read(RESULTS));
  }

  @Test
  void aResumedRunRepeatsOnlyDisturbedAndMissingStarts() throws IOException {
    Path bench = root.resolve("hotshot-impl/testing/bench");
    Programs.bench(bench, "exit 1");
    headline("--repeat=3", "--starts=memory");
    rounds("memory: tx/s", 1000, 9000);
    rounds("memory: other load, %", 5, 66);
    String resume =
        "--resume="
            + Files.writeString(samplesOfTheRun(), saved + "3\tcut off", StandardOpenOption.APPEND);
    assertRefused(headline("--repeat=2", resume), "its command is `headline --repeat 3");

    headline("--repeat=3", "--starts=memory", resume);
    assertContains(read(RESULTS), "(5.00–66.0)"); // A failed repetition leaves the start disturbed.

    Programs.bench(bench, "rate=2000");
    headline("--repeat=3", "--starts=memory", resume);
    assertContains(read(RESULTS), "in memory | 2,000 (1,000–2,000) |");
    assertContains(read(RESULTS), "| Starts repeated with `--resume` | 2 |");
  }

  private Path samplesOfTheRun() throws IOException {
    try (Stream<Path> files = Files.list(root.resolve("target/headline"))) {
      return files.findFirst().orElseThrow();
    }
  }

  @Test
  void aStartThatWouldEndTooLateIsSkipped() {
    Outcome outcome = headline("--repeat=1", "--starts=memory", "--minutes=1", "--warmup=60");
    assertContains(outcome.toString(), "memory in round 1: skipped");
  }

  @Test
  void theDefaultTimeLimitFitsAllRoundsWithAQuarterToSpare() {
    Headline headline = new Headline();
    long minutes = headline.expected(headline.starts).multipliedBy(headline.repeat).toMinutes();
    assertTrue(minutes * 5 / 4 <= headline.minutes, minutes + " minutes");
  }

  @Test
  void oneEngineStartsWithoutFlags() throws IOException {
    Programs.bench(
        root.resolve("hotshot-impl/testing/bench"),
        "case $HOTSHOT_BENCH_JVM_OPTIONS in none) rate=1000 ;; *) rate=4000 ;; esac");
    headline("--repeat=1", "--starts=durable,noFlags");
    assertContains(read(RESULTS), "| Tuned flags | 0.250 |");
  }

  @Test
  void badInputChangesNothing() throws IOException {
    assertRefused(headline("--http-warmup=-1"), "--http-warmup must be at least 0");
    assertRefused(headline("--seconds=0"), "--seconds must be at least 1");
    assertRefused(headline("--render", root.resolve("absent").toString()), "absent");
    assertRefused(render(), "has no samples");
    saved.append("# A page\n");
    assertRefused(render(), "expected round, name and value");
    Files.writeString(root.resolve(RESULTS), "no markers\n");
    assertRefused(headline("--starts=memory"), "performance.md must have the lines");
    assertEquals(PAGE, read(README));
    assertFalse(Files.exists(root.resolve("target")), "nothing was measured");
  }

  @Test
  void flagsNameNoFile() {
    assertEquals(
        "JDK 17, `-Xmx1g -XX:Archive=FILE -XX:A=1`",
        Environment.jvm("17", List.of("-Xmx1g", "-XX:Archive=/a/b", "-cp", "/a", "-XX:A=1")));
  }

  private static void assertRefused(Outcome outcome, String reason) {
    assertEquals(2, outcome.exitCode());
    assertContains(outcome.errors(), reason);
  }

  private static void assertContains(String text, String part) {
    assertTrue(text.contains(part), text);
  }

  private Outcome render() throws IOException {
    return headline("--render", Files.writeString(root.resolve("saved"), saved).toString());
  }

  private Outcome headline(String... arguments) {
    Headline headline = new Headline();
    headline.root = root;
    return Programs.run(headline, arguments);
  }

  private String read(String file) throws IOException {
    return Files.readString(root.resolve(file));
  }
}
