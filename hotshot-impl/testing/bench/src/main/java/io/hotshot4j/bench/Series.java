package io.hotshot4j.bench;

import io.hotshot4j.bench.load.Child;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Several configurations measured in turn, round after round, so that whatever the machine does
 * meanwhile meets all of them. Each measurement is a {@code run} of its own: a fresh generator,
 * fresh replicas, its own warm-up. One thread.
 */
final class Series {
  private final Map<String, List<String>> configurations = new LinkedHashMap<>();
  private final List<String> failures = new ArrayList<>();

  /** Adds a configuration: its name and the options of {@code run}. */
  Series add(String name, List<String> options) {
    configurations.put(name, List.copyOf(options));
    return this;
  }

  /**
   * Measures each configuration in each round; the figures by configuration. One that breaks down
   * costs a figure and leaves the others theirs.
   */
  Map<String, List<Figures>> measure(Rounds rounds) throws InterruptedException {
    Map<String, List<Figures>> measured = new LinkedHashMap<>();
    for (int round = 1; round <= rounds.repeat; round++) {
      for (Map.Entry<String, List<String>> configuration : configurations.entrySet()) {
        Measurement.progress(
            "round " + round + "/" + rounds.repeat + ": " + configuration.getKey());
        List<Figures> figures =
            measured.computeIfAbsent(configuration.getKey(), name -> new ArrayList<>());
        try {
          figures.addAll(run(configuration.getValue(), rounds.windows));
        } catch (IOException e) {
          String what = configuration.getKey() + " in round " + round + ": " + e.getMessage();
          Measurement.progress("no figure for " + what);
          failures.add(what);
        }
      }
    }
    return measured;
  }

  /** Says below the table which figures are missing; the exit code. */
  int report() {
    failures.forEach(what -> System.out.println("\nNo figure: " + what));
    return failures.isEmpty() ? 0 : 1;
  }

  private static List<Figures> run(List<String> options, int windows)
      throws IOException, InterruptedException {
    List<String> arguments = new ArrayList<>(options);
    arguments.addAll(List.of("--repeat", Integer.toString(windows), "--json"));
    try (Child child =
        Child.start("run", Bench.class.getName(), arguments, ownJvmOptions(), List.of())) {
      List<Figures> figures = new ArrayList<>();
      while (figures.size() < windows) {
        figures.add(Figures.parse(child.readLine()));
      }
      child.await();
      return figures;
    }
  }

  private static List<String> ownJvmOptions() {
    return ManagementFactory.getRuntimeMXBean().getInputArguments();
  }
}
