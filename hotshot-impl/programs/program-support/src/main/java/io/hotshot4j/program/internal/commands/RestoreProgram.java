package io.hotshot4j.program.internal.commands;

import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.node.chain.ChainTools;
import io.hotshot4j.node.chain.Restored;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Creates a data directory from a backup. */
@Command(
    name = "${bundle:program} restore",
    description =
        "Verifies all checksums of a backup and creates a data directory from it. A member started"
            + " on that directory rejoins: it signs nothing until a quorum of"
            + " other members has reported its progress. Afterwards,"
            + " '${bundle:program} recover' says how to start it.")
public final class RestoreProgram extends ChainProgram {
  @Parameters(
      index = "0",
      paramLabel = "FILE",
      description = "File written by '${bundle:program} backup'.")
  private @Nullable Path file;

  @Parameters(
      index = "1",
      paramLabel = "DIR",
      description =
          "Data directory to create. If it exists, it may hold only key.pem and genesis.json.")
  private @Nullable Path directory;

  public RestoreProgram(Function<Path, ChainTools> tools) {
    super(tools);
  }

  @Override
  protected void run() {
    Path from = Objects.requireNonNull(file);
    Path to = Objects.requireNonNull(directory);
    boolean hadKey = Files.exists(to.resolve("key.pem"));
    Restored[] restored = new Restored[1];
    String chain =
        timed(() -> {
          restored[0] = tools(to).restore(from);
          return restored[0].chain();
        });
    say("restored " + chain + " to " + to);
    sayEpoch(restored[0]);
    String whose = restored[0].member().map(PublicKey::toString).orElse("this node");
    if (hadKey) {
      say("kept key.pem; the backup is from " + whose);
    } else if (!restored[0].hasKey()) {
      say(
          "copy the key of "
              + whose
              + ", or of the node that takes over its blocks, to key.pem in that directory, or specify it with --key");
    }
    say(
        "make sure that no other process uses the key. For the next step, run "
            + names().command("recover " + to + " URL...")
            + " with the URLs of all nodes");
  }

  private void sayEpoch(Restored restored) {
    Membership present = restored.present();
    if (present.epoch().equals(Epoch.FIRST)) {
      return;
    }
    Committee committee = present.committee();
    say(
        "the backup ends in epoch %s, which has %s member%s%s"
            .formatted(
                present.epoch(),
                committee.size(),
                committee.size() == 1 ? "" : "s",
                restored
                    .member()
                    .map(key -> committee.indexOf(key).isPresent() ? "one of them" : "an observer")
                    .map(role -> "; this node is " + role)
                    .orElse("")));
  }
}
