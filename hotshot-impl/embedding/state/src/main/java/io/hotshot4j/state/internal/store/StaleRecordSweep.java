package io.hotshot4j.state.internal.store;

import java.util.Arrays;

/**
 * Tracks the progress of deleting the records in the {@link StaleRecordLists} lists. Immutable.
 *
 * <p>A database rewrites a page for each scattered deletion. So the ids are divided into stripes
 * that take turns, and each turn finds several stale records on a page. Only the oldest position is
 * stored: ids are not reused, so a restart may delete them again.
 */
final class StaleRecordSweep {
  static final int STRIPES = 32;

  /**
   * The number of consecutive ids that belong to the same stripe. Their records fill dozens of
   * pages.
   */
  private static final int WIDTH = 1024;

  /** The first list that has not been deleted from each stripe. */
  private final long[] positions;

  private final int nextStripe;

  StaleRecordSweep(long firstList) {
    this(new long[STRIPES], 0);
    Arrays.fill(positions, firstList);
  }

  private StaleRecordSweep(long[] positions, int nextStripe) {
    this.positions = positions;
    this.nextStripe = nextStripe;
  }

  /**
   * Returns the progress after the next {@code stripes} stripes have had their records deleted for
   * all lists below {@code untilList}.
   */
  StaleRecordSweep advance(int stripes, long untilList) {
    long[] next = positions.clone();
    for (int i = 0; i < stripes; i++) {
      next[(nextStripe + i) % STRIPES] = untilList;
    }
    return new StaleRecordSweep(next, (nextStripe + stripes) % STRIPES);
  }

  /** Returns the first list that has not been deleted completely. */
  long oldest() {
    return positions[nextStripe];
  }

  /** Returns the first list of which nothing has been deleted. */
  long newest() {
    return positions[(nextStripe + STRIPES - 1) % STRIPES];
  }

  /**
   * Returns whether the range that begins at an id, in this stale list, has been deleted. The
   * history's records have negative ids and are deleted with the first stripe that reaches their
   * list, so that a restart finds no version whose nodes are missing.
   */
  boolean hasDeleted(long list, long id) {
    return list < (id < 0 ? newest() : positions[(int) (id / WIDTH % STRIPES)]);
  }
}
