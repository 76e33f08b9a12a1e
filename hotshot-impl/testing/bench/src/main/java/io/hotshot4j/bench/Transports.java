package io.hotshot4j.bench;

import static io.hotshot4j.bench.MarkdownTable.median;
import static io.hotshot4j.bench.MarkdownTable.number;
import static io.hotshot4j.bench.MarkdownTable.spread;

import io.hotshot4j.bench.Settings.TransportKind;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code hotshot-impl/testing/bench/transports}: what each transport costs. */
@Command(
    name = "transports",
    description =
        "Measures each transport at saturation and with one transaction in flight, in interleaved"
            + " rounds, and prints a Markdown table. nats needs nats-server on the PATH.")
final class Transports extends Series {
  @Option(names = "--nodes", paramLabel = "N", split = ",", description = "Committee sizes.")
  List<Integer> sizes = List.of(4, 10, 31);

  @Option(
      names = "--transports",
      paramLabel = "KIND",
      split = ",",
      description = "Any of ${COMPLETION-CANDIDATES}.")
  List<TransportKind> kinds = List.of(TransportKind.values());

  @Option(
      names = "--processes-up-to",
      paramLabel = "N",
      description = "Larger committees, and the memory transport, run in one JVM.")
  int processesUpTo = 4;

  /** See {@code --help}. */
  public static void main(String[] arguments) {
    new Transports().run(arguments);
  }

  @Override
  public Integer call() throws InterruptedException {
    for (int size : sizes) {
      for (TransportKind kind : kinds) {
        boolean isSeparate = size <= processesUpTo && kind != TransportKind.memory;
        String where = isSeparate ? " --processes" : "";
        add(
            name(size, kind),
            "--nodes " + size + " --transport " + kind + where + " --then-window 1");
      }
    }
    System.out.print(table(sizes, kinds, measure()));
    return report();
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
            .cell("errors", number(MarkdownTable.of(own, "errors").max()))
            .cell("other CPU s", number(MarkdownTable.of(own, "otherCpuSeconds").max()));
      }
    }
    return table.toString();
  }

  private static List<Figures> saturated(List<Figures> all) {
    return all.stream().filter(figures -> figures.number("window") > 1).toList();
  }

  private static List<Figures> single(List<Figures> all) {
    return all.stream().filter(figures -> figures.number("window") == 1).toList();
  }

  private static String ratio(List<Figures> own, List<Figures> base, String name) {
    return number(MarkdownTable.of(own, name).median() / MarkdownTable.of(base, name).median());
  }
}
