package io.hotshot4j.runtime.internal.apply;

/**
 * Estimates from the latest call of {@code build} or {@code validate} how many transactions it can
 * process in a time. On the application lane.
 */
final class CallCost {
  /** A call that seems to have only a fixed cost lets the offer grow by twice this factor. */
  private static final int MAX_FIXED_SHARE = 8;

  /** The shorter of the last two calls without transactions. One may have waited for another. */
  private long emptyNanos;

  private long lastEmptyNanos = Long.MAX_VALUE;

  /** What a call with one transaction takes beyond that, which no smaller offer can save. */
  private long singleNanos;

  /** The part of the latest call that is attributed to its transactions. */
  private long nanos;

  private int count;

  /** Records a call with so many transactions. */
  void add(int transactions, long callNanos) {
    if (transactions == 0) {
      emptyNanos = Math.min(callNanos, lastEmptyNanos);
      lastEmptyNanos = callNanos;
      return;
    }
    count = transactions;
    emptyNanos = 2 * callNanos < emptyNanos ? 0 : emptyNanos;
    nanos = Math.max(0, callNanos - emptyNanos);
    if (transactions == 1) {
      singleNanos = nanos;
    } else {
      singleNanos = 2 * nanos < singleNanos ? 0 : singleNanos;
      nanos = Math.max(nanos - singleNanos, nanos / MAX_FIXED_SHARE);
    }
  }

  /** Returns the number of transactions in the latest call that had any. */
  int count() {
    return count;
  }

  /** Raises a target to the call's fixed cost, so that such a cost does not shrink the blocks. */
  long allowedNanos(long targetNanos) {
    return Math.max(targetNanos, Math.max(2 * singleNanos, emptyNanos));
  }

  /** Returns how many transactions take about the target time, and at least 1. */
  long limit(long targetNanos) {
    double fitting = (double) count * allowedNanos(targetNanos) / nanos;
    return nanos == 0 ? Integer.MAX_VALUE : Math.max(1, (int) fitting);
  }
}
