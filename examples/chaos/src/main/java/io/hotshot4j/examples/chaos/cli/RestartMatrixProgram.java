package io.hotshot4j.examples.chaos.cli;

import io.hotshot4j.examples.chaos.process.Matrix;
import io.hotshot4j.examples.chaos.process.MemberAttack;
import io.hotshot4j.examples.chaos.process.MemberAttacks;
import io.hotshot4j.examples.chaos.process.Row;
import io.hotshot4j.examples.chaos.process.ScenarioException;
import io.hotshot4j.examples.chaos.process.Setup;
import io.hotshot4j.examples.chaos.process.Trial;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Runs the long form of the restart matrix. */
@Command(
    name = "restart-matrix",
    sortOptions = false,
    usageHelpAutoWidth = true,
    description =
        "Starts a CDN server and sequencers as local processes, submits transactions, and "
            + "kills, pauses and disconnects varying numbers of them. Uses only their HTTP API to"
            + " check that every decided transaction appears once and never moves, all nodes have"
            + " the same chain, nothing is decided without a quorum, and progress resumes with "
            + "one. If a check fails, prints the reason and exits with status 1.",
    footerHeading = "%nAttacks for --one-by-one:%n")
public final class RestartMatrixProgram implements Callable<Integer> {
  @Spec private @Nullable CommandSpec spec;

  @Option(
      names = {"-h", "--help"},
      usageHelp = true,
      description = "Show this help and exit.")
  private boolean help;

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
  private @Nullable Path directory;

  private final List<Row> rows = new ArrayList<>();
  private final List<String> skipped = new ArrayList<>();

  private RestartMatrixProgram() {}

  /** The program. */
  public static void main(String[] arguments) {
    System.exit(commandLine().execute(arguments));
  }

  static CommandLine commandLine() {
    CommandLine line = new CommandLine(new RestartMatrixProgram());
    line.getCommandSpec()
        .usageMessage()
        .footer(
            Stream.of(MemberAttack.values())
                .map(each -> String.format("  %-14s%s", each.code(), each.description()))
                .toArray(String[]::new));
    return Failures.inOneLine(line);
  }

  @Override
  public Integer call() throws IOException {
    if (nodes < 1 || nodes > 40) {
      throw new IllegalArgumentException("--nodes is " + nodes + "; must be 1 to 40");
    }
    if (longestPause < 1) {
      throw new IllegalArgumentException(
          "--longest-pause is " + longestPause + "; must be at least 1");
    }
    if (observers < 0 || observers > 40) {
      throw new IllegalArgumentException("--observers is " + observers + "; must be 0 to 40");
    }
    List<MemberAttack> chosen = chosen();
    Path bin = Path.of(System.getProperty("hotshot4j.bin", "examples/bin"));
    Path place =
        directory == null
            ? Files.createTempDirectory("restart-matrix")
            : Files.createTempDirectory(
                Files.isDirectory(directory) ? directory : Files.createDirectories(directory),
                "restart-matrix");
    say(nodes + " nodes, seed " + seed + ", state and logs in " + place);
    long begin = System.nanoTime();
    boolean isMatrix = chosen.isEmpty();
    Setup setup =
        new Setup(
            bin,
            place,
            nodes,
            seed,
            true,
            isMatrix,
            isMatrix ? 0 : observers,
            Duration.ofSeconds(longestPause));
    try (Trial trial = Trial.start(setup)) {
      Thread end = new Thread(trial.network()::close, "shutdown");
      Runtime.getRuntime().addShutdownHook(end);
      try {
        run(trial, chosen, begin);
      } catch (ScenarioException e) {
        say(trial.network().members().stream().map(n -> logOf(trial, n)).toList());
        throw e;
      } finally {
        say("");
        say(Row.heading());
        rows.forEach(row -> say(row.line()));
        say(skipped);
        say(trial.history().summary() + ", in " + seconds(begin) + " s");
      }
    }
    List<String> faults = rows.stream().flatMap(row -> row.faults().stream()).toList();
    say(faults);
    return faults.isEmpty() ? 0 : 1;
  }

  /** What to do to one member after the other; empty for the matrix. */
  private List<MemberAttack> chosen() {
    List<MemberAttack> known = List.of(MemberAttack.values());
    List<MemberAttack> chosen = new ArrayList<>();
    for (String code : oneByOne) {
      List<MemberAttack> found =
          known.stream().filter(each -> code.equals("all") || code.equals(each.code())).toList();
      if (found.isEmpty()) {
        throw new IllegalArgumentException(
            "--one-by-one contains '"
                + code
                + "', not one of all, "
                + String.join(", ", known.stream().map(MemberAttack::code).toList()));
      }
      chosen.addAll(found);
    }
    return chosen;
  }

  private void run(Trial trial, List<MemberAttack> chosen, long begin) {
    Matrix matrix = new Matrix(trial, seed, this::note);
    MemberAttacks attacks = new MemberAttacks(trial, this::note);
    List<MemberAttack> possible = chosen.stream().filter(this::isPossible).toList();
    long end = begin + Duration.ofMinutes(minutes).toNanos();
    for (int round = 1; round <= rounds || System.nanoTime() < end; round++) {
      long height = chosen.isEmpty() ? matrix.run() : attacks.run(possible);
      say("round " + round + ": all nodes have the same chain, height " + height);
    }
  }

  private boolean isPossible(MemberAttack attack) {
    Optional<String> notice = attack.obstacle().map(why -> "skipped " + attack.code() + ": " + why);
    notice.ifPresent(skipped::add);
    notice.ifPresent(this::say);
    return notice.isEmpty();
  }

  private void note(Row row) {
    rows.add(row);
    say(row.line());
    say(row.answers());
    say(row.faults());
  }

  private static String logOf(Trial trial, int node) {
    return "log of node " + node + ":\n" + trial.network().tail(node);
  }

  private static long seconds(long begin) {
    return Duration.ofNanos(System.nanoTime() - begin).toSeconds();
  }

  private void say(List<String> lines) {
    lines.forEach(this::say);
  }

  private void say(String text) {
    PrintWriter out = Objects.requireNonNull(spec).commandLine().getOut();
    out.println(text);
    out.flush();
  }
}
