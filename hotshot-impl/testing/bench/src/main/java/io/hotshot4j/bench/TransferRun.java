package io.hotshot4j.bench;

import io.hotshot4j.bench.bank.BankCluster;
import io.hotshot4j.bench.bank.Count;
import io.hotshot4j.bench.bank.Wallets;
import io.hotshot4j.bench.load.OperatingSystem;
import io.hotshot4j.bench.load.Target;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;
import org.HdrHistogram.Histogram;

/** One start of a network that executes transfers, and the loads that it is measured under. */
final class TransferRun implements AutoCloseable {
  static final int WINDOW = 2048;
  private static final String RATE = "calls/s";

  private static final String CPU = "CPU µs";
  private static final String DISK = "disk KB";
  private static final String STATEMENTS = "SQL statements";
  private static final String DELETED = "rows deleted";

  private static final int OVERLOAD = 3;
  private static final int PAUSE_MILLIS = 200;

  private final BankCluster cluster;
  private Generator generator;
  private final int members;
  private final int window;
  private final Recorder figures;

  // The calls of the generators before this one.
  private long doneBefore;
  private long submittedBefore;

  /** A way to a member's {@code execute}. */
  private enum Route {
    DIRECT("in process"),
    SINGLE("HTTP, single"),
    BATCH("HTTP, batches");
    final String title;

    Route(String title) {
      this.title = title;
    }
  }

  /** The heights of an average member, and its costs by the names of their figures. */
  private record Usage(double height, double oldestHeight, Map<String, Double> costs) {}

  /** The counters of the generator. */
  private record Sample(long nanos, long offered, long done, long busy, long failed) {
    double perSecond(Sample before, ToLongFunction<Sample> count) {
      return (count.applyAsLong(this) - count.applyAsLong(before)) * 1e9 / (nanos - before.nanos);
    }
  }

  /** Takes over a network, which it closes. */
  TransferRun(BankCluster cluster, int window, Recorder figures) {
    this.cluster = cluster;
    this.window = window;
    this.figures = figures;
    members = cluster.targets().size();
    generator = new Generator(cluster.targets());
  }

  /** Measures a closed loop, and returns its calls per second. */
  double saturate(int warmup, int seconds) throws IOException, InterruptedException {
    verify(); // Waits until the network decides.
    usage(); // Its first use loads classes, which makes a JVM compile again.
    generator.closedLoop(window);
    pass("warm-up", warmup);
    Usage first = usage();
    Sample before = sample();
    generator.takeLatencies();
    pass("saturation", seconds);
    Histogram latencies = generator.takeLatencies();
    Usage last = usage();
    Sample after = sample();
    settle();
    double calls = after.done - before.done;
    if (calls == 0) {
      throw new IOException("no call has succeeded in " + seconds + " s");
    }
    figures.record(RATE, after.perSecond(before, Sample::done));
    figures.record("calls", latencies);
    figures.record("BUSY/s", after.perSecond(before, Sample::busy));
    figures.record("failed/s", after.perSecond(before, Sample::failed));
    figures.recordPerCall(first.costs, last.costs, calls);
    double blocks = last.height - first.height;
    figures.record("calls per block", calls / blocks);
    figures.record("heights dropped in the warm-up", first.oldestHeight);
    figures.record("heights dropped per block", (last.oldestHeight - first.oldestHeight) / blocks);
    figures.record("RSS MB", cluster.rssMegabytes());
    if (first.oldestHeight == 0 || first.costs.getOrDefault(DELETED, 0.0) == 0) {
      Measurement.progress("WARNING: the warm-up ended before history was being deleted");
    }
    return after.perSecond(before, Sample::done);
  }

  /** Lets the routes take turns, in an order that rotates. A further first round is the warm-up. */
  void http(int rounds, int seconds) throws IOException, InterruptedException {
    List<Route> order = new ArrayList<>(List.of(Route.values()));
    Map<Route, List<Double>> rates = new EnumMap<>(Route.class);
    for (int round = 0; round <= rounds; round++) {
      for (Route route : order) {
        double rate = turn(route, seconds);
        if (round > 0) {
          rates.computeIfAbsent(route, _ -> new ArrayList<>()).add(rate);
        }
      }
      Collections.rotate(order, 1);
    }
    List<Double> direct = rates.getOrDefault(Route.DIRECT, List.of());
    rates.forEach((route, own) -> {
      figures.record(route.title + ", " + RATE, average(own));
      if (route != Route.DIRECT) {
        var ratios =
            IntStream.range(0, rounds)
                .mapToDouble(i -> 100 * own.get(i) / direct.get(i))
                .summaryStatistics();
        figures.record(route.title + ", % of in process", 100 * average(own) / average(direct));
        figures.record(route.title + ", % in the worst round", ratios.getMin());
        figures.record(route.title + ", % in the best round", ratios.getMax());
      }
    });
  }

  private static double average(List<Double> rates) {
    return rates.stream().mapToDouble(rate -> rate).average().orElseThrow();
  }

  /** Measures until the last answer, because a short turn has few blocks. */
  private double turn(Route route, int seconds) throws IOException, InterruptedException {
    List<Target> clients =
        route == Route.DIRECT ? List.of() : cluster.httpTargets(route == Route.BATCH);
    try {
      if (!clients.isEmpty()) {
        use(clients);
      }
      Sample before = sample();
      generator.closedLoop(window);
      pass(route.title, seconds);
      generator.drain();
      double rate = sample().perSecond(before, Sample::done);
      settle();
      return rate;
    } finally {
      clients.forEach(Target::close);
      use(cluster.targets());
    }
  }

  private void use(List<Target> targets) {
    generator.close();
    doneBefore += generator.decidedCount();
    submittedBefore += generator.submittedCount();
    generator = new Generator(targets);
  }

