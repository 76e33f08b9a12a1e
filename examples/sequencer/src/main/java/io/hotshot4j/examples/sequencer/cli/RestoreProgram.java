package io.hotshot4j.examples.sequencer.cli;

import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.examples.common.cli.Version;
import io.hotshot4j.examples.sequencer.state.StateBackup;
import java.nio.file.Path;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Makes a state directory of a backup. */
@Command(
    name = "sequencer restore",
    mixinStandardHelpOptions = true,
    versionProvider = Version.class,
    description =
        "Compares all checksums of a backup and makes a state directory of it. A member that starts"
            + " there asks the others how far they are and signs nothing before a quorum has"
            + " answered, as with --rejoin.")
final class RestoreProgram extends StateProgram {
  @Parameters(index = "0", paramLabel = "FILE", description = "What 'sequencer backup' wrote.")
  private @Nullable Path file;

  @Parameters(index = "1", paramLabel = "DIR", description = "Directory to make, or an empty one.")
  private @Nullable Path directory;

  @Override
  void run() {
    Path from = Objects.requireNonNull(file);
    Path to = Objects.requireNonNull(directory);
    StateBackup.Restored[] restored = new StateBackup.Restored[1];
    String chain =
        timed(
            () -> {
              restored[0] = StateBackup.restore(from, to, progress());
              return restored[0].chain();
            });
    say("restored " + chain + " to " + to);
    if (!restored[0].hasKey()) {
      String whose = restored[0].member().map(PublicKey::toString).orElse("this node");
      say("put the key of " + whose + " there as key.pem, or name it with --key");
    }
    say("make sure that no other process uses that key; then start the sequencer as always");
  }
}
