package io.hotshot4j.core.pacemaker;

import io.hotshot4j.api.Timing;

/**
 * Determines when a leader proposes. With enough transactions, it waits for the minimum propose
 * time. With fewer, it proposes immediately if the chain holds undecided transactions, so that they
 * get decided, and otherwise waits for the maximum propose time. Either wait plus the round start
 * delay is capped at half the configured view timeout, so that the view can still succeed.
 */
public final class ProposeTiming {
  private final long leastNanos;
  private final long mostNanos;
  private final int minTransactions;
  private final long delayNanos;
  private final long halfNanos;

  /** Uses the node's timing settings. */
  public ProposeTiming(Timing timing) {
    halfNanos = timing.viewTimeout().toNanos() / 2;
    leastNanos = Math.min(timing.minProposeTime().toNanos(), halfNanos);
    mostNanos = Math.min(timing.maxProposeTime().toNanos(), halfNanos);
    minTransactions = timing.minTransactions();
    delayNanos = timing.roundStartDelay().toNanos();
  }

  /**
   * Returns the time at which to propose, which may be in the past.
   *
   * @param enteredNanos the time at which the view was entered
   * @param pending the number of pending transactions
   * @param undecidedTransactions whether the chain to extend holds undecided transactions
   */
  public long dueNanos(long enteredNanos, int pending, boolean undecidedTransactions) {
    if (pending >= minTransactions) {
      return enteredNanos + leastNanos;
    }
    return undecidedTransactions ? enteredNanos : enteredNanos + mostNanos;
  }

  /**
   * Returns the time at which the round start delay, a configured extra wait before proposing,
   * ends. The time may be in the past.
   *
   * @param enteredNanos the time at which the view was entered
   * @param nowNanos the time at which the proposal became due
   */
  public long delayedUntilNanos(long enteredNanos, long nowNanos) {
    return Math.min(nowNanos + delayNanos, enteredNanos + halfNanos);
  }
}
