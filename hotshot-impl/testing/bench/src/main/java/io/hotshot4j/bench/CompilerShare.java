package io.hotshot4j.bench;

import io.hotshot4j.bench.load.OperatingSystem;
import java.util.HashMap;
import java.util.Map;

/**
 * Measures the JIT compilers' share of the CPU time of this program's child processes, from its
 * creation on. A small share shows that their JVMs are warm. With many cores, a JVM may end idle
 * compiler threads, whose time is then missed.
 */
final class CompilerShare {
  static final String FIGURE = "JIT %";

  private final Map<Long, Double> threads = new HashMap<>();
  private final double compilersBefore = compilerSeconds();
  private final double totalBefore = totalSeconds();

  double percent() {
    double total = Math.max(0.01, totalSeconds() - totalBefore);
    return 100 * (compilerSeconds() - compilersBefore) / total;
  }

  private double compilerSeconds() {
    ProcessHandle.current()
        .descendants()
        .forEach(child -> threads.putAll(OperatingSystem.compilerSeconds(child.pid())));
    return threads.values().stream().mapToDouble(each -> each).sum();
  }

  private static double totalSeconds() {
    ProcessHandle self = ProcessHandle.current();
    return OperatingSystem.treeCpuSeconds(self) - OperatingSystem.cpuSeconds(self.pid());
  }
}
