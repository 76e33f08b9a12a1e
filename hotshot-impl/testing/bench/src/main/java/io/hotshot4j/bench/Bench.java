package io.hotshot4j.bench;

import io.hotshot4j.bench.load.Workspace;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/**
 * {@code hotshot-impl/testing/bench/run}: one warm-up, then one or more measured windows.
 *
 * <p>CPU time comes from the operating system's accounting for each process, or for each thread
 * within one JVM. It includes the time that replicas spin with {@code --spin-wait}. {@code
 * rssMegabytes} is the resident memory of the largest replica, in millions of bytes. {@code
 * bytesOnWirePerDecidedByte} counts the frames that each replica sent and received, and a broadcast
 * once at its sender. {@code full} counts submissions that a full pool rejected, and {@code errors}
 * all other failures. {@code jitPercent} is the {@link CompilerShare}.
 *
 * <p>A closed loop keeps at least {@code --warmup-window} transactions in flight while it warms up.
 * The counters of every system are read each second in the first half of the warm-up, because the
 * first reads make the JVM recompile hot code.
 *
 * <p>{@code --dead} kills replicas with SIGKILL after the warm-up, and the first window starts at
 * the kill. These replicas never receive load, so the number in flight stays the same. The
 * survivors compete less for shared cores, which can offset the views that dead leaders lose.
 *
 * <p>The cost per replica grows with the committee, because a certificate has a signature for each
 * member of a quorum. Larger blocks spread that cost, so choose {@code --window} to give equal
 * blocks when you compare sizes. Ten JVMs on two cores are far from warm after a minute. Omit
 * {@code --processes} to avoid that, and allow about 300 MB of {@code BENCH_HEAP} for each replica.
 *
 * <p>On loopback, a hop costs only CPU time. The mesh saves the relay's work, but encrypts and
 * sends each copy of a frame, and codes large blocks. Its shorter path shows only with network
 * delays, which {@code wan} simulates.
 */
@Command(
    name = "run",
    description = {
      "Measures end-to-end throughput and latency on this machine. The mesh and cdntls use TLS.",
      "Environment: HOTSHOT_BENCH_JVM_OPTIONS sets the JVM flags of the replicas and the CDN"
          + " server with --processes, and HOTSHOT_BENCH_PEER_JVM_OPTIONS those of the replicas with"
          + " --peer; the value none means no flags."
          + " BENCH_HEAP (default 2g) is the maximum heap of this JVM, which otherwise runs"
          + " all replicas."
    })
final class Bench extends Program {
  @Mixin final Settings settings = new Settings();

  /** See {@code --help}. */
  public static void main(String[] arguments) {
    new Bench().run(arguments);
  }

  @Override
  public Integer call() throws Exception {
    settings.check(this);
    try (Workspace workspace = new Workspace();
        Measurement measurement = new Measurement(settings, workspace)) {
      measurement.warmUp();
      measure(measurement);
    }
    return 0;
  }

  private void measure(Measurement measurement) throws InterruptedException {
    List<Figures> windows = new ArrayList<>();
    for (int i = 1; i <= settings.repeat; i++) {
      CompilerShare compilers = new CompilerShare();
      Figures figures = measurement.window("window " + i, settings.seconds);
      figures.put("jitPercent", settings.isSeparate() ? compilers.percent() : null);
      windows.add(figures);
      publish(figures);
    }
    long missing = measurement.generator().drain();
    if (missing > 0) {
      Measurement.progress(
          missing + " transactions were not decided within 10 s of the load ending");
    }
    if (settings.repeat > 1) {
      Measurement.progress("medians");
      publish(Figures.medians(windows));
    }
  }

  private void publish(Figures figures) {
    if (settings.json) {
      System.out.println(figures.json());
    }
    System.err.print(figures.table());
  }
}
