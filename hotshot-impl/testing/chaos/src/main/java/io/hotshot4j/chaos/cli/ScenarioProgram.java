package io.hotshot4j.chaos.cli;

import io.hotshot4j.chaos.process.Choice;
import io.hotshot4j.chaos.process.Figures;
import io.hotshot4j.chaos.process.Setup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/** What the programs that start a network under load share. */
abstract class ScenarioProgram extends ChaosProgram {
  @Option(
      names = "--seed",
      defaultValue = "1",
      paramLabel = "NUMBER",
      description = "Seed of all random choices. [default: 1]")
  private long seed;

  @Option(
      names = "--rate",
      defaultValue = "50",
      paramLabel = "COUNT",
      description = "Transactions per second, at most; 1 to 2000. [default: 50]")
  private int rate;

  @Option(
      names = "--directory",
      paramLabel = "DIR",
      description = "Parent directory for state and logs. [default: the temporary directory]")
  private Path directory = Path.of(System.getProperty("java.io.tmpdir"));

  /** Creates a new directory for a run, and prints its name after {@code title}. */
  Setup setup(String title, boolean isQuick, long longestPause) throws IOException {
    requireWithin("--rate", rate, 1, 2_000);
    Path parent = Files.createDirectories(directory);
    Path place = Files.createTempDirectory(parent, line().getCommandName()).toRealPath();
    say(title + ", seed " + seed + ", state and logs in " + place);
    Duration limit = Duration.ofSeconds(longestPause);
    return new Setup(place, seed, rate, isQuick, limit, new Figures(this::say));
  }

  /** Runs a scenario, prints the figures that exceed their limits, and returns the exit status. */
  int run(Setup setup, Runnable scenario) {
    long begin = System.nanoTime();
    scenario.run();
    setup.report().faults().forEach(fault -> say("FAILED: " + fault));
    say("took " + Duration.ofNanos(System.nanoTime() - begin).toSeconds() + " s");
    return setup.report().faults().isEmpty() ? 0 : 1;
  }

  /** Returns a line of help for each choice, with its description at this column. */
  static Stream<String> describe(int width, Choice... all) {
    return Stream.of(all)
        .map(each -> ("  %-" + width + "s%s").formatted(each.code(), each.description()));
  }

  static <T extends Choice> T find(String what, String code, T[] all) {
    return Stream.of(all)
        .filter(each -> each.code().equals(code))
        .findFirst()
        .orElseThrow(() ->
            new IllegalArgumentException(what + " is '" + code + "', not one of " + codes(all)));
  }

  static String codes(Choice... all) {
    return String.join(", ", Stream.of(all).map(Choice::code).toList());
  }
}
