package io.hotshot4j.program.internal.commands;

import io.hotshot4j.ethereum.internal.shared.HomeFileNames;
import io.hotshot4j.node.NodeHome;
import io.hotshot4j.node.chain.ChainTools;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Copies a node's state to a file. */
@Command(
    name = "${bundle:program} backup",
    description =
        "Writes the chain, and the files that cannot be rebuilt, to a checksummed file. The node"
            + " may be running. The safety record is not included, so a restored member rejoins: it"
            + " asks the other members for their progress before it signs. A backup cannot restart a"
            + " chain whose state on L1 is newer, so a chain that settles there needs an observer"
            + " at another site.")
public final class BackupProgram extends ChainProgram {
  @Parameters(index = "0", paramLabel = "DIR", description = "Data directory of a node.")
  private @Nullable Path directory;

  @Parameters(
      index = "1",
      paramLabel = "FILE",
      description = "Backup file to write. It must not exist yet.")
  private @Nullable Path file;

  @Option(
      names = "--with-key",
      description =
          "Include the private key, exactly as stored in key.pem. Anyone who can read the backup"
              + " then has the key file.")
  private boolean withKey;

  public BackupProgram(Function<Path, ChainTools> tools) {
    super(tools);
  }

  @Override
  protected void run() {
    Path from = Objects.requireNonNull(directory);
    Path to = Objects.requireNonNull(file);
    ChainTools tools = tools(from);
    say("saved " + timed(() -> withKey ? tools.backupWithKey(to) : tools.backup(to)) + " to " + to);
    List<String> unknown = tools.unknownFiles();
    if (!unknown.isEmpty()) {
      say("the backup omits files that the node has not written: " + String.join(", ", unknown));
    }
    if (Stream.of(HomeFileNames.LIGHT_CLIENTS, HomeFileNames.SIGNED_STATES)
        .anyMatch(mark -> Files.exists(from.resolve(mark)))) {
      say(
          "this backup cannot restart the chain once L1 has a newer state: a chain that settles"
              + " there needs an observer at another site");
    }
    if (!withKey) {
      Path key = NodeHome.of(from).keyFile();
      say(
          "the backup does not include the key: back up "
              + (Files.exists(key) ? key : "the file given with --key")
              + " separately");
    }
  }
}
