package io.hotshot4j.bench;

import io.hotshot4j.bench.load.Child;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Option;

/**
 * A program that measures several configurations interleaved, so that disturbances of the machine
 * affect all of them. Each measurement is a separate {@code run} with its own generator, replicas
 * and warm-up. Not thread-safe.
 */
abstract class Series extends Program {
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
    requireAtLeast("--repeat", repeat, 1);
    requireAtLeast("--windows", windows, 1);
    Map<String, List<Figures>> measured = new LinkedHashMap<>();
    for (int round = 1; round <= repeat; round++) {
      for (Map.Entry<String, String> configuration : configurations.entrySet()) {
        List<Figures> figures =
            measured.computeIfAbsent(configuration.getKey(), name -> new ArrayList<>());
        attempt(
            configuration.getKey(), round, () -> figures.addAll(measure(configuration.getValue())));
      }
    }
    return measured;
  }

  interface Step {
    void run() throws IOException, InterruptedException;
  }

  /** Runs one measurement, and keeps its failure for the {@link #report}. */
  final void attempt(String name, int round, Step step) throws InterruptedException {
    Measurement.progress("round " + round + "/" + repeat + ": " + name);
    try {
      step.run();
    } catch (IOException e) {
      String what = name + " in round " + round + ": " + e.getMessage();
      Measurement.progress("no result for " + what);
      failures.add(what);
    }
  }

  /** Says below the table which figures are missing; the exit code. */
  final int report() {
    failures.forEach(what -> System.out.println("\nNo result: " + what));
    return failures.isEmpty() ? 0 : 1;
  }

  /** Measures one start of {@code run} with these options. */
  final List<Figures> measure(String options) throws IOException, InterruptedException {
    String timing = " --seconds " + seconds + " --warmup " + warmup + " --repeat " + windows;
    List<String> arguments = List.of((options + timing + " --json").split(" ", -1));
    List<String> flags = ManagementFactory.getRuntimeMXBean().getInputArguments();
    try (Child child = Child.start("run", Bench.class.getName(), arguments, flags, List.of())) {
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
