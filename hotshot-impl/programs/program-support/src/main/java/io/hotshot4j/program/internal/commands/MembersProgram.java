package io.hotshot4j.program.internal.commands;

import io.hotshot4j.program.internal.cli.Program;
import io.hotshot4j.program.internal.cli.ProgramNames;
import io.hotshot4j.program.internal.cli.Programs;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Dispatches the commands that change a network's members. */
@Command(
    name = "${bundle:program} members",
    customSynopsis = "${bundle:program} members COMMAND [OPTIONS]",
    description =
        "Changes the members of a running network, or raises the limits of its blocks. A change needs the approval of members with"
            + " more than two thirds of the stake.",
    footer = {
      "",
      "Commands, each with its own --help:",
      "  propose    write a change of members, stakes or limits, or a cancellation",
      "  show       show a change and its approvals without signing it, offline",
      "  approve    show a change and sign it with a member's key, offline",
      "  submit     hand an approved change to a member, and wait for the new epoch",
      "  status     show the epoch, its members and a change that is due"
    })
public final class MembersProgram extends Program {
  @Parameters(hidden = true)
  private List<String> words = new ArrayList<>();

  /** Runs the command that the first argument names, and returns its exit code. */
  public static int run(
      ProgramNames names,
      List<String> arguments,
      Map<String, String> environment,
      UnaryOperator<CommandLine> streams) {
    return Programs.runNamed(
        new MembersProgram(),
        names,
        name -> commandLine(names, name, environment),
        arguments,
        environment,
        streams);
  }

  public static Optional<CommandLine> commandLine(
      ProgramNames names, String name, Map<String, String> environment) {
    return Optional.<Program>ofNullable(
            switch (name) {
              case "propose" -> new ProposeProgram();
              case "show" -> new ShowProgram();
              case "approve" -> new ApproveProgram();
              case "submit" -> new SubmitProgram();
              case "status" -> new StatusProgram();
              default -> null;
            })
        .map(it -> Programs.commandLine(it, names, MemberKey.variables(names), environment));
  }

  @Override
  public Integer call() {
    throw noSuchCommand(words, "propose, show, approve, submit or status");
  }
}
