package io.hotshot4j.runtimesim;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.Timing;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.runtimesim.mutant.RuntimeMutant;
import io.hotshot4j.runtimesim.node.Host;
import io.hotshot4j.runtimesim.node.Incarnation;
import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Members whose disks hang: they are connected and say nothing. With the default timing one client
 * of one node submits a transaction, waits until it is decided, and submits the next.
 */
@Tag("slow")
class SilentMembersTest {
  private static final long SECOND = 1_000_000_000L;

  private final RuntimeSimulation simulation;
  private final List<Host> hosts;

  SilentMembersTest() {
    simulation =
        new RuntimeSimulation(
            new RunConfig(7, 7, 0, RuntimeMutant.NONE),
            options -> options.withTiming(Timing.defaults()),
            null);
    simulation.universe().faults.heal();
    hosts = simulation.hosts();
  }

  private long now() {
    return simulation.universe().time.nowNanos();
  }

  /** Submits to the first node and says how many milliseconds it takes until it is decided. */
  private long decide(int number) {
    long begun = now();
    Incarnation node = Objects.requireNonNull(hosts.getFirst().node());
    node.submit(Transaction.ofUtf8("transaction " + number));
    Runs.until(simulation, () -> node.node().status().poolTransactions() == 1, 10);
    Runs.until(simulation, () -> node.node().status().poolTransactions() == 0, 3_600);
    return (now() - begun) / 1_000_000;
  }

  @ParameterizedTest
  @CsvSource({"5 6", "4 6", "1 2"})
  void onlyTheFirstTransactionsWaitForThem(String silent) {
    hosts.forEach(Host::start);
    Runs.until(simulation, () -> hosts.stream().allMatch(host -> host.node() != null), 60);
    for (int i = 0; i < 20; i++) {
      decide(i);
    }
    for (String each : silent.split(" ")) {
      hosts.get(Integer.parseInt(each)).disk().hang(100_000 * SECOND);
    }
    long first = 0;
    for (int i = 20; i < 30; i++) {
      first = Math.max(first, decide(i));
    }
    long later = 0;
    for (int i = 30; i < 60; i++) {
      later = Math.max(later, decide(i));
      Runs.until(simulation, everySecond(i), 10);
    }
    simulation.hosts().forEach(Host::bury);
    assertTrue(first <= 5_000 && later <= 2_000, "took " + first + " ms, later " + later + " ms");
  }

  /** A client that takes its time: the network is idle in between, in whosever view. */
  private BooleanSupplier everySecond(int number) {
    long end = now() + number % 7 * SECOND;
    return () -> now() >= end;
  }
}
