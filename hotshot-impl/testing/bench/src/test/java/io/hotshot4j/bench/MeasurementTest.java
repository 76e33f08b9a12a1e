package io.hotshot4j.bench;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotshot4j.bench.load.Cluster;
import io.hotshot4j.bench.load.Counters;
import io.hotshot4j.bench.load.Outcomes;
import io.hotshot4j.bench.load.Target;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class MeasurementTest {
  @Test
  void windowLastsUntilSomethingIsDecided() throws InterruptedException {
    try (Measurement measurement = new Measurement(new Settings(), new ColdNode())) {
      measurement.generator().submitOne(0);

      Figures figures = measurement.window("cold", 1);

      assertEquals(1, figures.number("txPerSecond") * figures.number("seconds"), 1e-6);
    }
  }

  /** Decides two seconds after the window's first sample. */
  private static final class ColdNode implements Cluster, Target {
    private final CompletableFuture<Outcomes> listener = new CompletableFuture<>();
    private final CompletableFuture<Void> sampled = new CompletableFuture<>();

    @Override
    public void listen(Outcomes outcomes) {
      listener.complete(outcomes);
    }

    @Override
    public void submit(long[] ids) {
      Executor later = CompletableFuture.delayedExecutor(2, TimeUnit.SECONDS);
      var _ = sampled.thenRunAsync(() -> listener.join().decided(ids), later);
    }

    @Override
    public List<Counters> counters() {
      sampled.complete(null);
      return List.of();
    }

    @Override
    public List<Target> targets() {
      return List.of(this);
    }

    @Override
    public double replicaCpuSeconds() {
      return 0;
    }

    @Override
    public double generatorCpuSeconds() {
      return 0;
    }

    @Override
    public double cdnCpuSeconds() {
      return 0;
    }

    @Override
    public List<Double> rssMegabytes() {
      return List.of();
    }

    @Override
    public void close() {}
  }
}
