package io.hotshot4j.program.internal.commands;

import io.hotshot4j.ethereum.internal.l1.L1Client;
import io.hotshot4j.program.internal.cli.Program;
import io.hotshot4j.program.internal.cli.ProgramNames;
import io.hotshot4j.program.internal.cli.Programs;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/**
 * Dispatches the commands for a stake table, the L1 contract that holds members' stakes. They work
 * with every kind of node.
 */
@Command(
    name = "${bundle:stakes}",
    customSynopsis = "${bundle:stakes} COMMAND [OPTIONS]",
    description =
        "Manages the stake table on L1 from which a network takes its members. Amounts are in"
            + " ether.",
    footer = {
      "",
      "Commands, each with its own --help:",
      "  deploy     create a table, and print its address",
      "  admit      set how much an account may stake, as the admitter",
      "  register   take a seat for a key, raise its stake or change its URL",
      "  leave      give up a seat",
      "  seal       store the list of seats for the members, once per period",
      "  claim      take back the stake of a seat that has left or was outbid",
      "  list       verify a table, and show its terms and seats"
    })
public final class StakesProgram extends Program {
  @Parameters(hidden = true)
  private List<String> words = new ArrayList<>();

  private StakesProgram() {}

  /** Runs the command that the first argument names, and returns its exit code. */
  public static int run(
      ProgramNames names,
      List<String> arguments,
      Map<String, String> environment,
      UnaryOperator<CommandLine> streams) {
    return Programs.runNamed(
        new StakesProgram(),
        names,
        name -> commandLine(names, name, environment),
        arguments,
        environment,
        streams);
  }

  public static Optional<CommandLine> commandLine(
      ProgramNames names, String name, Map<String, String> environment) {
    return commandLine(names, name, environment, L1Client::open);
  }

  /**
   * Returns the command line of the stake subcommand called {@code name}, or empty if there is
   * none. The subcommand opens its L1 client with {@code connector}.
   */
  public static Optional<CommandLine> commandLine(
      ProgramNames names,
      String name,
      Map<String, String> environment,
      Function<List<URI>, L1Client> connector) {
    return Optional.<StakeCommand>ofNullable(
            switch (name) {
              case "deploy" -> new StakeDeployProgram();
              case "admit" -> new StakeCommands.Admit();
              case "register" -> new StakeCommands.Register();
              case "leave" -> new StakeCommands.Leave();
              case "seal" -> new StakeCommands.Seal();
              case "claim" -> new StakeCommands.Claim();
              case "list" -> new StakeCommands.Show();
              default -> null;
            })
        .map(command -> command.commandLine(names, environment, connector));
  }

  @Override
  public Integer call() {
    throw noSuchCommand(words, "deploy, admit, register, leave, seal, claim or list");
  }
}
