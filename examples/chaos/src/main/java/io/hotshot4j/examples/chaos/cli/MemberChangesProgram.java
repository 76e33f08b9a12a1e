package io.hotshot4j.examples.chaos.cli;

import io.hotshot4j.examples.chaos.process.BoundaryStep;
import io.hotshot4j.examples.chaos.process.ChangeScenario;
import io.hotshot4j.examples.chaos.process.ChangeSetup;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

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
public final class MemberChangesProgram implements Callable<Integer> {
  @Spec private @Nullable CommandSpec spec;

  @Option(
      names = {"-h", "--help"},
      usageHelp = true,
      description = "Show this help and exit.")
  private boolean help;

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
      names = "--rate",
      defaultValue = "50",
      paramLabel = "COUNT",
      description = "Transactions per second, at most; 1 to 2000. [default: 50]")
  private int rate;

  @Option(
      names = "--longest-pause",
      defaultValue = "2",
      paramLabel = "SECONDS",
      description = "For 'replace': the longest allowed time between two decisions. [default: 2]")
  private int longestPause;

  @Option(
      names = "--longest-recovery",
      defaultValue = "10",
      paramLabel = "SECONDS",
      description =
          "For 'kills': the longest allowed time from a quorum being back until a transaction"
              + " that is submitted then is decided. [default: 10]")
  private int longestRecovery;

  @Option(
      names = "--seed",
      defaultValue = "1",
      paramLabel = "NUMBER",
      description = "Random seed for choosing targets and transactions. [default: 1]")
  private long seed;

  @Option(
      names = "--directory",
      paramLabel = "DIR",
      description = "Parent directory for state and logs. [default: the temporary directory]")
  private Path directory = Path.of(System.getProperty("java.io.tmpdir"));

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
    CommandLine line = new CommandLine(new MemberChangesProgram());
    line.getCommandSpec().usageMessage().footer(footer.toArray(String[]::new));
    return Failures.inOneLine(line);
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
    requireWithin("--rate", rate, 1, 2_000);
    requireWithin("--longest-pause", longestPause, 1, 120);
    requireWithin("--longest-recovery", longestRecovery, 1, 120);
    Path parent = Files.isDirectory(directory) ? directory : Files.createDirectories(directory);
    Path place = Files.createTempDirectory(parent, "member-changes").toRealPath();
    say(chosen.code() + ", seed " + seed + ", state and logs in " + place);
    ChangeSetup setup =
        new ChangeSetup(
            Path.of(System.getProperty("hotshot4j.bin", "examples/bin")),
            place,
            seed,
            quick || chosen == ChangeScenario.CATCH_UP, // A snapshot takes 500 blocks.
            daCommittee,
            rate,
            Duration.ofSeconds(longestPause),
            Duration.ofSeconds(longestRecovery));
    long begin = System.nanoTime();
    List<String> faults =
        chosen.run(
            setup, steps.isEmpty() ? List.of(BoundaryStep.values()) : chosenSteps, this::say);
    faults.forEach(fault -> say("FAILED: " + fault));
    say("took " + Duration.ofNanos(System.nanoTime() - begin).toSeconds() + " s");
    return faults.isEmpty() ? 0 : 1;
  }

  private static <T> T find(String what, String code, T[] all, Function<T, String> codeOf) {
    return Stream.of(all)
        .filter(each -> codeOf.apply(each).equals(code))
        .findFirst()
        .orElseThrow(
            () ->
                new IllegalArgumentException(
                    "%s is '%s', not one of %s"
                        .formatted(
                            what, code, String.join(", ", Stream.of(all).map(codeOf).toList()))));
  }

  private static void requireWithin(String option, int value, int least, int most) {
    if (value < least || value > most) {
      throw new IllegalArgumentException(
          "%s is %s; must be %s to %s".formatted(option, value, least, most));
    }
  }

  private void say(String text) {
    PrintWriter out = Objects.requireNonNull(spec).commandLine().getOut();
    out.println(text);
    out.flush();
  }
}
