package io.hotshot4j.state.internal.front;

import java.util.Comparator;

/**
 * A request's place in the order in which an overloaded node evicts requests. The lowest rank sorts
 * first, and is evicted first.
 *
 * @param isPostponed whether the request has been tried, and could not run
 * @param callBytes the average length of its calls, so that a batch does not count as large
 */
record EvictionRank(boolean isPostponed, long priority, long callBytes)
    implements Comparable<EvictionRank> {
  /**
   * The highest rank, which is evicted last. It is for barriers: requests without calls, as
   * linearizable reads use.
   */
  static final EvictionRank FIRST = new EvictionRank(false, Long.MAX_VALUE, -1);

  /**
   * The lowest rank. It is given to a request whose callers have all cancelled, and to a duplicate
   * of a pending request.
   */
  static final EvictionRank LAST = new EvictionRank(true, Long.MIN_VALUE, Long.MAX_VALUE);

  private static final Comparator<EvictionRank> ORDER =
      Comparator.comparing((EvictionRank rank) -> !rank.isPostponed)
          .thenComparingLong(EvictionRank::priority)
          .thenComparingLong(rank -> -rank.callBytes);

  static EvictionRank of(PendingRequest<?> pending, boolean isPostponed, long priority) {
    return new EvictionRank(isPostponed, priority, pending.length() / pending.calls().size());
  }

  @Override
  public int compareTo(EvictionRank other) {
    return ORDER.compare(this, other);
  }
}
