package io.hotshot4j.chaos.cli;

import io.hotshot4j.chaos.process.BoundaryStep;
import io.hotshot4j.chaos.process.ChangeScenario;
import io.hotshot4j.chaos.process.Setup;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * Runs a scenario in which the members of a network change.
 *
 * <p>After the switch to protocol version 2, commit certificates must decide at least half of the
 * blocks. With {@code --da-committee}, the scenario {@code catch-up} omits the snapshot and the
 * client.
 */
@Command(
    name = "member-changes",
    description =
        "Starts a CDN server and sequencers as local processes, submits transactions, and changes"
            + " the members with 'sequencer members'. Checks that every accepted transaction is"
            + " decided once, that all nodes have the same chain, and that pauses stay within their"
            + " limits. If a check fails, prints the reason and exits with status 1.",
    footerHeading = "%n")
public final class MemberChangesProgram extends ScenarioProgram {
  @Parameters(paramLabel = "SCENARIO", description = "One of the scenarios below.")
  private String scenario = "";

  @Option(
      names = "--steps",
      split = ",",
      paramLabel = "STEP",
      description =
          "For 'kills': a comma-separated list of the steps below. [default: all of them]")
  private List<String> steps = List.of();

  @Option(
      names = "--da-committee",
      paramLabel = "COUNT",
      description = "Size of the DA committee, 1 to 4. [default: all members store all payloads]")
  private int daCommittee;

  @Option(
      names = "--quick",
      description = "Propose a block every 20 ms, instead of using the default timing.")
  private boolean quick;

  @Option(
      names = "--longest-pause",
      defaultValue = "2",
      paramLabel = "SECONDS",
      description =
          "For 'replace' and 'version': the longest allowed time between two decisions. [default: 2]")
  private int longestPause;

  @Option(
      names = "--longest-recovery",
      defaultValue = "10",
      paramLabel = "SECONDS",
      description =
          "For 'kills': the longest allowed time from a quorum being back until a transaction"
              + " that is submitted then is decided. [default: 10]")
  private int longestRecovery;

  private MemberChangesProgram() {}

  /** The program. */
  public static void main(String[] arguments) {
    disableLogging();
    System.exit(commandLine().execute(arguments));
  }

  static CommandLine commandLine() {
    Stream<String> scenarios =
        Stream.concat(Stream.of("Scenarios:"), describe(17, ChangeScenario.values()));
    Stream<String> steps =
        Stream.concat(Stream.of("%nSteps:"), describe(17, BoundaryStep.values()));
    return new MemberChangesProgram().withFooter(Stream.concat(scenarios, steps));
  }

  @Override
  public Integer call() throws IOException {
    ChangeScenario chosen = find("the scenario", scenario, ChangeScenario.values());
    List<BoundaryStep> chosenSteps =
        steps.isEmpty()
            ? List.of(BoundaryStep.values())
            : steps.stream().map(code -> find("a step", code, BoundaryStep.values())).toList();
    requireWithin("--da-committee", daCommittee, 0, 4);
    requireWithin("--longest-pause", longestPause, 1, 120);
    requireWithin("--longest-recovery", longestRecovery, 1, 120);
    boolean isQuick = quick || chosen == ChangeScenario.CATCH_UP; // A snapshot takes 500 blocks.
    Setup setup = setup(chosen.code(), isQuick, longestPause);
    Duration recovery = Duration.ofSeconds(longestRecovery);
    return run(setup, () -> chosen.run(setup, daCommittee, chosenSteps, recovery));
  }
}
