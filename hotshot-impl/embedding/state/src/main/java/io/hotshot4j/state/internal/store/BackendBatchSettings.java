package io.hotshot4j.state.internal.store;

import java.time.Duration;

/**
 * Settings for how much work is batched into one call to a backend.
 *
 * @param flushBytes the heap size of the unwritten changes at which a flush begins
 * @param flushesPerSweep the number of flushes over which the deletion of a small state's obsolete
 *     records ({@link StaleRecordSweepProgress}) is spread; with 1, each flush covers all record
 *     ids, whatever the state's size
 * @param idsPerRead the maximum number of records in one read
 */
public record BackendBatchSettings(long flushBytes, int flushesPerSweep, int idsPerRead) {
  /**
   * The approximate share of a large state, in bytes, from which one flush deletes stale records.
   */
  private static final long SWEPT_BYTES = 4 << 20;

  private static final long MAX_DATABASE_BYTES = 96 << 20;

  /** Settings without batching: each block is flushed separately. */
  static final BackendBatchSettings NONE = of(0);

  /**
   * Settings with 2 MiB flushes, which suit any backend, including one that keeps its records on
   * the heap.
   */
  public static final BackendBatchSettings SMALL = of(2 << 20);

  /**
   * Settings with large batches for a database, which rewrites a page for each scattered deletion
   * unless many come together.
   */
  public static final BackendBatchSettings DATABASE =
      new BackendBatchSettings(
          Math.min(MAX_DATABASE_BYTES, Runtime.getRuntime().maxMemory() / 16), 4, 512);

  /** Returns settings that any backend accepts. */
  public static BackendBatchSettings of(long flushBytes) {
    return new BackendBatchSettings(flushBytes, 1, CachingTrieNodeLoader.BATCH);
  }

  /** Returns the age at which changes are written, which limits the replay after a crash. */
  Duration maxAge() {
    return Duration.ofSeconds(
        Math.max(5, 15 * Math.min(flushBytes, MAX_DATABASE_BYTES) / MAX_DATABASE_BYTES));
  }

  /**
   * Returns from how many stripes (partitions of the record ids) one flush deletes obsolete
   * records, for a state of this size.
   */
  int stripes(long stateBytes) {
    long flushes = flushesPerSweep == 1 ? 1 : Math.max(flushesPerSweep, stateBytes / SWEPT_BYTES);
    return (int) Math.max(1, StaleRecordSweepProgress.STRIPES / flushes);
  }
}
