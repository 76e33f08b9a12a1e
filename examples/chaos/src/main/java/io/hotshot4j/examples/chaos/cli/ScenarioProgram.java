package io.hotshot4j.examples.chaos.cli;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The options and the output that the programs with scenarios under load share. */
abstract class ScenarioProgram implements Callable<Integer> {
  @Spec private @Nullable CommandSpec spec;

  @Option(
      names = {"-h", "--help"},
      usageHelp = true,
      description = "Show this help and exit.")
  private boolean help;

  @Option(
      names = "--rate",
      defaultValue = "50",
      paramLabel = "COUNT",
      description = "Transactions per second, at most; 1 to 2000. [default: 50]")
  private int rate;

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

  static CommandLine withFooter(ScenarioProgram program, List<String> footer) {
    CommandLine line = new CommandLine(program);
    line.getCommandSpec().usageMessage().footer(footer.toArray(String[]::new));
    return Failures.inOneLine(line);
  }

  static Path bin() {
    return Path.of(System.getProperty("hotshot4j.bin", "examples/bin"));
  }

  int rate() {
    requireWithin("--rate", rate, 1, 2_000);
    return rate;
  }

  long seed() {
    return seed;
  }

  /** The words on the command line. */
  List<String> arguments() {
    return Objects.requireNonNull(spec).commandLine().getParseResult().originalArgs();
  }

  /**
   * Runs a scenario in a new directory, prints the faults that it returns, and returns the exit
   * status.
   */
  int run(String code, Function<Path, List<String>> scenario) throws IOException {
    Path parent = Files.isDirectory(directory) ? directory : Files.createDirectories(directory);
    Path place =
        Files.createTempDirectory(parent, Objects.requireNonNull(spec).name()).toRealPath();
    say(code + ", seed " + seed + ", state and logs in " + place);
    long begin = System.nanoTime();
    List<String> faults = scenario.apply(place);
    faults.forEach(fault -> say("FAILED: " + fault));
    say("took " + Duration.ofNanos(System.nanoTime() - begin).toSeconds() + " s");
    return faults.isEmpty() ? 0 : 1;
  }

  void say(String text) {
    PrintWriter out = Objects.requireNonNull(spec).commandLine().getOut();
    out.println(text);
    out.flush();
  }

  static <T> T find(String what, String code, T[] all, Function<T, String> codeOf) {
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

  static void requireWithin(String option, long value, int least, int most) {
    if (value < least || value > most) {
      throw new IllegalArgumentException(
          "%s is %s; must be %s to %s".formatted(option, value, least, most));
    }
  }
}
