package io.hotshot4j.chaos.process;

import io.hotshot4j.harness.NodeApi;
import io.hotshot4j.harness.ScenarioException;
import java.util.List;
import java.util.stream.Stream;

/** One response of {@code /metrics}, in the Prometheus text format. */
record Metrics(String text) {
  /** Waits for a node's metrics. */
  static Metrics of(NodeApi api) {
    return new Metrics(api.requiredText("/metrics"));
  }

  /** The values of a metric's series that have all these labels, each as {@code name="value"}. */
  List<Double> values(String name, String... labels) {
    return text.lines()
        .filter(line -> line.startsWith(name + "{") || line.startsWith(name + " "))
        .filter(line -> Stream.of(labels).allMatch(line::contains))
        .map(line -> Double.valueOf(line.substring(line.lastIndexOf(' ') + 1)))
        .toList();
  }

  /** Their sum; there must be at least one. */
  double sum(String name, String... labels) {
    return values(name, labels).stream()
        .reduce(Double::sum)
        .orElseThrow(() -> new ScenarioException("no metric " + name + " " + List.of(labels)));
  }
}
