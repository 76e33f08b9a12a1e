package io.hotshot4j.query.internal.db;

import io.hotshot4j.query.Retention;
import io.hotshot4j.support.internal.chain.RetentionAgeSearch;
import java.util.function.LongUnaryOperator;

/** Finds the oldest block that a {@link Retention} policy keeps. */
final class Cutoff {
  private Cutoff() {}

  /**
   * Returns the lowest height to keep, of the stored blocks from {@code oldest} to {@code height}.
   *
   * @param timestampMillis gives the timestamp of the block at a height
   */
  static long of(Retention kept, long oldest, long height, LongUnaryOperator timestampMillis) {
    long from = kept.blocks() > height ? oldest : Math.max(oldest, height - kept.blocks() + 1);
    return kept.isByAge()
        ? RetentionAgeSearch.cutoff(kept.age(), from, height, timestampMillis)
        : from;
  }
}
