package io.hotshot4j.settlement.internal.l1;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.ethereum.internal.l1.MessageQueue;
import java.time.Duration;

/**
 * The fixed settings of a bridge's exit, through which users leave a chain that has halted.
 *
 * @param delay how long the bridge must lack a confirmation before anyone can freeze it
 * @param balances what the keys in the machine's table of balances start with: its name and a slash
 */
public record ExitTerms(Duration delay, Bytes balances) {
  /** The default delay. */
  public static final Duration DELAY = Duration.ofDays(30);

  /**
   * Returns {@code delay} if the contract accepts it, or throws {@link IllegalArgumentException}.
   */
  public static Duration requireDelay(Duration delay) {
    if (delay.compareTo(MessageQueue.MIN_DELAY) < 0
        || delay.compareTo(MessageQueue.MAX_DELAY) > 0) {
      throw new IllegalArgumentException("the delay must be 14 to 180 days, not " + delay);
    }
    return delay;
  }
}
