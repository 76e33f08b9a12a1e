package io.hotshot4j.bench;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.bench.Programs.Outcome;
import io.hotshot4j.bench.peer.Peer;
import io.hotshot4j.tiers.Matrix;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@Tag("slow-network")
class BenchTest {
  private static final List<String> PROMISED =
      List.of(
          "nodes",
          "processes",
          "transport",
          "storage",
          "payloadBytes",
          "seconds",
          "txPerSecond",
          "megabytesPerSecond",
          "latencyP50Millis",
          "latencyP99Millis",
          "latencyP999Millis",
          "cpuSecondsPer10k",
          "generatorCpuSecondsPer10k",
          "cdnCpuSecondsPer10k",
          "otherCpuSeconds",
          "stolenCpuSeconds",
          "bytesOnWirePerDecidedByte",
          "viewsPerSecond",
          "emptyBlocks",
          "rssMegabytes",
          "gcMillis",
          "jitPercent",
          "full",
          "errors",
          "tls");

  private static final List<String> NOT_OF_PEERS =
      List.of("cdnCpuSecondsPer10k", "bytesOnWirePerDecidedByte", "viewsPerSecond", "emptyBlocks");

  private static Outcome run(String... arguments) {
    return run(new Bench(), arguments);
  }

  private static Outcome run(Program program, String... arguments) {
    return Programs.run(program, arguments);
  }

  private static double number(String json, String name) {
    Matcher matcher = Pattern.compile("\"" + name + "\":([0-9.]+)").matcher(json);
    assertTrue(matcher.find(), name + " in " + json);
    return Double.parseDouble(matcher.group(1));
  }

  private static void assertMeasured(String json, int nodes) {
    PROMISED.forEach(name -> assertTrue(json.contains("\"" + name + "\":"), name));
    assertEquals(nodes, number(json, "nodes"));
    assertEquals(0, number(json, "errors"));
    assertTrue(number(json, "txPerSecond") > 0, json);
    assertTrue(number(json, "cpuSecondsPer10k") > 0, json);
    assertTrue(number(json, "latencyP999Millis") >= number(json, "latencyP50Millis"), json);
  }

  @Test
  @Tag("slow")
  void latencyReportsColdAndWarmWindows() {
    Outcome outcome =
        run(new Latency(), "--parts engine --warmup 5 --seconds 1 --more 5 --repeat 1".split(" "));
    assertEquals(0, outcome.exitCode(), outcome::toString);
    for (String row : List.of("engine: cold, samples | 1.00", "engine: one in flight, p50 ms")) {
      assertTrue(outcome.toString().contains(row), outcome::toString);
    }
    assertTrue(outcome.toString().matches("(?s).*cold, JIT % \\| [1-9].*"), outcome::toString);
    assertEquals(2, run(new Latency(), "--warmup", "0").exitCode());
  }

  @Test
  @Tag("slow")
  void stateComparesTheCounterWithTheEngine() {
    String arguments = "--payload 8 --warmup 0 --seconds 1 --repeat 1";
    Outcome outcome = run(new State(), arguments.split(" "));
    assertEquals(0, outcome.exitCode());
    assertTrue(outcome.lines().get(2).matches("\\| 8 \\|.* [1-9]\\d* \\|"), outcome::toString);
    assertEquals(2, run(new State(), "--window", "0").exitCode());
  }

  @Test
  @Tag("slow")
  void measuresInOneJvmAndGivesMediansLast() {
    Outcome outcome =
        run("--warmup", "1", "--seconds", "1", "--repeat", "2", "--window", "16", "--json");
    assertEquals(0, outcome.exitCode());
    assertEquals(3, outcome.lines().size());
    assertMeasured(outcome.lines().get(0), 4);
    assertTrue(number(outcome.lines().get(0), "bytesOnWirePerDecidedByte") > 1);
    assertEquals(2, number(outcome.lines().get(2), "medianOf"));
  }

  @Test
  @Tag("slow")
  void measuresDurableProcessesOverTheCdnAtAGivenRate() {
    // After a slow start, the window also counts all transactions of the warm-up.
    Outcome outcome =
        run(
            "--processes",
            "--storage",
            "durable",
            "--warmup",
            "2",
            "--seconds",
            "3",
            "--rate",
            "40",
            "--payload",
            "0",
            "--json");
    assertEquals(0, outcome.exitCode());
    assertMeasured(outcome.lines().get(0), 4);
    assertTrue(number(outcome.lines().get(0), "txPerSecond") < 80);
  }

