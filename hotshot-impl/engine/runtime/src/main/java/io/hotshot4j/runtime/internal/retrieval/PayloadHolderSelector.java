package io.hotshot4j.runtime.internal.retrieval;

import java.util.List;
import java.util.OptionalInt;
import java.util.function.IntPredicate;

/**
 * Chooses which member of the DA committee to ask for a payload: the one that this node has spent
 * the least time waiting for. All get the same share of the time, so slow and silent members get
 * few requests. On one thread at a time.
 */
final class PayloadHolderSelector {
  private final List<Integer> keepers;

  /** The time that this node has spent waiting for each member's answers, by member index. */
  private final long[] waited;

  /**
   * The least total time spent waiting for any reachable DA member. An offline member's total is
   * raised to this level, so that it does not get all requests when it returns.
   */
  private long level;

  PayloadHolderSelector(List<Integer> keepers, int members) {
    this.keepers = List.copyOf(keepers);
    this.waited = new long[members];
  }

  List<Integer> candidates() {
    return keepers;
  }

  /**
   * Chooses the reachable DA member, not yet asked, for which this node has waited least so far,
   * and adds the whole timeout to its waiting time in advance.
   *
   * @param start breaks ties between members
   */
  OptionalInt choose(IntPredicate present, IntPredicate asked, long start, long timeoutNanos) {
    OptionalInt best = OptionalInt.empty();
    long least = Long.MAX_VALUE;
    for (int i = 0; i < keepers.size(); i++) {
      int keeper = keepers.get(Math.floorMod(start + i, keepers.size()));
      if (!present.test(keeper)) {
        waited[keeper] = Math.max(waited[keeper], level);
        continue;
      }
      least = Math.min(least, waited[keeper]);
      if (!asked.test(keeper) && (best.isEmpty() || waited[keeper] < waited[best.getAsInt()])) {
        best = OptionalInt.of(keeper);
      }
    }
    if (best.isPresent()) {
      level = least;
      waited[best.getAsInt()] += timeoutNanos;
    }
    return best;
  }

  /**
   * Subtracts the unused part of the timeout from the total waiting time of a DA member that has
   * delivered a payload. The whole timeout was added when it was asked.
   */
  void onDelivered(int keeper, long spareNanos) {
    waited[keeper] -= Math.max(0, spareNanos);
  }
}
