package io.hotshot4j.query;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.NullUnmarked;

/** An archive for one run of a node that may delay writes. Thread-safe. */
public interface ArchiveWriter extends BlockArchive, AutoCloseable {
  /** Writes the blocks that are held back. Call it several times a second. */
  @NullUnmarked
  default CompletionStage<Void> flush() {
    return CompletableFuture.completedStage(null);
  }

  /** Returns why queries fail or give outdated answers, if they do. */
  default Optional<String> trouble() {
    return Optional.empty();
  }

  /** Stops writing, and leaves the database open. */
  @Override
  void close();
}
