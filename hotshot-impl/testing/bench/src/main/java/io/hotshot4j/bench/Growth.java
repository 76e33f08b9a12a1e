package io.hotshot4j.bench;

import static io.hotshot4j.bench.MarkdownTable.median;
import static io.hotshot4j.bench.MarkdownTable.number;
import static io.hotshot4j.bench.MarkdownTable.spread;

import io.hotshot4j.bench.Settings.StorageKind;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code hotshot-impl/testing/bench/growth}: what more replicas cost. */
@Command(
    name = "growth",
    description =
        "Measures several committee sizes in interleaved rounds and prints a Markdown table.")
final class Growth extends Series {
  @Option(
      names = "--nodes",
      paramLabel = "N",
      split = ",",
      description = "Committee sizes. The first is the baseline for the others.")
  List<Integer> sizes = List.of(4, 7, 10, 16, 31);

  @Option(
      names = "--in-one-jvm",
      description = "Use one JVM and the in-memory transport instead of processes and the CDN.")
  boolean inOneJvm;

  @Option(names = "--storage", paramLabel = "KIND", description = "memory or durable.")
  StorageKind storage = StorageKind.memory;

  @Option(
      names = "--payload",
      paramLabel = "BYTES",
      description = "Bytes per transaction, excluding its 8-byte id.")
  int payload = 1024;

  @Option(names = "--window", paramLabel = "W", description = "Total transactions in flight.")
  int window = 1024;

  /** See {@code --help}. */
  public static void main(String[] arguments) {
    new Growth().run(arguments);
  }

  @Override
  public Integer call() throws InterruptedException {
    String load = " --storage " + storage + " --payload " + payload + " --window " + window;
    for (int size : sizes) {
      add(name(size), "--nodes " + size + load + (inOneJvm ? "" : " --processes"));
    }
    System.out.print(table(sizes, measure()));
    return report();
  }

  private static String name(int size) {
    return "n = " + size;
  }

  /** Package-private for its test. */
  static String table(List<Integer> sizes, Map<String, List<Figures>> measured) {
    MarkdownTable table = new MarkdownTable();
    double first =
        cpuPerReplica(measured.getOrDefault(name(sizes.get(0)), List.of()), sizes.get(0));
    for (int size : sizes) {
      List<Figures> figures = measured.getOrDefault(name(size), List.of());
      double own = cpuPerReplica(figures, size);
      double wire = MarkdownTable.of(figures, "bytesOnWirePerDecidedByte").median();
      table
          .row()
          .cell("n", size)
          .cell("tx/s", spread(figures, "txPerSecond"))
          .cell("p50 ms", median(figures, "latencyP50Millis"))
          .cell("p99 ms", median(figures, "latencyP99Millis"))
          .cell("replica CPU s/10k", spread(figures, "cpuSecondsPer10k"))
          .cell("µs/tx per replica", number(own))
          .cell("relative to n = " + sizes.get(0), number(own / first) + "x")
          .cell("CDN CPU s/10k", median(figures, "cdnCpuSecondsPer10k"))
          .cell("wire bytes per decided byte", number(wire))
          .cell("wire bytes per decided byte and replica", number(wire / size))
          .cell("views/s", median(figures, "viewsPerSecond"))
          .cell("RSS MB", median(figures, "rssMegabytes"))
          .cell("errors", number(MarkdownTable.of(figures, "errors").max()))
          .cell("other CPU s", spread(figures, "otherCpuSeconds"));
    }
    return table.toString();
  }

  /** Microseconds that a replica spends on a transaction. */
  private static double cpuPerReplica(List<Figures> figures, int size) {
    return MarkdownTable.of(figures, "cpuSecondsPer10k").median() * 100 / size;
  }
}
