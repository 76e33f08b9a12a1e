package io.hotshot4j.query;

/**
 * Prunes the old blocks of a query database and returns their space to the file system. Pruning
 * also happens by itself as blocks arrive. Thread-safe.
 */
public interface Pruner {
  /** A callback that inspects blocks before they are pruned, and can postpone their pruning. */
  interface Guard {
    /**
     * Returns whether the blocks below {@code until} may be pruned; if not, this method is called
     * again later. Called on the database's writer thread.
     *
     * @param latest the highest height in the database
     */
    boolean allows(long until, long latest);
  }

  /** Sets which blocks are kept. The default is all. */
  void retain(Retention kept);

  /**
   * Sets the {@link Guard} that is asked before blocks are pruned, in place of the previous one.
   */
  void guardWith(Guard guard);

  /**
   * Sets a {@link Guard}, in addition to that of {@link #guardWith}, that can copy data out of
   * blocks before they are pruned. This copier is asked right before each pruning step, about
   * exactly the blocks of that step, and by {@link #needsNoneBelow}. It cannot keep blocks whose
   * payloads are lost, or those below a snapshot from a peer. A database that begins at a snapshot
   * first gets all blocks of the consensus log. The copier is then asked about the oldest height,
   * from which it can tell that it has missed some blocks.
   */
  void copyWith(Guard copier);

  /**
   * Returns the lowest height in the database that the {@link Retention} policy requires to be
   * kept.
   */
  long cutoff();

  /**
   * Returns a reader that also answers while the database is being rebuilt from the consensus log,
   * so that the log can be pruned as far as the rebuild has come. It is not for clients, because a
   * block that it does not find may just not be copied yet.
   *
   * @throws QueryException if the database is damaged
   */
  ChainReader stored();

  /**
   * Returns whether the database needs none of the consensus log's blocks below {@code cutoff},
   * which is the height that {@link #cutoff} returned.
   */
  boolean needsNoneBelow(long cutoff);

  /**
   * Reports that the {@link PayloadLog} was replaced by one that starts at height {@code lowest},
   * and prunes the blocks whose payloads are thereby lost for good.
   */
  void logStartsAt(long lowest);

  /** Prunes a few of the oldest blocks, and returns whether more are due to be pruned. */
  boolean prune();

  /**
   * Returns some free pages of an embedded database to the file system.
   *
   * @param usableBytes the free space on its disk
   * @param isUrgent whether the node is stopped for lack of space, so that every page counts and a
   *     long pause does no harm
   * @return whether more free pages may remain
   */
  boolean shrink(long usableBytes, boolean isUrgent);
}
