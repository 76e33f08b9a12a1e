package io.hotshot4j.bench;

import io.hotshot4j.bench.load.Workspace;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code hotshot-impl/testing/bench/run}: one warm-up, then one or more measured windows. */
@Command(
    name = "run",
    description = {
      "Measures end-to-end throughput and latency on this machine. Only the mesh uses TLS.",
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
      Figures figures = measurement.window("window " + i, settings.seconds);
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
