package io.hotshot4j.server.internal.program;

import io.hotshot4j.program.internal.cli.Program;
import io.hotshot4j.program.internal.cli.ProgramNames;
import io.hotshot4j.program.internal.cli.Programs;
import io.hotshot4j.program.internal.commands.BackupProgram;
import io.hotshot4j.program.internal.commands.CheckProgram;
import io.hotshot4j.program.internal.commands.ExportProgram;
import io.hotshot4j.program.internal.commands.ImportProgram;
import io.hotshot4j.program.internal.commands.KeyProgram;
import io.hotshot4j.program.internal.commands.MemberKey;
import io.hotshot4j.program.internal.commands.MembersProgram;
import io.hotshot4j.program.internal.commands.RestoreProgram;
import io.hotshot4j.program.internal.commands.StakesProgram;
import io.hotshot4j.program.internal.recovery.ExternalState;
import io.hotshot4j.program.internal.recovery.PrepareProgram;
import io.hotshot4j.program.internal.recovery.RecoverProgram;
import io.hotshot4j.state.ReplicatedState;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Dispatches the commands of a state machine's program. */
@Command(
    name = "${bundle:program}",
    customSynopsis = "${bundle:program} COMMAND [OPTIONS]",
    description = "Sets up and runs the nodes of a rollup.",
    footer = {
      "",
      "Commands, each with its own --help:",
      "  dev           run a whole network of four members on this machine",
      "  keys          create a member's key, or print its entry",
      "  genesis       write the genesis of a new network",
      "  deploy        create the bridge and its light client on L1",
      "  run           run a node",
      "  mark-new-key  declare a founder's key as new, before its first run",
      "  members       show or change the members",
      "  stakes        manage the stake table on L1",
      "  approve       consent to an upgrade, or to another step that needs a quorum",
      "  event-digest  print a digest of a node's events, to compare with other nodes",
      "  snapshot      make a running node take a snapshot now",
      "  backup        back up a node's home, even while the node runs",
      "  restore       create a home from a backup",
      "  check         verify the chain in a home",
      "  replay        execute a stored chain, and find the first block that differs",
      "  compare       find the first call and key that differ in two reports",
      "  exit-proofs   write the proofs that users need to leave a frozen bridge",
      "  exit          get a user's ether back from a chain that has halted",
      "  recover       print the next step of a node's recovery, and what it loses",
      "  rejoin        discard the safety record of a copied home",
      "  recover-from  have a member take part in a joint recovery",
      "  export        write the chain in a home to a file that anyone can verify",
      "  import        create a home from an exported chain",
      "  package       write this program as one executable file, for operators",
      "  bundle        write the JavaScript client for a web page",
      "  types         write TypeScript types for calls, queries and tables"
    })
public final class Commands extends Program {
  @Parameters(hidden = true)
  private List<String> words = new ArrayList<>();

  private final boolean hasL1;

  private Commands(boolean hasL1) {
    this.hasL1 = hasL1;
  }

  /**
   * Runs the command that the first argument names, and returns its exit code.
   *
   * @param streams may redirect the command's output
   */
  public static int run(
      Definition rollup,
      List<String> arguments,
      Map<String, String> environment,
      UnaryOperator<CommandLine> streams) {
    ProgramNames names = rollup.names();
    String name =
        arguments.stream().findFirst().filter(it -> offers(rollup.hasL1(), it)).orElse("");
    List<String> rest = arguments.stream().skip(1).toList();
    if (name.equals("members")) {
      return MembersProgram.run(names, rest, environment, streams);
    }
    if (name.equals("stakes")) {
      return StakesProgram.run(names, rest, environment, streams);
    }
    Function<Program, CommandLine> plain =
        it -> Programs.commandLine(it, names, Map.of(), environment);
    CommandLine command =
        switch (name) {
          case "dev" -> plain.apply(new DevProgram(rollup));
          case "keys" -> KeyProgram.commandLine(names, environment, rollup::seat);
          case "genesis" ->
              Programs.commandLine(
                  new GenesisProgram(rollup),
                  names,
                  Map.of("--l1-provider", names.prefix() + "L1_PROVIDER"),
                  environment);
          case "deploy" -> DeployProgram.commandLine(rollup, environment);
          case "run" -> RunProgram.commandLine(rollup, environment);
          case "approve" ->
              Programs.commandLine(
                  new ConsentProgram(rollup.hasL1()),
                  names,
                  MemberKey.variables(names),
                  environment);
          case "event-digest" -> plain.apply(new EventDigestProgram());
          case "snapshot" ->
              Programs.commandLine(
                  new SnapshotProgram(), names, MemberKey.variables(names), environment);
          case "backup" -> plain.apply(new BackupProgram(ReplicatedState::chainTools));
          case "restore" -> plain.apply(new RestoreProgram(ReplicatedState::chainTools));
          case "check" -> plain.apply(new CheckProgram(ReplicatedState::chainTools));
          case "replay" -> plain.apply(new ReplayProgram(rollup.machine()));
          case "exit-proofs" -> ExitProofsProgram.commandLine(rollup, environment);
          case "compare" -> plain.apply(new ReplayProgram.Compare());
          case "recover" ->
              Programs.commandLine(
                  new RecoverProgram(ReplicatedState::chainTools, "run --home", ExternalState.NONE),
                  names,
                  MemberKey.variables(names),
                  environment);
          case "export" ->
              plain.apply(
                  new ExportProgram(
                      ReplicatedState::chainTools, new FileOutputStream(FileDescriptor.out)));
          case "import" -> plain.apply(new ImportProgram(ReplicatedState::chainTools, System.in));
          case "exit" -> ExitProgram.commandLine(names, environment);
          case "package" -> plain.apply(new PackageProgram());
          case "bundle" -> plain.apply(new BundleProgram(rollup.page()));
          case "types" -> plain.apply(new TypesProgram(rollup.types()));
          default ->
              PrepareProgram.commandLine(name, names, environment)
                  .orElseGet(() ->
                      plain
                          .apply(new Commands(rollup.hasL1()))
                          .setUnmatchedOptionsArePositionalParams(true));
        };
    List<String> own = command.getCommand() instanceof Commands ? arguments : rest;
    return streams.apply(rollup.adapt(command)).execute(own.toArray(String[]::new));
  }

  private static boolean offers(boolean hasL1, String command) {
    return hasL1 || !WithoutL1.ABSENT_COMMANDS.contains(command);
  }

  @Override
  public Integer call() {
    if (!words.isEmpty() && !offers(hasL1, words.getFirst())) {
      throw WithoutL1.refusal(program(), "'" + words.getFirst() + "'");
    }
    List<String> listed =
        Stream.of(program().getCommandSpec().usageMessage().footer())
            .filter(line -> line.startsWith(" "))
            .map(line -> line.strip().split(" ", 2)[0])
            .toList();
    throw noSuchCommand(
        words, String.join(", ", listed.subList(0, listed.size() - 1)) + " or " + listed.getLast());
  }
}
