package io.hotshot4j.bench;

import io.hotshot4j.bench.load.Cluster;
import io.hotshot4j.bench.load.OperatingSystem;
import io.hotshot4j.bench.load.Workspace;
import io.hotshot4j.bench.peer.Peer;
import java.util.concurrent.TimeUnit;

/** A cluster under load, observed for a while at a time. One thread. */
final class Measurement implements AutoCloseable {
  private static final int EXTRA_SECONDS = 30;

  private final Settings settings;
  private final Cluster cluster;
  private final Generator generator;

  Measurement(Settings settings, Workspace workspace) throws Exception {
    this(settings, start(settings, workspace));
  }

  Measurement(Settings settings, Cluster cluster) {
    this.settings = settings;
    this.cluster = cluster;
    this.generator = new Generator(cluster.targets());
  }

  private static Cluster start(Settings settings, Workspace workspace) throws Exception {
    Peer peer = settings.peer;
    if (peer != null) {
      return peer.start(settings.nodes(), settings.payload, settings.isDurable(), workspace);
    }
    return settings.processes
        ? new ProcessCluster(settings, workspace)
        : new LocalCluster(settings, workspace, ReplicaUnderTest::new);
  }

  /** Lets load run uncounted, kills whoever is to be dead, and goes on with the load asked for. */
  void warmUp() throws InterruptedException {
    progress("warming up for " + settings.warmup + " s");
    settings.warm(generator);
    pass("warm-up", settings.warmup, this::rehearse);
    if (generator.isClosed() && settings.window() < settings.warmupWindow) {
      generator.drain();
      settings.load(generator);
    }
    if (settings.dead > 0 && cluster instanceof ProcessCluster processes) {
      processes.killTheIdle();
    }
  }

  /**
   * Reads what a window reads. The first readings load classes in every replica, and its JVM then
   * compiles hot code anew. That must not fall into the first window.
   */
  private void rehearse() {
    generator.takeLatencies();
    sample();
  }

  /** The load; whoever changes it measures something else from then on. */
  Generator generator() {
    return generator;
  }

  /**
   * Measures for so many seconds, or for longer until something is decided. Cold nodes may decide
   * nothing in a short window, which then has no cost per transaction.
   */
  Figures window(String name, int seconds) throws InterruptedException {
    return measure(name, seconds, EXTRA_SECONDS);
  }

  /** Measures for exactly so many seconds, so that a time series shows a stall. */
  Figures fixedWindow(String name, int seconds) throws InterruptedException {
    return measure(name, seconds, 0);
  }

  private Figures measure(String name, int seconds, int extra) throws InterruptedException {
    generator.takeLatencies();
    Figures.Sample before = sample();
    pass(name, seconds, () -> {});
    for (int i = 0; i < extra && generator.decidedCount() == before.decided(); i++) {
      pass(name + ", waiting for a decision", 1, () -> {});
    }
    Figures.Sample after = sample();
    return Figures.of(settings, before, after, generator.takeLatencies(), cluster.rssMegabytes());
  }

  private Figures.Sample sample() {
    return new Figures.Sample(
        System.nanoTime(),
        generator.submittedCount(),
        generator.decidedCount(),
        generator.fullCount(),
        generator.failedCount(),
        cluster.replicaCpuSeconds(),
        cluster.generatorCpuSeconds(),
        cluster.cdnCpuSeconds(),
        OperatingSystem.machineCpuSeconds(),
        OperatingSystem.stolenCpuSeconds(),
        cluster.counters());
  }

  /**
   * Lets the load run. The task runs once a second in the first half, so a slow one has time to
   * end.
   */
  private void pass(String what, int seconds, Runnable task) throws InterruptedException {
    long start = System.nanoTime();
    long before = generator.decidedCount();
    for (int i = 1; i <= seconds; i++) {
      long end = start + TimeUnit.SECONDS.toNanos(i);
      if (2 * i <= seconds && end - System.nanoTime() > 0) {
        task.run();
      }
      TimeUnit.NANOSECONDS.sleep(end - System.nanoTime());
      long decided = generator.decidedCount();
      progress(what + " " + i + "/" + seconds + ": " + (decided - before) + " transactions/s");
      before = decided;
    }
  }

  static void progress(String line) {
    System.err.println(line);
  }

  @Override
  public void close() {
    generator.close();
    cluster.close();
  }
}
