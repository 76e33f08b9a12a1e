package io.hotshot4j.bench;

import io.hotshot4j.bench.HttpRun.Rate;
import java.util.Map;
import java.util.function.ObjDoubleConsumer;
import org.HdrHistogram.Histogram;

/** Reports each figure as progress, and passes it on with its name. */
record Recorder(ObjDoubleConsumer<String> figures) {
  void record(String name, Histogram latencies) {
    record(name + ", p50 ms", latencies.getValueAtPercentile(50) / 1e6);
    record(name + ", p99 ms", latencies.getValueAtPercentile(99) / 1e6);
  }

  void record(String name, Rate rate) {
    record(name + ", tx/s", rate.perSecond());
    record(name + ", CPU s/10k", rate.cpuSecondsPer10k());
  }

  void record(String name, double value) {
    Measurement.progress(name + ": " + MarkdownTable.number(value));
    figures.accept(name, value);
  }

  /** Records by how much each total has grown for each call. */
  void recordPerCall(Map<String, Double> before, Map<String, Double> after, double calls) {
    after.forEach((name, cost) -> record(name, (cost - before.getOrDefault(name, 0.0)) / calls));
  }

  Recorder prefixed(String prefix) {
    return new Recorder((name, value) -> figures.accept(prefix + name, value));
  }
}