  static List<Peer> peers() {
    return Matrix.sample("peers", 1, List.of(Peer.values()));
  }

  @ParameterizedTest
  @MethodSource("peers")
  @Tag("slow")
  void measuresAPeerAndSaysWhatDoesNotApply(Peer peer) {
    String json = measured(1, 2, "--peer", peer.name(), "--storage", "durable");
    assertMeasured(json, 3);
    for (String name : NOT_OF_PEERS) {
      assertTrue(json.contains("\"" + name + "\":null"), name);
    }
    String begin = "{\"system\":\"" + peer.name() + "\",\"bears\":\"crash\"";
    assertTrue(json.startsWith(begin), json);
  }

  @Test
  @Tag("slow")
  void goesOnWithADeadReplica() {
    String json = measured(2, 3, "--processes", "--dead", "1", "--spin-wait", "2");
    assertMeasured(json, 4);
    assertEquals(2, number(json, "spinWaitMillis"));
    assertEquals(1, number(json, "dead"));
  }

  private static String measured(int warmup, int seconds, String... arguments) {
    List<String> all = new ArrayList<>(List.of(arguments));
    all.addAll(List.of("--warmup=" + warmup, "--seconds=" + seconds));
    all.addAll(List.of("--window=8", "--warmup-window=64", "--payload=16", "--json"));
    Outcome outcome = run(all.toArray(String[]::new));
    assertEquals(0, outcome.exitCode());
    return outcome.lines().get(0);
  }

  private static Outcome series(String payloads, int windows) {
    return run(
        new Compare(),
        "--systems=hotshot",
        "--nodes=1",
        "--storage=memory",
        "--payload=" + payloads,
        "--repeat",
        "1",
        "--windows",
        Integer.toString(windows),
        "--warmup",
        "1",
        "--seconds",
        "1",
        "--window",
        "8");
  }

  @Test
  @Tag("slow")
  void aSeriesIsOneTable() {
    Outcome outcome = series("0,16", 1);
    assertEquals(0, outcome.exitCode());
    assertEquals(4, outcome.lines().stream().filter(line -> line.startsWith("|")).count());
    assertTrue(
        outcome.lines().get(2).startsWith("| hotshot | 1.00 | Byzantine | 0 | "),
        outcome.lines().get(2));
    assertTrue(
        outcome.lines().get(3).startsWith("| hotshot | 1.00 | Byzantine | 16 | "),
        outcome.lines().get(3));
  }

  @Test
  void programsSayWhatTheyDoNotKnow() {
    assertEquals(2, run(new Soak(), "0").exitCode());
    assertEquals(2, run(new Soak(), "1", "--short-phase", "5").exitCode());
    assertEquals(2, run(new Compare(), "--systems", "zab").exitCode());
  }

  @Test
  @Tag("slow")
  void aConfigurationThatBreaksDownCostsItsOwnFigures() {
    Outcome outcome = series("0,-1", 2);
    assertEquals(1, outcome.exitCode());
    String one = outcome.lines().get(2);
    assertTrue(one.matches(".* memory \\| 8 \\| [0-9,.]+ \\([0-9,.]+–[0-9,.]+\\) .*"), one);
    assertTrue(outcome.lines().get(3).contains("| -1 | memory | 8 | – "), outcome.lines().get(3));
    String missing = outcome.lines().getLast();
    assertTrue(missing.matches("No result: .*payload=-1.* in round 1: .*"), missing);
  }

  @Test
  void refusesOptionsThatContradictEachOther() {
    assertEquals(2, run("--window", "1", "--rate", "1").exitCode());
    assertEquals(2, run("--processes", "--transport", "memory").exitCode());
    assertEquals(2, run("--nodes", "0").exitCode());
    assertEquals(2, run("--peer", "aeron", "--transport", "cdn").exitCode());
    assertEquals(2, run("--peer", "zab").exitCode());
    assertEquals(2, run("--spin-wait", "11").exitCode());
    assertEquals(2, run("--peer", "aeron", "--spin-wait", "1").exitCode());
    assertEquals(2, run("--dead", "1").exitCode());
    assertEquals(2, run("--processes", "--dead", "2").exitCode());
    assertEquals(2, run("--peer", "aeron", "--payload", "100000").exitCode());
  }
}
