package io.hotshot4j.sim.soak;

import io.hotshot4j.sim.SimReport;
import io.hotshot4j.sim.Simulation;
import io.hotshot4j.sim.plan.SimConfig;
import io.hotshot4j.sim.shrink.Shrinker;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongFunction;
import java.util.function.LongPredicate;

/**
 * Simulates seed after seed. Arguments: {@code minutes}, {@code seeds}, {@code changes}, {@code
 * limits} or {@code large}, the number of minutes or seeds, threads, first seed, directory for
 * failing seeds. Ends with 1 if anything was violated.
 */
public final class Soak {
  private static final long PROGRESS_SECONDS = 30;
  private static final long TABLE_EVERY = 10;
  private static final int SHRINKING_RUNS = 200;

  private final Tally tally = new Tally();
  private final AtomicLong next;
  private final LongPredicate isWanted;
  private final LongFunction<SimConfig> configs;
  private final Path failures;

  private Soak(
      long firstSeed, LongPredicate isWanted, LongFunction<SimConfig> configs, Path failures) {
    this.next = new AtomicLong(firstSeed);
    this.isWanted = isWanted;
    this.configs = configs;
    this.failures = failures;
  }

  /** See the script. */
  public static void main(String[] arguments) throws InterruptedException {
    int threads = Integer.parseInt(arguments[2]);
    long first = Long.parseLong(arguments[3]);
    Path failures = Path.of(arguments[4]);
    Soak soak;
    if (!arguments[0].equals("minutes")) {
      long seeds = Long.parseLong(arguments[1]);
      LongFunction<SimConfig> configs =
          switch (arguments[0]) {
            case "changes" -> Soak::changing;
            case "limits" -> seed -> SimConfig.swarmWithChanges(seed).withRaises();
            case "large" -> seed -> inEitherVersion(large(seed));
            default -> Soak::mixed;
          };
      soak = new Soak(first, seed -> seed - first < seeds, configs, failures);
      System.out.printf("running seeds %d to %d%n", first, first + seeds - 1);
    } else {
      double minutes = Double.parseDouble(arguments[1]);
      long deadline = System.nanoTime() + (long) (minutes * 60e9);
      soak = new Soak(first, _ -> System.nanoTime() < deadline, Soak::mixed, failures);
      System.out.printf(
          "soaking for %.1f minutes in %d threads, starting at seed %d%n", minutes, threads, first);
    }
    System.exit(soak.run(threads) == 0 ? 0 : 1);
  }

  /** Returns a seed's configuration. Members change in every third seed. */
  public static SimConfig mixed(long seed) {
    return seed % 3 == 1 ? changing(seed) : inEitherVersion(SimConfig.swarm(seed));
  }

  /** Returns a configuration whose members change. Five seeds in 11 also raise the limits. */
  private static SimConfig changing(long seed) {
    SimConfig config = SimConfig.swarmWithChanges(seed);
    return seed % 11 < 5 ? config.withRaises() : inEitherVersion(config);
  }

  /** Returns a short configuration of 17 to 40 members, which send their timeouts to collectors. */
  private static SimConfig large(long seed) {
    return SimConfig.swarm(seed).withNodes(17 + Math.floorMod(seed, 24)).withViews(30);
  }

  /** Seven seeds in 14 start with version 2. No other choice has a period of seven. */
  private static SimConfig inEitherVersion(SimConfig config) {
    return config.withProtocolVersion(config.seed() % 14 < 7 ? 2 : 1);
  }

  private long run(int threads) throws InterruptedException {
    List<Thread> workers = new ArrayList<>();
    for (int i = 0; i < threads; i++) {
      Thread worker = new Thread(this::work, "soak-" + i);
      worker.start();
      workers.add(worker);
    }
    for (long tick = 1; workers.stream().anyMatch(Thread::isAlive); tick++) {
      long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(PROGRESS_SECONDS);
      for (Thread worker : workers) {
        long left = TimeUnit.NANOSECONDS.toMillis(end - System.nanoTime());
        worker.join(Math.max(1, left));
      }
      System.out.println(tally.line());
      if (tick % TABLE_EVERY == 0) {
        System.out.print(tally.faultTable());
      }
    }
    System.out.print(tally.faultTable());
    System.out.println(tally.line());
    return tally.findings();
  }

  private void work() {
    for (long seed = next.getAndIncrement(); isWanted.test(seed); seed = next.getAndIncrement()) {
      SimReport report = Simulation.run(configs.apply(seed));
      tally.add(report);
      if (report.violation().isPresent()) {
        tell(report);
      }
    }
  }

  private void tell(SimReport report) {
    try {
      System.out.println("FINDING " + report.summary());
      System.out.println("  written to " + FailureFile.write(failures, report));
      Shrinker shrinker = new Shrinker(report, SHRINKING_RUNS);
      SimReport small = shrinker.shrink();
      System.out.println("  shrunk: " + shrinker.summary());
      System.out.println("  to " + FailureFile.write(failures.resolve("shrunk"), small));
    } catch (IOException e) {
      throw new UncheckedIOException("cannot write to " + failures, e);
    }
  }
}
