package io.hotshot4j.settlement.internal.l1;

import java.time.Duration;
import java.util.Collections;
import java.util.List;

/**
 * Decides when a payer confirms a state only to keep a bridge with an exit from being frozen.
 *
 * @param period the age of the anchor, the highest confirmed state, at which it is replaced
 * @param anchorSeconds the anchor's time, as the bridge counts it
 * @param l1Seconds the time of L1's latest block
 */
record AnchorRenewal(Duration period, long anchorSeconds, long l1Seconds) {
  /** Nodes keep every block above the anchor, so a chain that is in use replaces it more often. */
  private static final Duration BUSY_PERIOD = Duration.ofHours(1);

  private static final Duration IDLE_PERIOD = Duration.ofHours(6);
  private static final int MIN_RENEWALS_PER_DELAY = 48;

  /**
   * Returns the time between renewals.
   *
   * @param isBusy whether a block above the anchor has a request or a message
   */
  static Duration period(ExitTerms exit, boolean isBusy) {
    return Collections.min(
        List.of(
            isBusy ? BUSY_PERIOD : IDLE_PERIOD, exit.delay().dividedBy(MIN_RENEWALS_PER_DELAY)));
  }

  /**
   * Returns whether confirming a state with this time would gain a whole period. The bridge caps a
   * state's time at L1's, so a chain whose clock is ahead does not pay more often.
   */
  boolean isDue(long stateMillis) {
    long gain = Math.min(stateMillis / 1000, l1Seconds) - anchorSeconds;
    return gain >= Math.max(1, period.toSeconds());
  }

  /** Returns whether a renewal has been due for a whole period, by L1's time. */
  boolean isOverdue() {
    return l1Seconds - anchorSeconds >= 2 * period.toSeconds();
  }

  /**
   * Returns whether the chain's latest block is a period old, so that a renewal needs a new one.
   * L1's clock and the node's must agree on that: if L1's is ahead, a new block would not help.
   */
  boolean needsBlock(long latestMillis, long nowMillis) {
    long age = Math.min(nowMillis / 1000, l1Seconds) - latestMillis / 1000;
    return age >= Math.max(1, period.toSeconds());
  }

  /** Returns a copy for a later moment, at which L1's time is unknown. */
  AnchorRenewal later() {
    return new AnchorRenewal(period, anchorSeconds, Long.MAX_VALUE);
  }
}
