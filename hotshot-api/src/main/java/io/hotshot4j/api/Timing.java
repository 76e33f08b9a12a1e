package io.hotshot4j.api;

import java.time.Duration;

/**
 * Controls when a node proposes and when it times out. Timing is not part of the genesis: nodes
 * with different timings interoperate, although more slowly.
 *
 * <p>The view timeout is adaptive. While work is pending, a node times out after a period derived
 * from measured view durations, at least 100 ms, and extended while the block is built and
 * validated. An idle leader is given the full upper limit. Validation can extend a view by up to
 * twice the configured view timeout.
 *
 * <p>A leader waits for at most half of {@code viewTimeout} before it proposes. A node logs a
 * warning if the propose times and the round start delay ask for more.
 *
 * @param viewTimeout the upper limit of the adaptive view timeout, 1 ms to 1 h
 * @param timeoutRatio the factor by which that limit grows for each failed view since the last
 *     decide, up to {@link #MAX_BACKOFF} in total
 * @param minProposeTime how long a leader waits even if it has {@code minTransactions}
 * @param maxProposeTime the longest that a leader waits for {@code minTransactions}
 * @param minTransactions the number of pending transactions that triggers a proposal
 * @param roundStartDelay an additional delay before each proposal; if {@code maxProposeTime} is
 *     zero, the {@linkplain #withBlockPeriod block period}
 */
public record Timing(
    Duration viewTimeout,
    Ratio timeoutRatio,
    Duration minProposeTime,
    Duration maxProposeTime,
    int minTransactions,
    Duration roundStartDelay) {
  /** The maximum factor by which failed views can extend {@link #viewTimeout}. */
  public static final int MAX_BACKOFF = 16;

  private static final Timing DEFAULTS =
      new Timing(
          Duration.ofSeconds(60),
          new Ratio(11, 10),
          Duration.ZERO,
          Duration.ofSeconds(30),
          1,
          Duration.ZERO);

  /** Throws an {@link IllegalArgumentException} if a value is out of range. */
  public Timing {
    check("view timeout", viewTimeout, Duration.ofMillis(1));
    check("min propose time", minProposeTime, Duration.ZERO);
    check("max propose time", maxProposeTime, Duration.ZERO);
    check("round start delay", roundStartDelay, Duration.ZERO);
    if (minProposeTime.compareTo(maxProposeTime) > 0) {
      throw new IllegalArgumentException(
          "min propose time "
              + minProposeTime
              + " is longer than max propose time "
              + maxProposeTime);
    }
    if (minTransactions < 1) {
      throw new IllegalArgumentException("min transactions must be at least 1: " + minTransactions);
    }
  }

  /** Returns the defaults: a 60 s limit, ratio 11:10, no delays, and an empty block after 30 s. */
  public static Timing defaults() {
    return DEFAULTS;
  }

  /** Returns a copy with this upper limit for the adaptive view timeout. */
  public Timing withViewTimeout(Duration timeout) {
    return new Timing(
        timeout, timeoutRatio, minProposeTime, maxProposeTime, minTransactions, roundStartDelay);
  }

  /** Returns a copy with this backoff factor for failed views. */
  public Timing withTimeoutRatio(Ratio ratio) {
    return new Timing(
        viewTimeout, ratio, minProposeTime, maxProposeTime, minTransactions, roundStartDelay);
  }

  /** Returns a copy with these minimum and maximum waits for transactions. */
  public Timing withProposeTimes(Duration least, Duration most) {
    return new Timing(viewTimeout, timeoutRatio, least, most, minTransactions, roundStartDelay);
  }

  /** Returns a copy with this number of transactions to wait for. */
  public Timing withMinTransactions(int count) {
    return new Timing(
        viewTimeout, timeoutRatio, minProposeTime, maxProposeTime, count, roundStartDelay);
  }

  /** Returns a copy with this delay before each proposal. */
  public Timing withRoundStartDelay(Duration delay) {
    return new Timing(
        viewTimeout, timeoutRatio, minProposeTime, maxProposeTime, minTransactions, delay);
  }

  /**
   * Returns a copy with which leaders propose one block per period, whether the network is idle or
   * under load. Give it to every member. The period counts from the start of the previous block, so
   * it includes the time to build and certify one. If that takes longer, the gaps grow. With commit
   * votes (a second round of voting, from protocol version 2) a block is final before the next one
   * is proposed, otherwise one period later.
   *
   * <p>This sets the round start delay to the period, and both propose times to zero. It raises the
   * view timeout to twice the period if it is shorter, because a leader waits for at most half of
   * it. Setting a shorter view timeout afterwards therefore shortens the period.
   *
   * @throws IllegalArgumentException unless the period is 1 ms to 30 min
   */
  public Timing withBlockPeriod(Duration period) {
    if (period.compareTo(Duration.ofMillis(1)) < 0
        || period.compareTo(Duration.ofMinutes(30)) > 0) {
      throw new IllegalArgumentException(
          "block period " + period + " is not between PT0.001S and PT30M");
    }
    Duration least = period.multipliedBy(2);
    Duration timeout = viewTimeout.compareTo(least) < 0 ? least : viewTimeout;
    return new Timing(timeout, timeoutRatio, Duration.ZERO, Duration.ZERO, minTransactions, period);
  }

  private static void check(String what, Duration value, Duration least) {
    if (value.compareTo(least) < 0 || value.compareTo(Duration.ofHours(1)) > 0) {
      throw new IllegalArgumentException(
          what + " " + value + " is not between " + least + " and PT1H");
    }
  }
}
