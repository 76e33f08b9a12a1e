package io.hotshot4j.examples.sequencer.cli;

import io.hotshot4j.examples.common.cli.Version;
import io.hotshot4j.examples.sequencer.node.StateDirectory;
import io.hotshot4j.examples.sequencer.state.StateBackup;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Copies a node's state to a file. */
@Command(
    name = "sequencer backup",
    mixinStandardHelpOptions = true,
    versionProvider = Version.class,
    description =
        "Writes the chain and the genesis in a state directory to a file with checksums, whether a"
            + " sequencer uses it or not. What the node has signed stays out: a node restored from"
            + " the file asks the other members how far they are before it signs.")
final class BackupProgram extends StateProgram {
  @Parameters(index = "0", paramLabel = "DIR", description = "State directory of a sequencer.")
  private @Nullable Path directory;

  @Parameters(index = "1", paramLabel = "FILE", description = "File to write, a new one.")
  private @Nullable Path file;

  @Option(
      names = "--with-key",
      description = "Also the private key, as it is in key.pem: whoever has the file has the key.")
  private boolean withKey;

  @Override
  void run() {
    Path from = Objects.requireNonNull(directory);
    Path to = Objects.requireNonNull(file);
    say("saved " + timed(() -> StateBackup.write(from, to, withKey, progress())) + " to " + to);
    if (!withKey) {
      Path key = StateDirectory.look(from).key();
      say(
          "the key is not in it: keep a copy of "
              + (Files.exists(key) ? key : "the file that --key names")
              + " apart");
    }
  }
}
