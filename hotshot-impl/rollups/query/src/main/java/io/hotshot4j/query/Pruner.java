package io.hotshot4j.query;

/**
 * Prunes the old blocks of a query database and returns their space to the file system. Pruning
 * also happens by itself as blocks arrive. Thread-safe.
 */
public interface Pruner {
  /** Inspects blocks before they are pruned. */
  interface Guard {
    /**
     * Returns whether the blocks below {@code until} may be pruned; if not, it is asked again
     * later. Called on the thread that writes.
     *
     * @param latest the highest height in the database
     */
    boolean allows(long until, long latest);
  }

  /** Sets which blocks are kept. The default is all. */
  void retain(Retention kept);

  /** Replaces the guard. */
  void guardWith(Guard guard);

  /**
   * Sets a second guard, the copier, which can copy data out of blocks before they are pruned. It
   * is asked right before each pruning step, about exactly the blocks of that step, and by {@link
   * #needsNoneBelow}. It cannot keep blocks whose payloads are lost, or those below a snapshot from
   * a peer. A database that begins at a snapshot first gets all blocks of the log. The copier is
   * then asked about the oldest height, from which it can tell that it has missed some.
   */
  void copyWith(Guard copier);

  /** Returns the lowest height in the database that the retention requires to be kept. */
  long cutoff();

  /**
   * Returns a reader that also answers during a rebuild, so that the log can be pruned as far as
   * the rebuild has come. It is not for clients, because a block that it does not find may just not
   * be copied yet.
   *
   * @throws QueryException if the database is damaged
   */
  ChainReader stored();

  /** Returns whether the database has no use for the log's blocks below its {@link #cutoff}. */
  boolean needsNoneBelow(long cutoff);

  /**
   * Prunes the blocks that have lost their payloads for good, because the {@link PayloadLog} was
   * replaced by one that starts at this height.
   */
  void logStartsAt(long lowest);

  /** Prunes a few blocks and returns whether more are due. */
  boolean prune();

  /**
   * Returns some free pages of an embedded database to the file system.
   *
   * @param usableBytes the free space on its disk
   * @param isUrgent whether the node is stopped for lack of space, so that every page counts and a
   *     long pause does no harm
   * @return whether there are more
   */
  boolean shrink(long usableBytes, boolean isUrgent);
}
