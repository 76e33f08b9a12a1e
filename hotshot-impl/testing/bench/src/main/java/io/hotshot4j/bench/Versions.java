package io.hotshot4j.bench;

import static io.hotshot4j.bench.MarkdownTable.number;
import static io.hotshot4j.bench.MarkdownTable.spread;
import static io.hotshot4j.bench.SideBySide.ratio;
import static io.hotshot4j.bench.SideBySide.saturated;
import static io.hotshot4j.bench.SideBySide.single;

import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code hotshot-impl/testing/bench/versions}: what commit votes cost on loopback. */
@Command(
    name = "versions",
    description =
        "Compares protocol version 1 with version 2 and commit votes, at saturation and with one"
            + " transaction in flight. Two networks of four processes and a CDN server run side by"
            + " side and get the load in turns.")
final class Versions extends Program {
  private static final int SATURATING = 8192;
  private static final String FIRST = "version 1";
  private static final String SECOND = "version 2 with commit votes";

  @Option(
      names = "--warmup",
      paramLabel = "S",
      description = "Warm-up of each network with each load.")
  int warmup = 40;

  @Option(names = "--repeat", paramLabel = "K", description = "Turns of each network and load.")
  int repeat = 8;

  @Option(names = "--seconds", paramLabel = "S", description = "Length of a turn.")
  int seconds = 2;

  /** See {@code --help}. */
  public static void main(String[] arguments) {
    new Versions().run(arguments);
  }

  @Override
  public Integer call() throws Exception {
    requireAtLeast("--warmup", warmup, 0);
    requireAtLeast("--repeat", repeat, 1);
    requireAtLeast("--seconds", seconds, 1);
    try (SideBySide networks = new SideBySide(repeat, seconds)) {
      networks.add(FIRST, Settings.of(List.of("--processes")));
      networks.add(SECOND, Settings.of(List.of("--processes", "--commit-votes")));
      networks.alternate(SATURATING, warmup);
      networks.alternate(1, warmup);
      System.out.print(table(networks.measured()));
    }
    return 0;
  }

  private static MarkdownTable table(Map<String, List<Figures>> measured) {
    MarkdownTable table = new MarkdownTable();
    List<Figures> first = measured.getOrDefault(FIRST, List.of());
    for (String name : List.of(FIRST, SECOND)) {
      List<Figures> own = measured.getOrDefault(name, List.of());
      table
          .row()
          .cell("protocol", name)
          .cell("tx/s", spread(saturated(own), "txPerSecond"))
          .cell("relative tx/s", ratio(saturated(own), saturated(first), "txPerSecond"))
          .cell("one in flight, p50 ms", spread(single(own), "latencyP50Millis"))
          .cell("relative p50", ratio(single(own), single(first), "latencyP50Millis"))
          .cell("errors", number(MarkdownTable.of(own, "errors").max()));
    }
    return table;
  }
}
