package io.hotshot4j.runtime.internal.disperse;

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

  /** The time charged to each member, by its index. */
  private final long[] waited;

  /**
   * The least time charged to any reachable keeper. A keeper that is offline is raised to this
   * level, so that it does not get all requests when it returns.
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
   * Chooses a keeper and charges it the whole time that its answer is awaited.
   *
   * @param start decides among keepers that have been charged the same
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
   * Credits a keeper that has delivered a payload with the unused part of the timeout that it was
   * charged.
   */
  void onDelivered(int keeper, long spareNanos) {
    waited[keeper] -= Math.max(0, spareNanos);
  }
}
