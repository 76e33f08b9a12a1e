package io.hotshot4j.runtime.internal.blocklog;

import java.util.LinkedHashMap;
import java.util.Objects;
import java.util.SequencedMap;

/**
 * Counts the blocks that the storage has not written yet. They would pile up on a node that catches
 * up faster than its disk can write. The node therefore requests blocks only while the backlog is
 * small, and takes no messages while it is full. On the replica thread.
 */
final class WriteBacklog {
  /** The largest backlog at which more blocks are requested. */
  static final long MAX_BYTES = 64L << 20;

  /**
   * The largest number of unwritten batches at which more blocks are requested. Batches are counted
   * because empty blocks take memory too. The limit allows for two block ranges.
   */
  static final int MAX_BATCHES = 128;

  private long bytes;
  private int batches;
  private final SequencedMap<Object, Runnable> deferred = new LinkedHashMap<>();

  /** A batch is handed to the storage. */
  void begin(long length) {
    bytes += length;
    batches++;
  }

  /** A batch has been written. */
  void end(long length) {
    bytes -= length;
    batches--;
    while (isSmall() && !deferred.isEmpty()) {
      Object first = deferred.firstEntry().getKey();
      Objects.requireNonNull(deferred.remove(first)).run();
    }
  }

  private boolean isSmall() {
    return bytes <= MAX_BYTES && batches <= MAX_BATCHES;
  }

  /**
   * Returns whether the backlog is so large that the node must stop taking messages. The batch
   * limit is doubled here, so that answers to the node's own requests alone do not reach it.
   */
  boolean isFull() {
    return bytes > MAX_BYTES || batches > 2 * MAX_BATCHES;
  }

  /** Runs a request now or once the backlog is small. Only the latest of each kind is kept. */
  void whenSmall(Object kind, Runnable request) {
    deferred.remove(kind);
    if (isSmall()) {
      request.run();
    } else {
      deferred.put(kind, request);
    }
  }
}
