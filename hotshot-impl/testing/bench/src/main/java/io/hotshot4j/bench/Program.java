package io.hotshot4j.bench;

import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** A benchmark program. The initial value of an option's field is the option's default. */
@Command(mixinStandardHelpOptions = true, sortOptions = false, showDefaultValues = true)
public abstract class Program implements Callable<Integer> {
  @Spec
  @SuppressWarnings("NullAway.Init") // set by the command line parser
  private CommandSpec spec;

  /** Runs the program and exits the JVM with its exit code. */
  protected final void run(String[] arguments) {
    System.exit(new CommandLine(this).execute(arguments));
  }

  /** Reports a usage error unless the condition holds. */
  protected final void require(boolean holds, String otherwise) {
    if (!holds) {
      throw new ParameterException(spec.commandLine(), otherwise);
    }
  }

  /** Reports a usage error unless the value is between the inclusive limits. */
  protected final void requireRange(String option, long value, long min, long max) {
    require(
        value >= min && value <= max,
        option + " must be between " + min + " and " + max + ", but is " + value);
  }

  final void requireAtLeast(String option, int value, int min) {
    require(value >= min, option + " must be at least " + min + ", but is " + value);
  }
}
