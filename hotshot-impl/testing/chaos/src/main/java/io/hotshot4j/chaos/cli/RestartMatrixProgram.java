package io.hotshot4j.chaos.cli;

import io.hotshot4j.chaos.process.Matrix;
import io.hotshot4j.chaos.process.MemberAttack;
import io.hotshot4j.chaos.process.Setup;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Runs the long form of the restart matrix.
 *
 * <p>Only its faults of connections use {@code --transport cdn}.
 */
@Command(
    name = "restart-matrix",
    description =
        "Starts a CDN server and sequencers as local processes, submits transactions, and "
            + "kills, pauses and disconnects varying numbers of them. Uses only their HTTP API to"
            + " check that every decided transaction appears once and never moves, all nodes have"
            + " the same chain, nothing is decided without a quorum, and progress resumes with "
            + "one. If a check fails, prints the reason and exits with status 1.",
    footerHeading = "%nAttacks for --one-by-one:%n")
public final class RestartMatrixProgram extends ScenarioProgram {
  @Option(
      names = "--nodes",
      defaultValue = "7",
      paramLabel = "COUNT",
      description = "Number of members, 1 to 40. [default: 7]")
  private int nodes;

  @Option(
      names = "--one-by-one",
      split = ",",
      paramLabel = "ATTACK",
      description =
          "Instead of the full matrix, apply these attacks to each member in turn, while the "
              + "others stay healthy and observers join and leave. Uses the default timing. Either "
              + "'all' or a comma-separated list of the attacks below.")
  private List<String> oneByOne = List.of();

  @Option(
      names = "--longest-pause",
      defaultValue = "5",
      paramLabel = "SECONDS",
      description =
          "While a quorum is healthy, the longest allowed time without a decided transaction "
              + "(if one is pending) or without a ready /readyz. [default: 5]")
  private int longestPause;

  @Option(
      names = "--observers",
      defaultValue = "1",
      paramLabel = "COUNT",
      description =
          "With --one-by-one: number of concurrent observers (non-members) that join, fetch "
              + "all blocks, submit transactions and leave. [default: 1]")
  private int observers;

  @Option(
      names = "--rounds",
      defaultValue = "1",
      paramLabel = "COUNT",
      description = "Number of rounds to run on the same network. [default: 1]")
  private int rounds;

  @Option(
      names = "--minutes",
      defaultValue = "0",
      paramLabel = "COUNT",
      description = "Keep starting rounds for this many minutes. [default: 0]")
  private long minutes;

  private RestartMatrixProgram() {}

  /** The program. */
  public static void main(String[] arguments) {
    System.exit(commandLine().execute(arguments));
  }

  static CommandLine commandLine() {
    return new RestartMatrixProgram().withFooter(describe(14, MemberAttack.values()));
  }

  @Override
  public Integer call() throws IOException {
    requireWithin("--nodes", nodes, 1, 40);
    if (longestPause < 1) {
      throw new IllegalArgumentException(
          "--longest-pause is " + longestPause + "; must be at least 1");
    }
    requireWithin("--observers", observers, 0, 40);
    List<MemberAttack> chosen = oneByOne.stream().flatMap(code -> attacks(code).stream()).toList();
    Setup setup = setup(nodes + " nodes", chosen.isEmpty(), longestPause);
    long end = System.nanoTime() + Duration.ofMinutes(minutes).toNanos();
    IntPredicate isDue = round -> round <= rounds || System.nanoTime() < end;
    Matrix.run(setup, nodes, chosen.isEmpty() ? 0 : observers, chosen, isDue);
    setup.report().faults().forEach(this::say);
    return setup.report().faults().isEmpty() ? 0 : 1;
  }

  private static List<MemberAttack> attacks(String code) {
    MemberAttack[] known = MemberAttack.values();
    List<MemberAttack> found =
        Stream.of(known).filter(each -> code.equals("all") || code.equals(each.code())).toList();
    if (found.isEmpty()) {
      throw new IllegalArgumentException(
          "--one-by-one contains '" + code + "', not one of all, " + codes(known));
    }
    return found;
  }
}
