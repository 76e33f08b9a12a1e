package io.hotshot4j.program.internal.cli;

import java.io.PrintWriter;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The base class of commands. It adds {@code --help} and {@code --version}. */
@Command(mixinStandardHelpOptions = true, versionProvider = Version.class)
public abstract class Program implements Callable<Integer> {
  @Spec private @Nullable CommandSpec spec;
  private ProgramNames names = ProgramNames.SEQUENCER;
  private Map<String, String> environment = Map.of();

  final void bind(ProgramNames names, Map<String, String> environment) {
    this.names = names;
    this.environment = environment;
  }

  /** Returns the command names and environment variable prefixes of the enclosing program. */
  public final ProgramNames names() {
    return names;
  }

  /** Returns the environment variables. */
  public final Map<String, String> environment() {
    return environment;
  }

  /** Returns the command line that runs this program. */
  protected final CommandLine program() {
    return Objects.requireNonNull(spec).commandLine();
  }

  /** Prints a result to standard output. */
  protected final void say(String line) {
    print(program().getOut(), line);
  }

  /** Prints to standard error, so that scripts that read the results do not see it. */
  protected final void tell(String line) {
    print(program().getErr(), line);
  }

  /** Returns the usage error for arguments that do not begin with a known subcommand. */
  protected final ParameterException noSuchCommand(List<String> words, String expected) {
    // Echo only a plain word, because anything else may be an option with a secret.
    boolean isWord = !words.isEmpty() && words.getFirst().matches("[a-zA-Z-]{1,20}");
    return new ParameterException(
        program(),
        (isWord ? "unknown command '" + words.getFirst() + "'" : "missing command")
            + ": expected "
            + expected);
  }

  private static void print(PrintWriter writer, String line) {
    writer.println(line);
    writer.flush();
  }
}
