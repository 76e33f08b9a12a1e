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
import java.util.function.Function;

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
    return inParallel(configs, RuntimeSimulation::run);
  }

  static <C, R> List<R> inParallel(List<C> configs, Function<C, R> run)
      throws InterruptedException {
    ExecutorService executor = Executors.newFixedThreadPool(THREADS);
    try {
      List<Future<R>> running = new ArrayList<>();
      configs.forEach(config -> running.add(executor.submit(() -> run.apply(config))));
      List<R> reports = new ArrayList<>();
      for (Future<R> done : running) {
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
