package io.hotshot4j.bench;

import io.hotshot4j.bench.Settings.StorageKind;
import io.hotshot4j.bench.load.Workspace;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Help.Visibility;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * {@code hotshot-impl/testing/bench/soak}: long load, too much load, and what is left of it.
 *
 * <p>In overload, it submits only as fast as the replicas read, and skips transactions that it
 * could not submit on time. The reported latency is therefore that of accepted transactions. Any
 * error fails the run.
 *
 * <p>At 80% load, nothing may be rejected, and 98% of the offered rate must be decided. The median
 * of the last quarter may be at most 1.1 times (memory) or 1.5 times (p50 and p99) that of the
 * second quarter.
 *
 * <p>In overload, the median throughput must be at least 90% of saturation, and a full pool must
 * reject submissions. The p99 of the last sample may be at most twice that of the second.
 *
 * <p>In the recovery, 98% of the offered rate must be decided. The p99 of the second sample, and
 * the median p99 from there on, may be at most twice that of the first phase.
 */
@Command(
    name = "soak",
    description =
        "Measures the saturated throughput, then offers 80%% of it for MINUTES, overloads the"
            + " replicas with up to 3 times that throughput, and returns to 80%%. Prints the samples"
            + " and checks as Markdown. Exits with 1 if a check fails.")
final class Soak extends Program {
  private static final double STEADY = 0.8;
  private static final int OVERLOAD = 3;
  private static final int SATURATION_SECONDS = 30;
  private static final int SHORT_PHASE_SAMPLES = 6;
  private static final int SAMPLES = 30;

  @Parameters(
      paramLabel = "MINUTES",
      description = "Length of the steady phase at 80%% load.",
      showDefaultValue = Visibility.NEVER)
  int minutes;

  @Option(names = "--nodes", paramLabel = "N", description = "Number of replica processes.")
  int nodes = 4;

  @Option(names = "--storage", paramLabel = "KIND", description = "memory or durable.")
  StorageKind storage = StorageKind.durable;

  @Option(
      names = "--payload",
      paramLabel = "BYTES",
      description = "Bytes per transaction, excluding its 8-byte id.")
  int payload = 1024;

  @Option(
      names = "--window",
      paramLabel = "W",
      description = "Transactions in flight while measuring the saturated throughput.")
  int window = 4096;

  @Option(names = "--warmup", paramLabel = "S", description = "Length of the warm-up.")
  int warmup = 90;

  @Option(
      names = "--short-phase",
      paramLabel = "S",
      description = "Length of the overload phase and of the recovery phase, at least 6.")
  int shortPhase = 60;

  @Option(
      names = "--plot",
      paramLabel = "FILE",
      description = "Write an SVG chart of throughput, latency and memory over time.")
  @Nullable Path plot;

  /** See {@code --help}. */
  public static void main(String[] arguments) {
    new Soak().run(arguments);
  }

  @Override
  public Integer call() throws Exception {
    requireAtLeast("MINUTES", minutes, 1);
    requireAtLeast("--short-phase", shortPhase, SHORT_PHASE_SAMPLES);
    String options =
        "--processes --nodes %s --storage %s --payload %s --window %s --warmup %s"
            .formatted(nodes, storage, payload, window, warmup);
    SoakReport report = soak(Settings.of(List.of(options.split(" ", -1))));
    System.out.print(report.markdown());
    if (plot != null) {
      Files.writeString(plot, report.chart().svg());
    }
    return report.verdicts().stream().allMatch(SoakReport.Verdict::holds) ? 0 : 1;
  }

  private SoakReport soak(Settings settings) throws Exception {
    try (Workspace workspace = new Workspace();
        Measurement measurement = new Measurement(settings, workspace)) {
      measurement.warmUp();
      Figures saturation = measurement.window("saturation", SATURATION_SECONDS);
      int max = (int) saturation.number("txPerSecond");
      int steadyRate = Math.max(1, (int) (STEADY * max));
      measurement.generator().openLoop(steadyRate);
      int sample = Math.max(2, minutes * 60 / SAMPLES);
      List<Figures> steady = phase(measurement, "steady", minutes * 60 / sample, sample);
      int shortSample = shortPhase / SHORT_PHASE_SAMPLES;
      measurement.generator().overload(Math.max(1, OVERLOAD * max));
      List<Figures> overload = phase(measurement, "overload", SHORT_PHASE_SAMPLES, shortSample);
      measurement.generator().openLoop(steadyRate);
      List<Figures> recovery = phase(measurement, "recovery", SHORT_PHASE_SAMPLES, shortSample);
      return new SoakReport(steadyRate, saturation, steady, overload, recovery);
    }
  }

  private static List<Figures> phase(Measurement measurement, String name, int samples, int seconds)
      throws InterruptedException {
    List<Figures> figures = new ArrayList<>();
    for (int i = 1; i <= samples; i++) {
      figures.add(measurement.fixedWindow(name + " " + i + "/" + samples, seconds));
    }
    return figures;
  }
}
