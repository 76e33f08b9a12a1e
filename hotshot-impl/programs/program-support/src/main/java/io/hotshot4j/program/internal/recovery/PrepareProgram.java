package io.hotshot4j.program.internal.recovery;

import io.hotshot4j.api.HotShotException;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.node.NodeHome;
import io.hotshot4j.program.internal.ProgramException;
import io.hotshot4j.program.internal.cli.ProgramNames;
import io.hotshot4j.program.internal.cli.Programs;
import io.hotshot4j.program.internal.commands.MemberKey;
import io.hotshot4j.program.internal.commands.StateProgram;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The base class of the commands that prepare a stopped node's storage for its next start. */
public abstract class PrepareProgram extends StateProgram {
  @Parameters(index = "0", paramLabel = "DIR", description = "Data directory of the stopped node.")
  private @Nullable Path directory;

  /** The options of a command that needs the member's public key. */
  static final class OwnKey {
    @Option(
        names = "--key",
        paramLabel = "FILE",
        description = "Private key file. [default: key.pem in DIR]")
    private @Nullable Path file;

    @Option(
        names = "--key-password-file",
        paramLabel = "FILE",
        description = MemberKey.PASSWORD_HELP)
    private @Nullable Path passwordFile;

    PublicKey read(NodeHome home, PrepareProgram command) {
      return MemberKey.read(Objects.requireNonNullElse(file, home.keyFile()), passwordFile, command)
          .publicKey();
    }
  }

  /** Returns the command line of the command with this name, if it is one of these. */
  public static Optional<CommandLine> commandLine(
      String name, ProgramNames names, Map<String, String> environment) {
    Map<String, String> key = MemberKey.variables(names);
    return Optional.ofNullable(
        switch (name) {
          case "mark-new-key" ->
              Programs.commandLine(new MarkNewKeyProgram(), names, key, environment);
          case "rejoin" -> Programs.commandLine(new RejoinProgram(), names, key, environment);
          case "recover-from" ->
              Programs.commandLine(new RecoverFromProgram(), names, Map.of(), environment);
          default -> null;
        });
  }

  /** Writes to the storage, and returns what the next start will do. */
  abstract String prepare(NodeHome home);

  @Override
  protected final void run() {
    NodeHome home = NodeHome.of(Objects.requireNonNull(directory));
    DirectoryOwner.requireSameUser(home.path());
    try {
      say(prepare(home) + ". Start the node as usual");
    } catch (HotShotException e) {
      throw new ProgramException(home.path() + ": " + e.getMessage(), e);
    }
  }
}
