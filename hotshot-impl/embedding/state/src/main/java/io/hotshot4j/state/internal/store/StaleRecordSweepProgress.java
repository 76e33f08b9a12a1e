package io.hotshot4j.state.internal.store;

import java.util.Arrays;

/**
 * Tracks the progress of deleting the records in the {@link StaleRecordLists} lists. Immutable.
 *
 * <p>A database rewrites a page for each scattered deletion. So the ids are divided into partitions
 * (stripes) that are cleaned in rotation, and each cleaning finds several stale records on a page.
 * Only the oldest position is stored: ids are not reused, so a restart may delete them again.
 */
final class StaleRecordSweepProgress {
  static final int STRIPES = 32;

  /**
   * The number of consecutive ids that belong to the same stripe, a partition of the record ids
   * whose obsolete records are deleted together. Their records fill dozens of pages.
   */
  private static final int WIDTH = 1024;

  /**
   * For each stripe (partition of the record ids), the number of the first list of obsolete records
   * that has yet to be processed for that stripe.
   */
  private final long[] positions;

  private final int nextStripe;

  StaleRecordSweepProgress(long firstList) {
    this(new long[STRIPES], 0);
    Arrays.fill(positions, firstList);
  }

  private StaleRecordSweepProgress(long[] positions, int nextStripe) {
    this.positions = positions;
    this.nextStripe = nextStripe;
  }

  /**
   * Returns the progress after one more deletion step. The step covers the next {@code stripes}
   * partitions of the record ids, and the lists of obsolete records numbered below {@code
   * untilList}.
   */
  StaleRecordSweepProgress advance(int stripes, long untilList) {
    long[] next = positions.clone();
    for (int i = 0; i < stripes; i++) {
      next[(nextStripe + i) % STRIPES] = untilList;
    }
    return new StaleRecordSweepProgress(next, (nextStripe + stripes) % STRIPES);
  }

  /** Returns the number of the first list of obsolete records that are not all deleted yet. */
  long oldest() {
    return positions[nextStripe];
  }

  /** Returns the number of the first list of obsolete records of which none is deleted yet. */
  long newest() {
    return positions[(nextStripe + STRIPES - 1) % STRIPES];
  }

  /**
   * Returns whether the id range that begins at {@code id}, in this numbered list of obsolete
   * records, has been deleted. The records that describe past versions (negative ids) are deleted
   * in the first step that touches their list, so that a restart finds no version whose trie nodes
   * are missing.
   */
  boolean hasDeleted(long list, long id) {
    return list < (id < 0 ? newest() : positions[(int) (id / WIDTH % STRIPES)]);
  }
}
