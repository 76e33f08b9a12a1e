package io.hotshot4j.runtimesim;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.sim.kit.VirtualTime;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.BooleanSupplier;

/** Runs simulations: side by side, or one as far as a test says. */
final class Runs {
  private static final int THREADS = 2;

  private Runs() {}

  /** Fails unless the condition holds within so many virtual seconds. */
  static void until(RuntimeSimulation simulation, BooleanSupplier condition, long seconds) {
    VirtualTime time = simulation.universe().time;
    long end = time.nowNanos() + seconds * 1_000 * VirtualTime.MILLI;
    while (!condition.getAsBoolean()) {
      assertTrue(time.runNext() && time.nowNanos() < end, "not in " + seconds + " s");
    }
  }

  static List<RunReport> inParallel(List<RunConfig> configs) throws InterruptedException {
    ExecutorService executor = Executors.newFixedThreadPool(THREADS);
    try {
      List<Future<RunReport>> running = new ArrayList<>();
      configs.forEach(config -> running.add(executor.submit(() -> RuntimeSimulation.run(config))));
      List<RunReport> reports = new ArrayList<>();
      for (Future<RunReport> done : running) {
        reports.add(done.get());
      }
      return reports;
    } catch (ExecutionException e) {
      throw new AssertionError("the simulator itself is broken", e.getCause());
    } finally {
      executor.shutdownNow();
    }
  }
}
