package io.hotshot4j.examples.sequencer.cli;

import io.hotshot4j.program.internal.cli.HelpText;
import io.hotshot4j.program.internal.cli.ProgramNames;
import io.hotshot4j.program.internal.cli.Programs;
import io.hotshot4j.program.internal.cli.Sources;
import io.hotshot4j.program.internal.options.OptionGroups;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;

/**
 * Builds the command line of another {@link NodeProgram}, such as the EVM node, from the
 * sequencer's options and subcommands.
 *
 * @param name the program's name
 * @param variables the environment variables of its own options
 * @param refused the sequencer's options that it hides and refuses, each with the reason
 * @param descriptions replaces the help text of some of the sequencer's options
 */
public record DerivedProgram(
    String name,
    Map<String, String> variables,
    Map<String, String> refused,
    Map<String, String> descriptions) {
  /** The environment variable that holds the password of an encrypted key. */
  public static final String PASSWORD_VARIABLE = SequencerArguments.PASSWORD_VARIABLE;

  /** Creates the command line that runs the node. */
  public CommandLine commandLine(NodeProgram program, Map<String, String> environment) {
    CommandSpec spec = CommandSpec.forAnnotatedObject(program);
    requirePort(spec);
    new HelpText(descriptions, refused.keySet()).applyTo(spec);
    Map<String, String> all = new HashMap<>(SequencerArguments.VARIABLES);
    all.putAll(variables);
    return OptionGroups.apply(
        Programs.commandLine(spec, ProgramNames.likeSequencer(name), all, environment));
  }

  /**
   * Makes {@code --port} required and shortens the help of {@code --storage}, because only the
   * sequencer chooses its own port and data directory.
   */
  private static void requirePort(CommandSpec spec) {
    OptionSpec port = spec.findOption("--port");
    OptionSpec storage = spec.findOption("--storage");
    spec.remove(port).remove(storage);
    spec.addOption(
        port.toBuilder().required(true).description("Port of the HTTP API. Required.").build());
    spec.addOption(storage.toBuilder().description(SequencerArguments.STORAGE_HELP + "]").build());
  }

  /**
   * Checks that a parsed command line sets none of the options in {@code refused}.
   *
   * @throws ParameterException if a refused option is set in any way
   */
  public void requireNoRefusedOption(CommandLine program) {
    new TreeMap<>(refused)
        .forEach((option, reason) -> {
          Optional<String> set = Sources.whereSet(program.getCommandSpec(), option);
          if (set.isPresent()) {
            throw new ParameterException(
                program, "%s is not supported, because %s".formatted(set.get(), reason));
          }
        });
  }

  /**
   * Runs the subcommand that the first argument names, such as {@code members}, {@code inspect} or
   * {@code backup}.
   *
   * @param streams may redirect the command's output
   * @return the exit code, or empty if the argument names no subcommand
   */
  public Optional<Integer> runCommand(
      List<String> arguments, Map<String, String> environment, UnaryOperator<CommandLine> streams) {
    return StatePrograms.run(ProgramNames.likeSequencer(name), arguments, environment, streams);
  }
}
