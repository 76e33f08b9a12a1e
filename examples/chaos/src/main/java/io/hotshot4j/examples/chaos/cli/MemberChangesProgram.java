package io.hotshot4j.examples.chaos.cli;

import io.hotshot4j.examples.chaos.process.BoundaryStep;
import io.hotshot4j.examples.chaos.process.ChangeScenario;
import io.hotshot4j.examples.chaos.process.ChangeSetup;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Runs a scenario in which the members of a network change. */
@Command(
    name = "member-changes",
    sortOptions = false,
    usageHelpAutoWidth = true,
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
    System.exit(commandLine().execute(arguments));
  }

  static CommandLine commandLine() {
    List<String> footer = new ArrayList<>(List.of("Scenarios:"));
    for (ChangeScenario each : ChangeScenario.values()) {
      footer.add("  %-17s%s".formatted(each.code(), each.description()));
    }
    footer.add("%nSteps:");
    for (BoundaryStep each : BoundaryStep.values()) {
      footer.add("  %-17s%s".formatted(each.code(), each.description()));
    }
    return withFooter(new MemberChangesProgram(), footer);
  }

  @Override
  public Integer call() throws IOException {
    ChangeScenario chosen =
        find("the scenario", scenario, ChangeScenario.values(), ChangeScenario::code);
    List<BoundaryStep> chosenSteps =
        steps.stream()
            .map(code -> find("a step", code, BoundaryStep.values(), BoundaryStep::code))
            .toList();
    requireWithin("--da-committee", daCommittee, 0, 4);
    int rate = rate();
    requireWithin("--longest-pause", longestPause, 1, 120);
    requireWithin("--longest-recovery", longestRecovery, 1, 120);
    return run(
        chosen.code(),
        place -> {
          ChangeSetup setup =
              new ChangeSetup(
                  bin(),
                  place,
                  seed(),
                  quick || chosen == ChangeScenario.CATCH_UP, // A snapshot takes 500 blocks.
                  daCommittee,
                  rate,
                  Duration.ofSeconds(longestPause),
                  Duration.ofSeconds(longestRecovery));
          return chosen.run(
              setup, steps.isEmpty() ? List.of(BoundaryStep.values()) : chosenSteps, this::say);
        });
  }
}
