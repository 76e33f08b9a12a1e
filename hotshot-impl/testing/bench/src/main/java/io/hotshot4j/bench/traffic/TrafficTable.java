package io.hotshot4j.bench.traffic;

import io.hotshot4j.bench.Program;
import java.time.Duration;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * {@code hotshot-impl/testing/bench/traffic}: a table with a line for each size of network.
 *
 * <p>A network of 1,000 members needs a {@code BENCH_HEAP} of at least 3g.
 */
@Command(
    name = "traffic",
    description =
        "Counts the traffic of fault-free networks of several sizes in virtual time, using"
            + " complete nodes, Ed25519 signatures and the real wire format. Prints a Markdown table."
            + " Byte counts exclude transport overhead.")
final class TrafficTable extends Program {
  private static final int FIRST_VIEW = 4;

  /** What is decided was followed by two views. */
  private static final int LEAD = 2;

  @Option(
      names = "--nodes",
      paramLabel = "N",
      split = ",",
      description = "Committee sizes, each 1 to 4096. 1,000 members need 3 GB of heap.")
  List<Integer> sizes = List.of(4, 10, 31, 100, 300, 1000);

  @Option(
      names = "--transactions",
      paramLabel = "K",
      description = "Transactions per block, 1 to 4000.")
  int transactions = 256;

  @Option(
      names = "--payload",
      paramLabel = "BYTES",
      description = "Bytes per transaction, 12 to 1024.")
  int payload = 1024;

  @Option(names = "--views", paramLabel = "V", description = "Views to average over, 1 to 1000.")
  int views = 8;

  /** See {@code --help}. */
  public static void main(String[] arguments) {
    new TrafficTable().run(arguments);
  }

  @Override
  public Integer call() {
    sizes.forEach(size -> requireRange("--nodes", size, 1, 4096));
    requireRange("--transactions", transactions, 1, 4000);
    requireRange("--payload", payload, 12, 1024);
    requireRange("--views", views, 1, 1000);
    System.out.print(TrafficRow.HEAD);
    for (int size : sizes) {
      System.out.print(measure(size).markdown());
    }
    return 0;
  }

  private TrafficRow measure(int size) {
    long began = System.nanoTime();
    VirtualNetwork network =
        new VirtualNetwork(size, transactions, payload, new VirtualNetwork.Probe() {});
    Duration start = network.time();
    int last = FIRST_VIEW + views - 1;
    network.runToHeight(last + LEAD);
    TrafficRow row = TrafficRow.of(network, FIRST_VIEW, last);
    System.err.printf(
        "n = %d: %d blocks decided by all, %d ms of virtual time, %d other frames; took %d s%n",
        size,
        last + LEAD,
        network.time().minus(start).toMillis(),
        row.otherFrames(),
        (System.nanoTime() - began) / 1_000_000_000L);
    return row;
  }
}
