package io.hotshot4j.bench;

import static io.hotshot4j.bench.MarkdownTable.median;
import static io.hotshot4j.bench.MarkdownTable.number;
import static io.hotshot4j.bench.MarkdownTable.spread;

import io.hotshot4j.bench.Settings.StorageKind;
import io.hotshot4j.bench.peer.Peer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code hotshot-impl/testing/bench/compare}: hotshot and its peers in one run, one table. */
@Command(
    name = "compare",
    description =
        "Measures hotshot and other replicated logs in interleaved rounds and prints a Markdown"
            + " table. Each replica is a process, and hotshot uses the CDN transport. The other"
            + " systems tolerate only crash faults.")
final class Compare extends Series {
  private static final String HOTSHOT = "hotshot";

  @Option(
      names = "--systems",
      paramLabel = "S",
      split = ",",
      description = "Systems to measure: hotshot, aeron, jraft.")
  List<String> systems = List.of(HOTSHOT, "aeron", "jraft");

  @Option(
      names = "--storage",
      paramLabel = "KIND",
      split = ",",
      description = "Storage modes to measure: memory, durable.")
  List<StorageKind> storages = List.of(StorageKind.values());

  @Option(
      names = "--payload",
      paramLabel = "BYTES",
      split = ",",
      description = "Bytes per transaction, excluding its 8-byte id.")
  List<Integer> payloads = List.of(1024);

  @Option(
      names = "--window",
      paramLabel = "W",
      split = ",",
      description = "Transactions in flight.")
  List<Integer> inFlight = List.of(1024);

  @Option(
      names = "--nodes",
      paramLabel = "N",
      description = "Number of hotshot replicas. The other systems have 3.")
  int nodes = 4;

  @Option(
      names = "--plot",
      paramLabel = "FILE",
      description = "Also write an SVG throughput chart.")
  @Nullable Path plot;

  private record Case(String system, StorageKind storage, int payload, int window) {}

  /** See {@code --help}. */
  public static void main(String[] arguments) {
    new Compare().run(arguments);
  }

  @Override
  public Integer call() throws InterruptedException, IOException {
    List<Case> cases = cases();
    cases.forEach(each -> add(each.toString(), options(each)));
    Map<String, List<Figures>> measured = measure();
    System.out.print(table(cases, measured));
    System.out.printf(
        "%nRounds: %d, each a fresh start. Warm-up: %d s. Windows per round: %d, of %d s each.%n",
        repeat, warmup, windows, seconds);
    if (plot != null) {
      Files.writeString(plot, chart(cases, measured).svg());
    }
    return report();
  }

  /** Same storage, payload and window beside each other. */
  private List<Case> cases() {
    List<String> known = new ArrayList<>(List.of(HOTSHOT));
    Arrays.stream(Peer.values()).forEach(peer -> known.add(peer.name()));
    require(known.containsAll(systems), "--systems accepts only " + known + ", but is " + systems);
    List<Case> cases = new ArrayList<>();
    for (int payload : payloads) {
      for (int window : inFlight) {
        for (StorageKind storage : storages) {
          systems.forEach(system -> cases.add(new Case(system, storage, payload, window)));
        }
      }
    }
    return cases;
  }

  private String options(Case each) {
    String system =
        each.system.equals(HOTSHOT) ? "--processes --nodes " + nodes : "--peer " + each.system;
    return system
        + " --storage %s --payload %s --window %s"
            .formatted(each.storage, each.payload, each.window);
  }

  private BarChart chart(List<Case> cases, Map<String, List<Figures>> measured) {
    BarChart chart =
        new BarChart(
            "Decided transactions per second, all processes on one machine",
            "Medians and ranges. The other systems tolerate only crash faults: 3 replicas, no signatures.");
    for (Case each : cases) {
      String group = each.system;
      if (payloads.size() > 1) {
        group += ", " + each.payload + " bytes";
      }
      if (inFlight.size() > 1) {
        group += ", " + each.window + " in flight";
      }
      List<Figures> figures = measured.getOrDefault(each.toString(), List.of());
      chart.add(group, each.storage.name(), MarkdownTable.of(figures, "txPerSecond"));
    }
    return chart;
  }

  private static String table(List<Case> cases, Map<String, List<Figures>> measured) {
    MarkdownTable table = new MarkdownTable();
    for (Case each : cases) {
      List<Figures> figures = measured.getOrDefault(each.toString(), List.of());
      Case base = new Case(HOTSHOT, each.storage, each.payload, each.window);
      List<Figures> hotshot = measured.get(base.toString());
      table
          .row()
          .cell("system", each.system)
          .cell("n", median(figures, "nodes"))
          .cell("fault model", each.system.equals(HOTSHOT) ? "Byzantine" : "crash")
          .cell("payload", each.payload)
          .cell("storage", each.storage)
          .cell("in flight", each.window)
          .cell("tx/s", spread(figures, "txPerSecond"))
          .cell("hotshot / system", ratio(hotshot, figures))
          .cell("MB/s", median(figures, "megabytesPerSecond"))
          .cell("p50 ms", spread(figures, "latencyP50Millis"))
          .cell("p99 ms", spread(figures, "latencyP99Millis"))
          .cell("p99.9 ms", median(figures, "latencyP999Millis"))
          .cell("replica CPU s/10k", spread(figures, "cpuSecondsPer10k"))
          .cell("CDN CPU s/10k", median(figures, "cdnCpuSecondsPer10k"))
          .cell("generator CPU s/10k", median(figures, "generatorCpuSecondsPer10k"))
          .cell("RSS MB", spread(figures, "rssMegabytes"))
          .cell("GC ms", median(figures, "gcMillis"))
          .cell("errors", number(MarkdownTable.of(figures, "errors").max()))
          .cell("other CPU s", spread(figures, "otherCpuSeconds"));
    }
    return table.toString();
  }

  /** How many times as many transactions a second hotshot decides, medians of both. */
  static String ratio(@Nullable List<Figures> hotshot, List<Figures> other) {
    double rate = MarkdownTable.of(other, "txPerSecond").median();
    return hotshot == null
        ? "–"
        : number(MarkdownTable.of(hotshot, "txPerSecond").median() / rate) + "x";
  }
}
