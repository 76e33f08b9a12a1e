package io.hotshot4j.chaos.process;

import io.hotshot4j.harness.NodeApi;
import io.hotshot4j.harness.ScenarioException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * One member accepts large transactions faster than its link carries them.
 *
 * <p>It accepts 12 transactions of 500 KB, without a limit and on links of 10 Mbit/s. All must be
 * decided within 40 s, and the member may send at most 4 times their bytes.
 */
final class Bursts {
  private static final int NODE = 1;
  private static final int TRANSACTIONS = 12;
  private static final int BYTES = 500_000;
  private static final int MEGABITS = 10;

  /** One copy for each of the other members, and one to spare. */
  private static final int MAX_COPIES = 4;

  /** The limited link needs 15 s for three copies. */
  private static final Duration LIMIT = Duration.ofSeconds(40);

  private final RoutedNetwork network;
  private final Figures report;

  Bursts(RoutedNetwork network) {
    this.network = network;
    this.report = network.stages.report;
  }

  void run() {
    network.stages.useOptimizingCompiler();
    network.start();
    burst("a burst of 6 MB");
    List<Namespaces.Fault> limits =
        network.members().stream().map(node -> network.hosts.limit(node, MEGABITS)).toList();
    burst("a burst of 6 MB at " + MEGABITS + " Mbit/s");
    limits.forEach(Namespaces.Fault::end);
  }

  private void burst(String stage) {
    NodeApi api = network.stages.processes.api(NODE);
    long before = network.hosts.sentBytes(NODE);
    List<Submission> waiting = new ArrayList<>();
    for (int i = 0; i < TRANSACTIONS; i++) {
      waiting.add(
          network
              .stages
              .load
              .submitOnce(NODE, BYTES)
              .orElseThrow(() -> new ScenarioException(stage + ": a transaction was refused")));
    }
    Duration time =
        network.await(
            LIMIT,
            () -> {
              while (!waiting.isEmpty() && waiting.getFirst().isDecided(api)) {
                waiting.removeFirst();
              }
              return waiting.isEmpty();
            },
            () -> stage + ": not all transactions are decided, " + sent(copies(before)) + ",");
    double copies = copies(before);
    report.time(stage, "decided after", time, LIMIT, sent(copies));
    if (copies > MAX_COPIES) {
      report.fault(stage + ": " + sent(copies) + ", and the limit is " + MAX_COPIES);
    }
  }

  private double copies(long bytesBefore) {
    return (double) (network.hosts.sentBytes(NODE) - bytesBefore) / (TRANSACTIONS * BYTES);
  }

  private static String sent(double copies) {
    return String.format(Locale.ROOT, "node %s sent %.1f times their bytes", NODE, copies);
  }
}