  /** Measures one call at a time, after a pause and at each member in turn. */
  void lone(int seconds) throws IOException, InterruptedException {
    Trips.Trip call =
        number -> {
          generator.submitOne(number % members);
          generator.drain();
        };
    long refused = generator.fullCount() + generator.failedCount();
    Trips.oneAtATime(call, seconds / 2, 0);
    generator.takeLatencies();
    Trips.oneAtATime(call, seconds, PAUSE_MILLIS);
    if (generator.fullCount() + generator.failedCount() > refused) {
      throw new IOException("a lone call has failed");
    }
    figures.record("lone call", generator.takeLatencies());
  }

  /**
   * Measures an open loop above the capacity. Signing the excess would take the members' CPU time,
   * so requests are signed ahead, and the capacity is measured again in the same way.
   */
  void overload(double rate, int capacitySeconds, int seconds)
      throws IOException, InterruptedException {
    int settling = capacitySeconds / 4;
    signAhead((int) (1.5 * rate), settling + capacitySeconds);
    generator.closedLoop(window);
    pass("settling", settling);
    Sample first = sample();
    pass("capacity", capacitySeconds);
    double capacity = sample().perSecond(first, Sample::done);
    settle();

    int offered = (int) Math.ceil(OVERLOAD * capacity);
    signAhead(offered, seconds);
    generator.takeLatencies();
    Sample before = sample();
    generator.openLoop(offered);
    pass("overload", seconds);
    Histogram latencies = generator.takeLatencies();
    Sample after = sample();
    figures.record("overload, capacity in calls/s", capacity);
    figures.record("overload, offered/s", after.perSecond(before, Sample::offered));
    figures.record("overload, successes/s", after.perSecond(before, Sample::done));
    figures.record(
        "overload, successes in % of capacity",
        100 * after.perSecond(before, Sample::done) / capacity);
    figures.record("overload", latencies);
    settle();
    figures.record("overload, total successes", generator.decidedCount() - before.done);
    figures.record("overload, total BUSY", generator.fullCount() - before.busy);
    figures.record("overload, total failed", generator.failedCount() - before.failed);
    cluster.wallets().signAhead(0, 0);
  }

  private void signAhead(int perSecond, int seconds) {
    Measurement.progress("signing " + (long) perSecond * seconds + " requests");
    cluster.wallets().signAhead(perSecond, seconds);
  }

  /** Kills a JVM under load, and times its return. No other load can follow. */
  void restart(int seconds) throws IOException, InterruptedException {
    generator.closedLoop(window);
    pass("load before kill -9", seconds);
    generator.close();
    cluster.killLast();
    long start = System.nanoTime();
    cluster.startMissing();
    figures.record("restart, s until ready", (System.nanoTime() - start) / 1e9);
    verify();
    figures.record("restart, s until a linearizable read", (System.nanoTime() - start) / 1e9);
  }

  /** Lets the load run. A closed loop keeps its size even if calls fail. */
  private void pass(String phase, int seconds) throws InterruptedException {
    for (int second = 1; second <= seconds; second++) {
      long done = generator.decidedCount();
      long busy = generator.fullCount();

      TimeUnit.SECONDS.sleep(1);
      int failed = generator.replaceFailed();
      Measurement.progress(
          "%s %s/%s: %s successes, %s BUSY, %s failed"
              .formatted(
                  phase,
                  second,
                  seconds,
                  generator.decidedCount() - done,
                  generator.fullCount() - busy,
                  failed));
    }
  }

  /** Ends the load, and waits for every answer. */
  private void settle() throws IOException, InterruptedException {
    long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(3 * Wallets.LIFETIME_SECONDS);
    for (long missing = generator.drain(); missing > 0; missing = generator.drain()) {
      if (System.nanoTime() - end > 0) {
        throw new IOException(missing + " calls got no answer");
      }
    }
    verify();
  }

  private void verify() throws IOException {
    long done = doneBefore + generator.decidedCount();
    long submitted = submittedBefore + generator.submittedCount();
    LongSummaryStatistics stored = cluster.count(Count.TRANSFERS);
    if (stored.getMin() < done || stored.getMax() > submitted) {
      throw new IOException(
          "%s of %s calls have succeeded, but the members have %s to %s transfers"
              .formatted(done, submitted, stored.getMin(), stored.getMax()));
    }
  }

  /** Waits for the members, which first submit the requests that they have received. */
  private Usage usage() {
    double height = mean(Count.HEIGHT);
    double oldestHeight = mean(Count.OLDEST_HEIGHT);
    Map<String, Double> costs = new LinkedHashMap<>();
    costs.put("checks", mean(Count.CHECKS));
    costs.put(STATEMENTS, mean(Count.STATEMENTS));
    costs.put("rows inserted", mean(Count.ROWS_INSERTED));
    costs.put(DELETED, mean(Count.ROWS_DELETED));
    costs.put(DISK, cluster.writtenBytes() / 1e3 / members);
    double compilers = cluster.compilerSeconds();
    costs.put(CPU, (cluster.cpuSeconds() - compilers) * 1e6 / members);
    costs.put("JIT µs", compilers * 1e6 / members);
    costs.put(
        "wallets' µs", OperatingSystem.cpuSeconds(ProcessHandle.current().pid()) * 1e6 / members);
    return new Usage(height, oldestHeight, costs);
  }

  private Sample sample() {
    return new Sample(
        System.nanoTime(),
        generator.submittedCount(),
        generator.decidedCount(),
        generator.fullCount(),
        generator.failedCount());
  }

  private double mean(Count count) {
    return cluster.count(count).getAverage();
  }

  @Override
  public void close() throws IOException {
    try {
      cluster.close();
    } finally {
      generator.close();
    }
  }
}
