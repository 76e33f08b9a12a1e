package io.hotshot4j.bench;

import io.hotshot4j.bench.http.Sequencers;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code hotshot-impl/testing/bench/latency}: light loads in the first minutes after a start. */
@Command(
    name = "latency",
    description = {
      "Measures four durable members with default settings, cold and then warm, in one start. The"
          + " --warmup is a quiet time with a transaction every 2 s, whose first fifth is reported"
          + " as cold. It ends early with the nodes' own warm-up. Lone transactions follow."
          + " Then sequencers get 100 transactions a second,"
          + " and the engine gets one in flight."
    })
final class Latency extends Series {

  enum Part {
    sequencers,
    engine
  }

  @Option(
      names = "--parts",
      paramLabel = "PART",
      split = ",",
      description = "What to measure: sequencers, engine.")
  List<Part> parts = List.of(Part.values());

  @Option(
      names = "--more",
      paramLabel = "N",
      description = "Transactions that the engine decides before its last window.")
  int more = LatencyRun.MORE;

  @Option(
      names = "--jvm",
      paramLabel = "FLAG",
      description = "A flag for the engine's JVMs. May be repeated.")
  List<String> flags = new ArrayList<>();

  @Mixin private final Comparison comparison = new Comparison();

  Latency() {
    repeat = 3;
    warmup = LatencyRun.QUIET_SECONDS;
    seconds = 30;
  }

  /** See {@code --help}. */
  public static void main(String[] arguments) {
    new Latency().run(arguments);
  }

  @Override
  public Integer call() throws InterruptedException {
    checkTiming();
    requireAtLeast("--warmup", warmup, 5);
    requireAtLeast("--more", more, 0);
    comparison.check(this);
    for (int round = 1; round <= repeat; round++) {
      for (Part part : parts) {
        for (Comparison.Side side : comparison.sides(round)) {
          attempt(part + ", " + side.name(), round, () -> measure(part, side));
        }
      }
    }
    System.out.print(comparison.table());
    return report();
  }

  private void measure(Part part, Comparison.Side side) throws IOException, InterruptedException {
    var run = new LatencyRun(warmup, seconds, side.figures().prefixed(part + ": "));
    if (part == Part.engine) {
      run.engine(side.jars(), flags, more);
    } else {
      Path bin = side.other().map(Checkout::root).orElse(root).resolve("examples/bin");
      try (Sequencers network = new Sequencers(bin, null)) {
        run.sequencers(network, 0);
      }
    }
  }
}
