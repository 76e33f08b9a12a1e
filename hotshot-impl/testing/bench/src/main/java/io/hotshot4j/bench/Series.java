package io.hotshot4j.bench;

import io.hotshot4j.bench.load.Child;
import io.hotshot4j.bench.load.OperatingSystem;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import picocli.CommandLine.Option;

/**
 * A program that measures several configurations interleaved, so that disturbances of the machine
 * affect all of them. Each measurement is a separate {@code run} with its own generator, replicas
 * and warm-up. Not thread-safe.
 */
abstract class Series extends Program {
  /** Percent of the machine. The kernel's own threads take some when files are synced. */
  static final int TOLERATED_OTHER_LOAD = 5;

  @Option(
      names = "--repeat",
      paramLabel = "K",
      description = "Number of rounds. Each round restarts and measures every configuration.")
  int repeat = 5;

  @Option(
      names = "--windows",
      paramLabel = "K",
      description = "Windows to measure after each warm-up.")
  int windows = 1;

  @Option(names = "--seconds", paramLabel = "S", description = "Length of a measurement window.")
  int seconds = 15;

  @Option(names = "--warmup", paramLabel = "S", description = "Length of the warm-up.")
  int warmup = 60;

  /** The checkout that this program was built in. */
  Path root = Path.of(System.getProperty("bench.root", "")).toAbsolutePath().normalize();

  /** A start of {@code run} that takes this much longer than its load has hung. */
  int graceSeconds = 3_600;

  private final Map<String, String> configurations = new LinkedHashMap<>();
  private final List<String> failures = new ArrayList<>();

  /** Adds a configuration: its name and the options of {@code run}, separated by spaces. */
  final void add(String name, String options) {
    configurations.put(name, options);
  }

  /**
   * Measures each configuration in each round; the figures by configuration. One that breaks down
   * costs a figure and leaves the others theirs.
   */
  final Map<String, List<Figures>> measure() throws InterruptedException {
    checkTiming();
    Map<String, List<Figures>> measured = new LinkedHashMap<>();
    for (int round = 1; round <= repeat; round++) {
      for (Map.Entry<String, String> configuration : configurations.entrySet()) {
        List<Figures> figures =
            measured.computeIfAbsent(configuration.getKey(), _ -> new ArrayList<>());
        attempt(
            configuration.getKey(), round, () -> figures.addAll(measure(configuration.getValue())));
      }
    }
    return measured;
  }

  final void checkTiming() {
    requireAtLeast("--repeat", repeat, 1);
    requireAtLeast("--windows", windows, 1);
    requireAtLeast("--seconds", seconds, 1);
    requireAtLeast("--warmup", warmup, 0);
  }

  interface Step {
    void run() throws IOException, InterruptedException;
  }

  /**
   * Runs one measurement, and keeps its failure for the {@link #report}.
   *
   * @return the percentage of the machine's CPU time that other programs and the host took; empty
   *     if the measurement failed
   */
  final OptionalDouble attempt(String name, int round, Step step) throws InterruptedException {
    Measurement.progress("round " + round + "/" + repeat + ": " + name);
    long start = System.nanoTime();
    double before = otherCpuSeconds();
    try {
      step.run();
    } catch (IOException | RuntimeException e) {
      String what = name + " in round " + round + ": " + e.getMessage();
      Measurement.progress("no result for " + what);
      failures.add(what);
      return OptionalDouble.empty();
    }
    double elapsed = Math.max(1, (System.nanoTime() - start) / 1e9);
    double capacity = elapsed * Runtime.getRuntime().availableProcessors();
    double percent = Math.max(0, 100 * (otherCpuSeconds() - before) / capacity);
    if (percent > TOLERATED_OTHER_LOAD) {
      Measurement.progress(
          "WARNING: other programs and the host took %s %% of the CPU time during %s in round %s"
              .formatted(Math.round(percent), name, round));
    }
    return OptionalDouble.of(percent);
  }

  private static double otherCpuSeconds() {
    return OperatingSystem.machineCpuSeconds()
        + OperatingSystem.stolenCpuSeconds()
        - OperatingSystem.treeCpuSeconds(ProcessHandle.current());
  }

  /** Says below the table which figures are missing; the exit code. */
  final int report() {
    failures.forEach(what -> System.out.println("\nNo result: " + what));
    return failures.isEmpty() ? 0 : 1;
  }

  /** Measures one start of {@code run} with these options. */
  final List<Figures> measure(String options) throws IOException, InterruptedException {
    List<String> flags = ManagementFactory.getRuntimeMXBean().getInputArguments();
    return measure(Child.java(Bench.class.getName(), List.of(), flags, List.of()), options);
  }

  /**
   * Measures four replicas or a peer at saturation, unless the options have a window. Fails if a
   * transaction does.
   */
  final Figures saturate(List<String> run, String options)
      throws IOException, InterruptedException {
    String window = options.contains("--window") ? "" : " --window 8192";
    List<Figures> measured = measure(run, options + " --payload 1024" + window);
    if (MarkdownTable.of(measured, "errors").max() > 0) {
      throw new IOException("transactions have failed");
    }
    Figures medians = Figures.medians(measured);
    if (!(medians.number("txPerSecond") > 0)) {
      throw new IOException("no transaction was decided");
    }
    return medians;
  }

  private List<Figures> measure(List<String> run, String options)
      throws IOException, InterruptedException {
    String timing = " --seconds " + seconds + " --warmup " + warmup + " --repeat " + windows;
    List<String> command = new ArrayList<>(run);
    command.addAll(List.of((options + timing + " --json").split(" ", -1)));
    try (Child child = Child.start("run", command)) {
      child.endAfter((long) warmup + (long) windows * seconds + graceSeconds);
      List<Figures> figures = new ArrayList<>();
      for (int i = 0; i < windows; i++) {
        figures.add(Figures.parse(child.readLine()));
      }
      if (windows > 1) {
        child.readLine(); // Their medians.
      }
      child.await();
      return figures;
    }
  }
}
