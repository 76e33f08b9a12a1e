package io.hotshot4j.query;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.NullUnmarked;

/**
 * A {@link BlockArchive} that may delay its writes, and is used from one start of a node until that
 * node stops. Thread-safe.
 */
public interface ArchiveWriter extends BlockArchive, AutoCloseable {
  /** Writes the blocks whose writes this writer has delayed. Call it several times a second. */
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
