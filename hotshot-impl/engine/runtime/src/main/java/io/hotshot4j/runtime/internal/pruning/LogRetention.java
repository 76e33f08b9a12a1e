package io.hotshot4j.runtime.internal.pruning;

import java.util.ArrayDeque;
import java.util.Optional;
import java.util.function.LongFunction;
import java.util.function.LongSupplier;

/**
 * Decides which blocks automatic retention keeps, by their size and timestamps. Runs on the
 * application lane.
 */
public final class LogRetention {
  /** The size of a block without its payload: its header, certificate and commit proof. */
  public static final long BLOCK_BYTES = 1 << 10;

  /** The number of blocks that are kept without snapshots, because peers need them. */
  private static final long MIN_BLOCKS = 10_000;

  /** The number of bytes of recent blocks that are kept whatever their age. */
  private static final long MIN_BYTES = 64 << 20;

  private static final long MAX_BYTES = 1 << 30;
  private static final long AGE_MILLIS = 3_600_000;

  private static final long STEP_BYTES = 1 << 20;

  /** A block up to which the log may be pruned, and the bytes counted up to it. */
  private record Mark(long height, long millis, long position) {}

  private final ArrayDeque<Mark> marks = new ArrayDeque<>();
  private final LongSupplier freeBytes;
  private final long minBlocks;
  private long position;
  private volatile long keptFrom;

  public LogRetention(LongSupplier freeBytes, boolean hasSnapshots) {
    this.minBlocks = hasSnapshots ? 0 : MIN_BLOCKS;
    this.freeBytes = freeBytes;
  }

  /**
   * Samples the timestamps of the blocks that were applied before the start. Their payloads count
   * as 0 bytes, because finding their sizes would take a scan of the log.
   */
  public void resume(long applied, LongFunction<Optional<Long>> timestamps) {
    for (long back = 0; back < applied; back = 2 * back + 1) {
      Optional<Long> millis = timestamps.apply(applied - back);
      if (millis.isPresent()) {
        marks.addFirst(new Mark(applied - back, millis.get(), -back * BLOCK_BYTES));
      }
    }
  }

  public void onApplied(long height, long millis, int payloadBytes) {
    position += BLOCK_BYTES + payloadBytes;
    if (!marks.isEmpty() && position - marks.getLast().position() < STEP_BYTES) {
      return;
    }
    marks.add(new Mark(height, millis, position));
    while (height - marks.getFirst().height() >= minBlocks && isExpired(marks.getFirst(), millis)) {
      keptFrom = marks.removeFirst().height();
    }
  }

  private boolean isExpired(Mark mark, long nowMillis) {
    return isExpired(position - mark.position(), nowMillis - mark.millis());
  }

  private boolean isExpired(long bytesAbove, long ageMillis) {
    return bytesAbove >= MIN_BYTES
        && (ageMillis >= AGE_MILLIS
            || bytesAbove >= Math.min(MAX_BYTES, freeBytes.getAsLong() / 4));
  }

  /**
   * Returns whether a block of this age would be kept, given the number of blocks above it and
   * their mean payload size. Thread-safe.
   */
  public boolean covers(long blocksAbove, long meanPayloadBytes, long ageMillis) {
    return blocksAbove < minBlocks
        || !isExpired(blocksAbove * (BLOCK_BYTES + meanPayloadBytes), ageMillis);
  }

  /** Returns the lowest height to keep. Any thread. */
  public long keptFrom() {
    return keptFrom;
  }
}
