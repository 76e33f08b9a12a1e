package io.hotshot4j.api.app;

import io.hotshot4j.api.types.Bytes;
import java.io.IOException;
import java.util.Optional;

/** The chunks of a snapshot, in order. There is at least one. Used by one thread at a time. */
public interface SnapshotChunks extends AutoCloseable {
  /**
   * Returns the next chunk, of 1 to {@link StreamingSnapshotApplication#MAX_CHUNK_BYTES} bytes, or
   * empty after the last one. May block.
   */
  Optional<Bytes> next() throws IOException;

  /** Releases the snapshot, whether or not it has been read completely. */
  @Override
  default void close() {}
}
