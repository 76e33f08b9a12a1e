package io.hotshot4j.runtime.internal.snapshot;

/**
 * Limits how often a large state is snapshotted. Block time is divided into periods, and only the
 * first due height of each is used. A period is a power of two, so members choose the same heights,
 * or a slower member a subset of them. Any thread.
 */
final class SnapshotRateLimit {
  /**
   * The snapshot bytes that add one millisecond to the period. A state of 1 GiB gets a period of
   * about 9 minutes.
   */
  private static final long BYTES_PER_MILLI = 2 << 10;

  /** Before rounding down, a period is this many times as long as the last snapshot took. */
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

  /** Returns whether a due block with this timestamp is the first of its period. */
  synchronized boolean admits(long blockMillis) {
    long before = lastMillis;
    lastMillis = blockMillis;
    return periodMillis == 0 || blockMillis / periodMillis > before / periodMillis;
  }
}
