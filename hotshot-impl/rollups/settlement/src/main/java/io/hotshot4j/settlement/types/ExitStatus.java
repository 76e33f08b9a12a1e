package io.hotshot4j.settlement.types;

import java.time.Duration;

/**
 * How close a bridge with an exit is to a freeze, as far as one node knows. A freeze ends the
 * rollup, and undoes all blocks above the last confirmed state.
 *
 * @param delay how long a state or a message must be unconfirmed before anyone can freeze the
 *     bridge
 * @param timeLeft until anyone can freeze it, unless a newer state is confirmed; zero if anyone can
 *     or has. It keeps falling while the node cannot read L1
 * @param isFrozen whether the bridge is frozen in L1's latest block
 */
public record ExitStatus(Duration delay, Duration timeLeft, boolean isFrozen) {
  /** Returns whether the node refuses users' calls, which it does from half of the delay on. */
  public boolean refusesCalls() {
    return timeLeft.compareTo(delay.dividedBy(2)) <= 0;
  }
}
