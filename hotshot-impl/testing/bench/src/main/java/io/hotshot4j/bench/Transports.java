package io.hotshot4j.bench;

import static io.hotshot4j.bench.MarkdownTable.median;
import static io.hotshot4j.bench.MarkdownTable.number;
import static io.hotshot4j.bench.MarkdownTable.spread;
import static io.hotshot4j.bench.SideBySide.ratio;
import static io.hotshot4j.bench.SideBySide.saturated;
import static io.hotshot4j.bench.SideBySide.single;

import io.hotshot4j.bench.Settings.TransportKind;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code hotshot-impl/testing/bench/transports}: what each transport costs. */
@Command(
    name = "transports",
    description =
        "Measures each transport with one transaction in flight and at saturation, and prints a"
            + " Markdown table. The networks of one size run side by side and get the load in"
            + " turns. nats needs nats-server on the PATH.")
final class Transports extends Program {
  private static final int SATURATING = 1024;

  @Option(names = "--nodes", paramLabel = "N", split = ",", description = "Committee sizes.")
  List<Integer> sizes = List.of(4, 10, 31);

  @Option(
      names = "--transports",
      paramLabel = "KIND",
      split = ",",
      description = "Any of ${COMPLETION-CANDIDATES}.")
  List<TransportKind> kinds = List.of(TransportKind.values());

  @Option(
      names = "--processes",
      description =
          "Run each replica and server in its own process, except for the memory transport. Each"
              + " JVM then compiles for itself, which needs a warm-up of several minutes.")
  boolean processes;

  @Option(
      names = "--warmup",
      paramLabel = "S",
      description =
          "Warm-up of each network with one transaction in flight; saturation gets half of it."
              + " In one JVM, the later sizes reuse the compiled code and get an eighth.")
  int warmup = 40;

  @Option(names = "--latency-only", description = "Do not measure at saturation.")
  boolean latencyOnly;

  @Option(names = "--repeat", paramLabel = "K", description = "Turns of each network and load.")
  int repeat = 7;

  @Option(names = "--seconds", paramLabel = "S", description = "Length of a turn.")
  int seconds = 2;

  private final Map<String, List<Figures>> measured = new HashMap<>();

  /** See {@code --help}. */
  public static void main(String[] arguments) {
    new Transports().run(arguments);
  }

  @Override
  public Integer call() throws Exception {
    sizes.forEach(size -> requireRange("--nodes", size, 1, 64));
    requireAtLeast("--warmup", warmup, 0);
    requireAtLeast("--repeat", repeat, 1);
    requireAtLeast("--seconds", seconds, 1);
    for (int size : sizes) {
      compare(size);
    }
    System.out.print(table(sizes, kinds, measured));
    return 0;
  }

  private void compare(int size) throws Exception {
    try (SideBySide networks = new SideBySide(repeat, seconds)) {
      for (TransportKind kind : kinds) {
        Settings settings = new Settings();
        settings.nodes = size;
        settings.transport = kind;
        settings.processes = processes && kind != TransportKind.memory;
        networks.add(name(size, kind), settings);
      }
      int warmupSeconds = processes || measured.isEmpty() ? warmup : warmup / 8;
      networks.alternate(1, warmupSeconds);
      if (!latencyOnly) {
        networks.alternate(SATURATING, warmupSeconds / 2);
      }
      measured.putAll(networks.measured());
    }
  }

  private static String name(int size, TransportKind kind) {
    return kind + ", n = " + size;
  }

  /** Package-private for its test. */
  static String table(
      List<Integer> sizes, List<TransportKind> kinds, Map<String, List<Figures>> measured) {
    MarkdownTable table = new MarkdownTable();
    for (int size : sizes) {
      List<Figures> cdn = measured.getOrDefault(name(size, TransportKind.cdn), List.of());
      for (TransportKind kind : kinds) {
        List<Figures> own = measured.getOrDefault(name(size, kind), List.of());
        table
            .row()
            .cell("n", size)
            .cell("transport", kind)
            .cell("tx/s", spread(saturated(own), "txPerSecond"))
            .cell("tx/s relative to cdn", ratio(saturated(own), saturated(cdn), "txPerSecond"))
            .cell("p50 ms", median(saturated(own), "latencyP50Millis"))
            .cell("one in flight, p50 ms", spread(single(own), "latencyP50Millis"))
            .cell("p50 relative to cdn", ratio(single(own), single(cdn), "latencyP50Millis"))
            .cell("errors", number(MarkdownTable.of(own, "errors").max()));
      }
    }
    return table.toString();
  }
}
