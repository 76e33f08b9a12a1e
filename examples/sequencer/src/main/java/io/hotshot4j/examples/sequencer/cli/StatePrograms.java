package io.hotshot4j.examples.sequencer.cli;

import io.hotshot4j.examples.sequencer.state.SequencerChain;
import io.hotshot4j.program.internal.cli.ProgramNames;
import io.hotshot4j.program.internal.cli.Programs;
import io.hotshot4j.program.internal.commands.BackupProgram;
import io.hotshot4j.program.internal.commands.ExportProgram;
import io.hotshot4j.program.internal.commands.ImportProgram;
import io.hotshot4j.program.internal.commands.MemberKey;
import io.hotshot4j.program.internal.commands.MembersProgram;
import io.hotshot4j.program.internal.commands.RestoreProgram;
import io.hotshot4j.program.internal.commands.StateProgram;
import io.hotshot4j.program.internal.recovery.ExternalState;
import io.hotshot4j.program.internal.recovery.PrepareProgram;
import io.hotshot4j.program.internal.recovery.RecoverProgram;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import picocli.CommandLine;

/** Dispatches subcommands such as {@code sequencer inspect}. */
final class StatePrograms {
  private StatePrograms() {}

  /**
   * Runs the subcommand that the first argument names.
   *
   * @return its exit code, or empty if the argument names no subcommand
   */
  static Optional<Integer> run(
      ProgramNames names,
      List<String> arguments,
      Map<String, String> environment,
      UnaryOperator<CommandLine> streams) {
    if (arguments.isEmpty()) {
      return Optional.empty();
    }
    if (arguments.getFirst().equals("members")) {
      return Optional.of(
          MembersProgram.run(names, arguments.subList(1, arguments.size()), environment, streams));
    }
    OutputStream out = new FileOutputStream(FileDescriptor.out);
    String[] rest = arguments.subList(1, arguments.size()).toArray(new String[0]);
    return commandLine(names, arguments.getFirst(), environment, System.in, out)
        .map(program -> streams.apply(program).execute(rest));
  }

  /** Returns the command line of the subcommand with this name, if there is one. */
  static Optional<CommandLine> commandLine(
      ProgramNames names,
      String name,
      Map<String, String> environment,
      InputStream in,
      OutputStream out) {
    Optional<StateProgram> program =
        switch (name) {
          case "genesis" ->
              names.equals(ProgramNames.SEQUENCER)
                  ? Optional.of(new GenesisProgram())
                  : Optional.empty();
          case "inspect" -> Optional.of(new InspectProgram());
          case "check" -> Optional.of(new SequencerCheck());
          case "backup" -> Optional.of(new BackupProgram(SequencerChain::tools));
          case "restore" -> Optional.of(new RestoreProgram(SequencerChain::tools));
          case "recover" ->
              Optional.of(
                  new RecoverProgram(SequencerChain::tools, "--storage", externalState(names)));
          case "resubmit" -> Optional.of(new ResubmitProgram());
          case "export" -> Optional.of(new ExportProgram(SequencerChain::tools, out));
          case "import" -> Optional.of(new ImportProgram(SequencerChain::tools, in));
          default -> Optional.empty();
        };
    Map<String, String> variables = name.equals("recover") ? MemberKey.variables(names) : Map.of();
    return program
        .map(found -> Programs.commandLine(found, names, variables, environment))
        .or(() -> PrepareProgram.commandLine(name, names, environment));
  }

  /**
   * Returns the kind of state that the program may keep outside its data directory. A {@link
   * DerivedProgram} executes its blocks in an execution client, and cannot use a query database
   * server.
   */
  private static ExternalState externalState(ProgramNames names) {
    return names.equals(ProgramNames.SEQUENCER)
        ? ExternalState.QUERY_DATABASE
        : ExternalState.EXECUTION_CLIENT;
  }
}
