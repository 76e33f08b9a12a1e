package io.hotshot4j.server.internal.program;

import io.hotshot4j.api.storage.StateBackend;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.node.NodeHome;
import io.hotshot4j.program.internal.ProgramException;
import io.hotshot4j.program.internal.cli.Converters;
import io.hotshot4j.program.internal.cli.SqliteLibrary;
import io.hotshot4j.state.Backend;
import io.hotshot4j.state.StateReplay;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options with which a replay begins at a state that a stopped node retains. */
final class RetainedStateArguments {
  @Option(
      names = "--from",
      paramLabel = "DATABASE",
      description =
          "Begin at the oldest past state in this "
              + RollupNode.DATABASE
              + " of a stopped node."
              + " [default: begin at the genesis, or at the snapshot of a pruned chain]")
  private @Nullable Path from;

  @Option(
      names = "--after",
      paramLabel = "HEIGHT",
      converter = Converters.Height.class,
      description = "With --from, begin at the state after this block instead of the oldest.")
  private @Nullable Long after;

  /** Applies the options, and returns the database that the caller must close, or null. */
  @Nullable StateBackend open(StateReplay replay) {
    if (from == null) {
      if (after != null) {
        throw new ProgramException("--after needs --from, a database with that state");
      }
      return null;
    }
    Optional.ofNullable(after).map(BlockHeight::new).ifPresent(replay::after);
    StateBackend database = stopped(from);
    replay.from(database);
    return database;
  }

  /** Opens the database of a node that is not running, which would delete past states. */
  private static StateBackend stopped(Path database) {
    if (!Files.isRegularFile(database)) {
      throw new ProgramException(
          "--from: " + database + " is not a file; name a node's " + RollupNode.DATABASE);
    }
    if (NodeHome.of(database.toAbsolutePath().resolveSibling("")).isInUse()) {
      throw new ProgramException("--from: a node is using " + database + "; stop it first");
    }
    SqliteLibrary.place(Optional.empty());
    return Backend.jdbc("jdbc:sqlite:" + database.toUri());
  }
}
