package io.hotshot4j.query.internal.db;

import java.time.Duration;

/**
 * Decides whether a database is too far behind the chain to answer queries: it lacks a block that
 * it once had, or one that was decided more than {@link #LIMIT} ago. Not thread-safe.
 */
final class Lag {
  static final Duration LIMIT = Duration.ofSeconds(5);

  private long required;
  private long goal;
  private long goalSince;
  private boolean isBehind;

  /** Makes the database count as behind whenever it is below this height. */
  void require(long height) {
    required = Math.max(required, height);
  }

  /**
   * Records the database's height ({@code stored}) and the chain's height ({@code decided}) at time
   * {@code nanos}, and returns whether the database is too far behind to answer queries.
   */
  boolean observe(long stored, long decided, long nanos) {
    require(Math.min(stored, decided));
    boolean isLate = nanos - goalSince > LIMIT.toNanos();
    if (stored >= goal) {
      // Reaching an old goal says nothing about the blocks that were decided since.
      isBehind &= isLate && stored < decided;
      goal = decided;
      goalSince = nanos;
    } else {
      isBehind |= isLate;
    }
    isBehind |= stored < required;
    return isBehind;
  }
}
