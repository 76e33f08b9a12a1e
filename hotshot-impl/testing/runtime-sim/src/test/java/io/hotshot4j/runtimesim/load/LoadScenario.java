package io.hotshot4j.runtimesim.load;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;

/** The network of one test. */
abstract class LoadScenario {
  private static final long SEED = Long.getLong("rtsim.seed", 1);

  final Workload workload = new Workload();
  private @Nullable LoadNetwork network;

  void start() {
    stop();
    System.out.println("Seed " + SEED);
    network = new LoadNetwork(SEED, workload);
  }

  @AfterEach
  void stop() {
    if (network != null) {
      network.close();
    }
  }

  LoadNetwork network() {
    return Objects.requireNonNull(network);
  }

  /** Submits good transactions to the first two members in turn. */
  void steadyLoad(int count, long pauseMillis) {
    for (int i = 0; i < count; i++) {
      network().submit(i % 2, "good", 0);
      network().pass(pauseMillis);
    }
  }

  void requireDecidedWithin(long millis) {
    assertTrue(network().drains(millis), network()::toString);
  }

  /** Requires that the network decides no block for 10 s, after a few seconds to settle. */
  void requireIdle() {
    network().pass(5_000);
    long height = network().height;
    network().pass(10_000);
    assertEquals(height, network().height);
  }

  List<Long> failedViews() {
    return network().nodes.stream().map(each -> each.engine().status().viewsTimedOut()).toList();
  }

  /** Returns a percentile of the good transactions' waits, in milliseconds. */
  long percentile(int percent) {
    List<Long> sorted = network().waits.stream().sorted().toList();
    return sorted.get((sorted.size() - 1) * percent / 100);
  }
}
