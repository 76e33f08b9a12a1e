package io.hotshot4j.bench;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code hotshot-impl/testing/bench/counter-drift}: whether a change has slowed state machines. */
@Command(
    name = "counter-drift",
    description =
        "Compares the throughput of a counter on LocalCluster in this build and in another. Each"
            + " runs in its own JVM, and they get the load in alternate seconds.")
final class CounterDrift extends Program {
  private static final List<Integer> PAYLOADS = List.of(8, 1024);
  private static final int ID_BYTES = 8;

  @Parameters(paramLabel = "CHECKOUT", description = "A built checkout of release 3 or later.")
  private Path base = Path.of("");

  @Option(names = "--warmup", paramLabel = "S", description = "Warm-up, shared by both sides.")
  private int warmup = 180;

  @Option(names = "--repeat", paramLabel = "K", description = "Rounds for each payload.")
  private int repeat = 5;

  @Option(names = "--turns", paramLabel = "N", description = "Seconds of each side in a round.")
  private int turns = 8;

  /** See {@code --help}. */
  public static void main(String[] arguments) {
    new CounterDrift().run(arguments);
  }

  @Override
  public Integer call() throws IOException {
    requireRange("--warmup", warmup, 0, 3600);
    requireRange("--repeat", repeat, 1, 50);
    requireRange("--turns", turns, 1, 60);
    Path jars = base.resolve("hotshot-impl/testing/bench/target/lib");
    require(Files.isDirectory(jars), jars + " is missing; run mvn -DskipTests package there");
    List<Integer> lengths = new ArrayList<>();
    List<Integer> starts = new ArrayList<>();
    for (int payload : PAYLOADS) {
      int unmeasured = lengths.isEmpty() ? warmup : 2 * turns;
      starts.add(lengths.size() + unmeasured);
      lengths.addAll(Collections.nCopies(unmeasured + 2 * turns * repeat, ID_BYTES + payload));
    }
    Measurement.progress("measuring for " + lengths.size() + " s");
    String own = System.getProperty("java.class.path");
    long now = System.currentTimeMillis();
    Process first = start(jars + File.separator + "*" + File.pathSeparator + own, 0, now, lengths);
    Process second = start(own, 1, now, lengths);
    try {
      System.out.print(table(starts, calls(first), calls(second)));
    } finally {
      first.destroyForcibly();
      second.destroyForcibly();
    }
    return 0;
  }

  private static Process start(String classPath, int parity, long millis, List<Integer> lengths)
      throws IOException {
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    List<String> command = new ArrayList<>(List.of(java, "-Xms256m", "-Xmx2g", "-cp", classPath));
    Stream.concat(Stream.of(CounterTurns.class.getName(), parity, millis), lengths.stream())
        .forEach(argument -> command.add(argument.toString()));
    return new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT).start();
  }

  /** Returns the calls that a side has begun in each second. */
  private static List<Long> calls(Process side) throws IOException {
    String line =
        new String(side.getInputStream().readAllBytes(), StandardCharsets.UTF_8)
            .lines()
            .filter(each -> each.startsWith(CounterTurns.RESULT))
            .findFirst()
            .orElseThrow(() -> new IOException("one side has ended without a result"));
    return Stream.of(line.replaceAll("[^0-9,]", "").split(",", -1)).map(Long::valueOf).toList();
  }

  private MarkdownTable table(List<Integer> starts, List<Long> before, List<Long> after) {
    MarkdownTable table = new MarkdownTable();
    for (int i = 0; i < PAYLOADS.size(); i++) {
      List<Double> old = rates(before, starts.get(i));
      List<Double> now = rates(after, starts.get(i));
      table
          .row()
          .cell("Payload", PAYLOADS.get(i))
          .cell("Base tx/s", MarkdownTable.spread(old))
          .cell("New tx/s", MarkdownTable.spread(now))
          .cell(
              "Ratio",
              MarkdownTable.spread(
                  IntStream.range(0, repeat).mapToObj(at -> now.get(at) / old.get(at)).toList()));
    }
    return table;
  }

  private List<Double> rates(List<Long> calls, int start) {
    return IntStream.iterate(start, from -> from + 2 * turns)
        .limit(repeat)
        .mapToObj(from -> calls.subList(from, from + 2 * turns))
        .map(round -> round.stream().mapToDouble(count -> (double) count).sum() / turns)
        .toList();
  }
}
