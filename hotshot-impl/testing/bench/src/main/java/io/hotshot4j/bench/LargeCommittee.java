package io.hotshot4j.bench;

import static io.hotshot4j.bench.MarkdownTable.number;

import java.io.IOException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code hotshot-impl/testing/bench/committee}: real members through ordinary events. */
@Command(
    name = "committee",
    description =
        "Runs members in this JVM behind a CDN server whose link is limited. They start, lose the"
            + " next leader and then the server, and must decide 10 blocks within 3 minutes each"
            + " time. Needs root, unshare and tc, and changes only a network namespace of its own.")
final class LargeCommittee extends Program {
  private static final int BLOCKS = 10;

  @Option(names = "--nodes", paramLabel = "N", description = "Members, 4 to 256.")
  int size = 64;

  @Option(names = "--mbits", paramLabel = "R", description = "The server's link, in Mbit/s.")
  int rate = 50;

  @Option(names = "--warmup", paramLabel = "B", description = "Blocks before the healthy ones.")
  int warmup = 50;

  private final MarkdownTable table = new MarkdownTable();

  /** See {@code --help}. */
  public static void main(String[] arguments) {
    new LargeCommittee().run(arguments);
  }

  @Override
  public Integer call() throws IOException, InterruptedException {
    requireRange("--nodes", size, 4, 256);
    requireAtLeast("--mbits", rate, 1);
    requireAtLeast("--warmup", warmup, 0);
    require(ShapedMesh.isInEmptyNamespace(), "start this program with its launcher, as root");
    try (ShapedCommittee network = new ShapedCommittee(size, rate)) {
      measure("start", network);
      network.decide(warmup);
      measure("healthy", network);
      network.stopLeader();
      measure("member stopped", network);
      network.restartServer();
      measure("server restarted", network);
    }
    System.out.print(table);
    return 0;
  }

  private void measure(String event, ShapedCommittee network) throws InterruptedException {
    ShapedCommittee.Period period = network.decide(BLOCKS);
    Measurement.progress(event + ": " + period);
    table
        .row()
        .cell(BLOCKS + " blocks after", event)
        .cell("longest gap, s", number(period.longestGapNanos() / 1e9))
        .cell("MB", number(period.bytes() / 1e6))
        .cell("proposals", period.frames().get(1))
        .cell("votes", period.frames().get(3))
        .cell("timeouts", period.frames().get(4))
        .cell("certificates", period.frames().get(5));
  }
}
