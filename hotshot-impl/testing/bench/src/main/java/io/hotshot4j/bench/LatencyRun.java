package io.hotshot4j.bench;

import io.hotshot4j.bench.http.Sequencers;
import io.hotshot4j.bench.load.Workspace;
import java.io.IOException;
import java.util.List;
import java.util.function.DoubleSupplier;
import org.HdrHistogram.Histogram;

/** One start of a network under light loads. */
final class LatencyRun {
  static final int QUIET_SECONDS = 300;
  static final int MORE = 15_000;
  private static final int QUIET_MILLIS = 2_000;

  private final long beganNanos = System.nanoTime();
  private final int warmup;
  private final int seconds;
  private final Recorder figures;

  private interface Load {
    Histogram run() throws IOException, InterruptedException;
  }

  /** Takes the longest quiet time and the length of each window, in seconds. */
  LatencyRun(int warmup, int seconds, Recorder figures) {
    this.warmup = warmup;
    this.seconds = seconds;
    this.figures = figures;
  }

  /** Measures lone transactions, and then a steady load after so many seconds of that load. */
  void sequencers(Sequencers network, int steadyWarmup) throws IOException, InterruptedException {
    Trips.Trip trip = number -> network.trip(number, EmbeddedMember.PAYLOAD);
    quiet(trip, network::cpuSeconds, network.workspace());
    Trips.warmUp(trip, steadyWarmup, HttpParts.STEADY_RATE);
    Trips.emptyBucket(trip, network);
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

  /** Measures this build, or another one, and decides so many more before the last window. */
  void engine(List<String> jars, List<String> flags, int more)
      throws IOException, InterruptedException {
    try (EmbeddedNetwork network = new EmbeddedNetwork(jars, flags)) {
      quiet(network, network::cpuSeconds, network.workspace());
      Measurement.progress(more + " more transactions");
      for (int i = 0; i < more; i++) {
        network.make(i);
      }
      window("one in flight", network::cpuSeconds, () -> Trips.oneAtATime(network, seconds, 0));
    }
  }

  private void quiet(Trips.Trip trip, DoubleSupplier cpu, Workspace homes)
      throws IOException, InterruptedException {
    figures.record("until ready, s", (System.nanoTime() - beganNanos) / 1e9);
    int cold = warmup / 5;
    window("cold", cpu, () -> Trips.oneAtATime(trip, cold, QUIET_MILLIS));
    int quiet = cold;
    for (; quiet < warmup && homes.isWarmingUp(); quiet += QUIET_MILLIS / 1_000) {
      Thread.sleep(QUIET_MILLIS);
      trip.make(quiet * 1_000 / QUIET_MILLIS);
    }
    figures.record("quiet time, s", quiet);
    figures.record(
        "start and quiet time, CPU s per member", cpu.getAsDouble() / EmbeddedNetwork.MEMBERS);
    window("lone", cpu, () -> Trips.oneAtATime(trip, seconds, HttpParts.PAUSE_MILLIS));
  }

  private void window(String name, DoubleSupplier cpu, Load load)
      throws IOException, InterruptedException {
    CompilerShare compilers = new CompilerShare();
    double before = cpu.getAsDouble();
    Histogram latencies = load.run();
    double millis = 1e3 * (cpu.getAsDouble() - before) / EmbeddedNetwork.MEMBERS;
    figures.record(name + ", " + CompilerShare.FIGURE, compilers.percent());
    figures.record(name, latencies);
    figures.record(name + ", samples", latencies.getTotalCount());
    figures.record(
        name + ", CPU ms per transaction and member", millis / latencies.getTotalCount());
  }
}
