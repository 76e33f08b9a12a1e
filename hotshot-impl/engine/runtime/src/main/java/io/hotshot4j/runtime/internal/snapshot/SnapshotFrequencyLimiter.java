package io.hotshot4j.runtime.internal.snapshot;

/**
 * Limits how often a large state is snapshotted. Block time is divided into periods, and only the
 * first scheduled snapshot of each is taken. A period's length in milliseconds is a power of two,
 * so members choose the same heights, or a slower member a subset of them. Any thread.
 */
final class SnapshotFrequencyLimiter {
  /**
   * The snapshot bytes that add one millisecond to the period in which at most one snapshot is
   * taken. A state of 1 GiB gets a period of about 9 minutes.
   */
  private static final long BYTES_PER_MILLI = 2 << 10;

  /**
   * The period in which at most one snapshot is taken is at least this many times as long as the
   * last snapshot took, before it is rounded down to a power of two.
   */
  private static final int REST = 8;

  /** The state size below which a snapshot is taken at every due height. */
  private static final long SMALL_BYTES = 4 << 20;

  private long periodMillis;
  private long lastMillis;

  /** Records a snapshot of a block with this timestamp. */
  synchronized void onSnapshot(long blockMillis, long bytes, long tookMillis) {
    periodMillis =
        bytes < SMALL_BYTES
            ? 0
            : Long.highestOneBit(Math.max(bytes / BYTES_PER_MILLI, REST * tookMillis));
    lastMillis = Math.max(lastMillis, blockMillis);
  }

  /**
   * Returns whether a snapshot that is scheduled at a block with this timestamp may be taken. Block
   * time is divided into periods, and only the first snapshot of each is allowed.
   */
  synchronized boolean admits(long blockMillis) {
    long before = lastMillis;
    lastMillis = blockMillis;
    return periodMillis == 0 || blockMillis / periodMillis > before / periodMillis;
  }
}
