package io.hotshot4j.chaos.cli;

import io.hotshot4j.harness.ScenarioException;
import java.io.IOException;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.helpers.NOP_FallbackServiceProvider;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The options, output and error messages that the programs share. */
@Command(sortOptions = false, usageHelpAutoWidth = true)
abstract class ChaosProgram implements Callable<Integer> {
  @Spec private @Nullable CommandSpec spec;

  @Option(
      names = {"-h", "--help"},
      usageHelp = true,
      description = "Show this help and exit.")
  private boolean help;

  /** Keeps the log of this process's own clients and peers out of the figures. */
  static void disableLogging() {
    System.setProperty("slf4j.provider", NOP_FallbackServiceProvider.class.getName());
    System.setProperty("slf4j.internal.verbosity", "ERROR");
  }

  /** Returns a command line that reports the user's and the network's failures in one line. */
  CommandLine withFooter(Stream<String> footer) {
    CommandLine line = new CommandLine(this);
    line.getCommandSpec().usageMessage().footer(footer.toArray(String[]::new));
    return line.setParameterExceptionHandler(
            (error, _) -> fail(line, error.getMessage() + "; see --help", 2))
        .setExecutionExceptionHandler((failure, _, _) -> {
          int status = failure instanceof IllegalArgumentException ? 2 : 1;
          fail(line, String.valueOf(failure.getMessage()), status);
          if (status == 1
              && !(failure instanceof ScenarioException || failure instanceof IOException)) {
            failure.printStackTrace(line.getErr());
          }
          return status;
        });
  }

  CommandLine line() {
    return Objects.requireNonNull(spec).commandLine();
  }

  void say(String text) {
    line().getOut().println(text);
    line().getOut().flush();
  }

  static void requireWithin(String option, long value, int min, int max) {
    if (value < min || value > max) {
      throw new IllegalArgumentException(
          "%s is %s; must be %s to %s".formatted(option, value, min, max));
    }
  }

  private static int fail(CommandLine line, String text, int status) {
    line.getErr().println(line.getCommandName() + ": " + text);
    line.getErr().flush();
    return status;
  }
}
