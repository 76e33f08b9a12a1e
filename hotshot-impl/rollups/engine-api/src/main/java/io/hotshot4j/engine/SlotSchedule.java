package io.hotshot4j.engine;

import io.hotshot4j.api.Timing;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.View;
import java.time.Duration;
import java.util.Collections;
import java.util.List;

/**
 * Determines when an execution block is due. Time is divided into slots of one period, and each
 * slot has at most one block of an honest leader. Times are Unix milliseconds.
 */
record SlotSchedule(long periodMillis, long idleMillis) {
  /** How far ahead of the clock a block can be dated, with a second for rounding. */
  private static final Duration DATING_AHEAD = Duration.ofSeconds(13);

  /**
   * Returns consensus timing, derived from {@code base}, under which a block is proposed only when
   * the block period asks for one, and not when transactions arrive.
   */
  Timing timing(Timing base) {
    // The minimum propose time is above zero, so that no block is built on an uncertified parent.
    Duration least = Duration.ofNanos(1);
    // A leader has a quarter of the timeout, and may have to wait out a parent that is dated ahead.
    Duration needed = DATING_AHEAD.plusMillis(periodMillis).multipliedBy(5);
    Duration timeout = Collections.max(List.of(base.viewTimeout(), needed));
    return new Timing(
        timeout,
        base.timeoutRatio(),
        least,
        timeout.dividedBy(2),
        Integer.MAX_VALUE,
        Duration.ZERO);
  }

  /** Returns whether several blocks may have the same timestamp. */
  boolean isSubsecond() {
    return periodMillis < 1000;
  }

  /** Returns the first multiple of the block period after {@code millis}. */
  long nextSlot(long millis) {
    return (millis / periodMillis + 1) * periodMillis;
  }

  /** Returns when the child of a block is due. */
  long due(Tip parent) {
    return nextSlot(isSubsecond() ? parent.proposedMillis() : 1000 * parent.timestamp());
  }

  /** Returns when the child of a block is due even if it has no transactions. */
  long dueIfEmpty(Tip parent) {
    return due(parent) + idleMillis - periodMillis;
  }

  /**
   * Returns whether the leader of a view passes its turn by proposing an empty block at once. An
   * execution block and the empty block that decides it take two views, so in a committee of even
   * size only half of the members would ever build. After every second block, chosen
   * pseudo-randomly, a third view is added, even if a block is due: on a chain that is slower than
   * its period, one always is.
   */
  boolean passes(Tip parent, View view) {
    return parent.height().value() > 0
        && view.value() == parent.view().value() + 2
        && (new CanonicalWriter(Long.BYTES).i64(view.value()).sha256().prefix() & 1) == 1;
  }
}
