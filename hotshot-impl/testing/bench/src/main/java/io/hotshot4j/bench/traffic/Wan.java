package io.hotshot4j.bench.traffic;

import io.hotshot4j.bench.Program;
import io.hotshot4j.runtime.NodeBuilder;
import java.util.Locale;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code hotshot-impl/testing/bench/wan}: the time to finality on a wide-area network. */
@Command(
    name = "wan",
    description =
        "Measures the time from submitting a transaction until the last member has decided it, on"
            + " a simulated wide-area network. Runs complete nodes in virtual time, without CPU"
            + " time or bandwidth limits. The same options always give the same figures.")
final class Wan extends Program {
  @Option(names = "--members", paramLabel = "N", description = "Committee size, 2 to 300.")
  int members = 50;

  @Option(
      names = "--network",
      paramLabel = "NAME",
      converter = TopologyName.class,
      description =
          "uniform (50 ms between any two members), mesh (ten regions, connected directly) or"
              + " relay (ten regions, connected through a relay in us-east-1).")
  Topology network = Topology.RELAY;

  @Option(
      names = "--rate",
      paramLabel = "R",
      description = "Transactions per second at all members together, 0.01 to 10000.")
  double rate = 50;

  @Option(
      names = "--payload",
      paramLabel = "BYTES",
      description = "Bytes per transaction, 8 to 1048576.")
  int payload = 16;

  @Option(
      names = "--seconds",
      paramLabel = "S",
      description = "Virtual seconds to measure, 1 to 3600.")
  int seconds = 30;

  @Option(
      names = "--vote-broadcast-limit",
      paramLabel = "N",
      description = "Largest committee in which votes go to every member, 16 to 4096.")
  int voteBroadcastLimit = NodeBuilder.DEFAULT_VOTE_BROADCAST_LIMIT;

  @Option(names = "--no-commit-votes", description = "The members cast no commit votes.")
  boolean noCommitVotes;

  @Option(
      names = "--dropping",
      paramLabel = "F",
      description =
          "Number of consecutive leaders that drop all forwarded transactions, fewer than"
              + " --members. Nothing is submitted to them.")
  int dropping;

  @Option(names = "--seed", paramLabel = "SEED", description = "Seed of the load and the jitter.")
  long seed = 1;

  /** Parses the name of a topology. */
  static final class TopologyName implements CommandLine.ITypeConverter<Topology> {
    @Override
    public Topology convert(String value) {
      for (Topology each : Topology.values()) {
        if (each.name().equalsIgnoreCase(value)) {
          return each;
        }
      }
      throw new CommandLine.TypeConversionException(
          "'" + value + "' is not uniform, mesh or relay");
    }
  }

  /** See {@code --help}. */
  public static void main(String[] arguments) {
    new Wan().run(arguments);
  }

  @Override
  public Integer call() {
    requireRange("--members", members, 2, 300);
    require(
        rate >= 0.01 && rate <= 10_000, "--rate must be between 0.01 and 10000, but is " + rate);
    requireRange("--payload", payload, Long.BYTES, 1 << 20);
    requireRange("--seconds", seconds, 1, 3600);
    requireRange(
        "--vote-broadcast-limit",
        voteBroadcastLimit,
        NodeBuilder.DEFAULT_VOTE_BROADCAST_LIMIT,
        4096);
    requireRange("--dropping", dropping, 0, members - 1);
    WanRun.Result result = WanRun.measure(this);
    System.out.print(report(result));
    return result.undecided() == 0 && result.duplicates() == 0 ? 0 : 1;
  }

  static String report(WanRun.Result result) {
    return String.format(
        Locale.ROOT,
        """
        transactions                             %d
        submit to decided on the last member     mean %.0f ms, p99 %.0f ms, max %.0f ms
        failed views                             %d
        duplicates                               %d
        undecided                                %d
        vote frames per member and healthy view  %.2f
        forward frames per transaction           %.2f
        """,
        result.transactions(),
        result.meanMillis(),
        result.p99Millis(),
        result.maxMillis(),
        result.failedViews(),
        result.duplicates(),
        result.undecided(),
        result.votesPerMember(),
        result.forwardsPerTransaction());
  }
}
