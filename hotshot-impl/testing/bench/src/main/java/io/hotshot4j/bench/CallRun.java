package io.hotshot4j.bench;

import io.hotshot4j.bench.load.Child;
import io.hotshot4j.bench.load.OperatingSystem;
import io.hotshot4j.bench.rollup.RollupNetwork;
import io.hotshot4j.bench.rollup.RollupSettings;
import io.hotshot4j.support.internal.file.DurableFiles;
import io.hotshot4j.support.internal.file.FileTrees;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.HdrHistogram.Histogram;

/** One start of a rollup program under the load of its wallets. */
final class CallRun implements AutoCloseable {
  static final String RATE = "calls/s";
  static final int READS_PER_SECOND = 50;
  static final String CPU = "CPU µs";
  static final String ANVIL = "anvil's CPU µs";
  private static final String FIRST = "first minute, ";
  private static final String DISK = "disk KB";

  /** The figures that {@code headline} publishes. */
  static final List<String> HEADLINE =
      List.of(
          FIRST + RATE,
          FIRST + "failed calls",
          RATE,
          "calls, p50 ms",
          "reads, p99 ms",
          CPU,
          ANVIL,
          DISK,
          CompilerShare.FIGURE);

  /** Just below what the members allow one client. */
  private static final int WINDOW = 1_000;

  /** How long a wallet waits at most before it repeats a refused call. */
  private static final Duration RETRY = Duration.ofMillis(500);

  /** The first minute after the members are ready, which is the least warm-up. */
  static final int COLD_SECONDS = 60;

  private static final int STEP_SECONDS = 10;

  private final RollupNetwork network;
  private final Generator generator;

  private CallRun(RollupNetwork network) {
    this.network = network;
    this.generator = new Generator(network.targets(), RETRY);
  }

  /** Creates the homes of a network whose history is full, unless they exist. */
  static void prepare(Path homes, RollupSettings settings, List<String> jars)
      throws IOException, InterruptedException {
    if (Files.exists(homes)) {
      return;
    }
    Path partial = homes.resolveSibling(homes.getFileName() + "-" + ProcessHandle.current().pid());
    try {
      try (CallRun run = new CallRun(new RollupNetwork(partial, settings, jars))) {
        run.generator.closedLoop(WINDOW);
        long deadline = System.nanoTime() + TimeUnit.HOURS.toNanos(1);
        do {
          if (System.nanoTime() - deadline > 0) {
            throw new IOException("the history is not full after an hour");
          }
          run.pass("filling the history", STEP_SECONDS, 0);
        } while (!run.network.hasFullHistory());
        run.generator.drain();
        run.network.stop();
      }
      DurableFiles.rename(partial, homes);
    } finally {
      FileTrees.delete(partial);
    }
  }

  /** Starts a network on a copy of prepared homes. */
  static CallRun onCopy(Path homes, Path copy, RollupSettings settings, List<String> jars)
      throws IOException, InterruptedException {
    Child.output(homes, "cp", "-a", ".", copy.toAbsolutePath().toString());
    Child.output(copy, "sync", "-f", ".");
    return new CallRun(new RollupNetwork(copy, settings, jars));
  }

  /**
   * Measures a closed loop from the start, and then warm with readers. Costs are per call and
   * member.
   */
  void measure(int warmup, int seconds, int readsPerSecond, Recorder figures)
      throws IOException, InterruptedException {
    long stored = network.transfers(0);
    long start = System.nanoTime();
    generator.closedLoop(WINDOW);
    pass("first minute", COLD_SECONDS, 0);
    figures.record(FIRST + RATE, generator.decidedCount() * 1e9 / (System.nanoTime() - start));
    figures.record(FIRST + "refused calls", generator.fullCount());
    figures.record(FIRST + "failed calls", generator.failedCount());
    pass("warm-up", warmup - COLD_SECONDS, readsPerSecond);
    CompilerShare compilers = new CompilerShare();
    generator.takeLatencies();
    long done = generator.decidedCount();
    long failed = generator.failedCount();
    Map<String, Double> before = costs();
    long began = System.nanoTime();
    figures.record("reads", pass("saturation", seconds, readsPerSecond));
    double calls = generator.decidedCount() - done;
    figures.record(RATE, calls * 1e9 / (System.nanoTime() - began));
    figures.recordPerCall(before, costs(), calls);
    figures.record("calls", generator.takeLatencies());
    figures.record(CompilerShare.FIGURE, compilers.percent());
    figures.record("failed calls", generator.failedCount() - failed);
    figures.record("RSS MB", network.average(Child::rssMegabytes));
    generator.drain();
    long succeeded = generator.decidedCount();
    for (int member = 0; member < RollupNetwork.MEMBERS; member++) {
      long added = network.transfers(member) - stored;
      if (added < succeeded || added > generator.submittedCount()) {
        throw new IOException(
            "%s calls have succeeded, but member %s has %s".formatted(succeeded, member, added));
      }
    }
  }

  private Map<String, Double> costs() {
    Map<String, Double> costs = new LinkedHashMap<>();
    costs.put(CPU, 1e6 * network.average(Child::cpuSeconds));
    costs.put(DISK, network.average(it -> OperatingSystem.treeWrittenBytes(it.handle())) / 1e3);
    costs.put(
        "wallets' µs",
        1e6 * OperatingSystem.cpuSeconds(ProcessHandle.current().pid()) / RollupNetwork.MEMBERS);
    return costs;
  }

  /** Lets the load run, replaces the calls that fail, and returns the latencies of the reads. */
  private Histogram pass(String phase, int seconds, int readsPerSecond)
      throws IOException, InterruptedException {
    Histogram reads = new Histogram(3);
    for (int left = seconds; left > 0; left -= STEP_SECONDS) {
      long done = generator.decidedCount();
      int step = Math.min(left, STEP_SECONDS);
      if (readsPerSecond == 0) {
        TimeUnit.SECONDS.sleep(step);
      } else {
        reads.add(Trips.steady(network::read, step, readsPerSecond));
      }
      int failed = generator.replaceFailed();
      Measurement.progress(
          "%s: %s more calls, %s failed".formatted(phase, generator.decidedCount() - done, failed));
    }
    return reads;
  }

  @Override
  public void close() {
    generator.close();
    network.close();
  }
}
