package io.hotshot4j.bench;

import io.hotshot4j.bench.http.Sequencers;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.DoubleSupplier;
import org.HdrHistogram.Histogram;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code hotshot-impl/testing/bench/latency}: light loads in the first minutes after a start. */
@Command(
    name = "latency",
    description = {
      "Measures four durable members with default settings, cold and then warm, in one start. The"
          + " --warmup is a quiet time with a transaction every 2 s, whose first fifth is reported"
          + " as cold. Lone transactions follow. Then sequencers get 100 transactions a second,"
          + " and the engine gets one in flight."
    })
final class Latency extends Series {
  private static final int QUIET_MILLIS = 2_000;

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
  int more = 15_000;

  @Mixin private final Comparison comparison = new Comparison();

  Latency() {
    repeat = 3;
    warmup = 300;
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
          var start = new Trial(part, side);
          attempt(
              part + ", " + side.name(),
              round,
              part == Part.engine ? start::engine : start::sequencers);
        }
      }
    }
    System.out.print(comparison.table());
    return report();
  }

  private interface Load {
    Histogram run() throws IOException, InterruptedException;
  }

  /** One start of one version. */
  private final class Trial {
    private final long beganNanos = System.nanoTime();
    private final Optional<Checkout> other;
    private final HttpParts figures;

    Trial(Part part, Comparison.Side side) {
      other = side.other();
      figures =
          new HttpParts(
              EmbeddedMember.PAYLOAD,
              1,
              (name, value) -> side.figures().accept(part + ": " + name, value));
    }

    void sequencers() throws IOException, InterruptedException {
      Path bin = other.map(Checkout::root).orElse(root).resolve("examples/bin");
      try (Sequencers network = new Sequencers(bin, null)) {
        Trips.Trip trip = figures.trip(network);
        quiet(trip, network::cpuSeconds);
        long bytes = network.diskBytes();
        long blocks = network.blocks();
        window(
            "100 a second",
            network::cpuSeconds,
            () -> Trips.steady(trip, seconds, HttpParts.STEADY_RATE));
        figures.record(
            "100 a second, disk KB per block",
            (network.diskBytes() - bytes) / 1e3 / (network.blocks() - blocks));
      }
    }

    void engine() throws IOException, InterruptedException {
      try (EmbeddedNetwork network = new EmbeddedNetwork(other)) {
        quiet(network, network::cpuSeconds);
        Measurement.progress(more + " more transactions");
        for (int i = 0; i < more; i++) {
          network.make(i);
        }
        window("one in flight", network::cpuSeconds, () -> Trips.oneAtATime(network, seconds, 0));
      }
    }

    private void quiet(Trips.Trip trip, DoubleSupplier cpu)
        throws IOException, InterruptedException {
      figures.record("until ready, s", (System.nanoTime() - beganNanos) / 1e9);
      int cold = warmup / 5;
      window("cold", cpu, () -> Trips.oneAtATime(trip, cold, QUIET_MILLIS));
      Measurement.progress("quiet for another " + (warmup - cold) + " s");
      Trips.oneAtATime(trip, warmup - cold, QUIET_MILLIS);
      figures.record(
          "start and quiet time, CPU s per member", cpu.getAsDouble() / EmbeddedNetwork.MEMBERS);
      window("lone", cpu, () -> Trips.oneAtATime(trip, seconds, HttpParts.PAUSE_MILLIS));
    }

    private void window(String name, DoubleSupplier cpu, Load load)
        throws IOException, InterruptedException {
      double before = cpu.getAsDouble();
      Histogram latencies = load.run();
      double millis = 1e3 * (cpu.getAsDouble() - before) / EmbeddedNetwork.MEMBERS;
      figures.record(name, latencies);
      figures.record(name + ", samples", latencies.getTotalCount());
      figures.record(
          name + ", CPU ms per transaction and member", millis / latencies.getTotalCount());
    }
  }
}
