package io.hotshot4j.core;

/**
 * Decides whether this member <em>stands back</em>, which means that it gives up its turns as
 * leader because it is far slower than a quorum. It goes on voting. Only a member's own delay can
 * make it stand back, so distance and faulty members cannot.
 */
final class SlowLeaderSelfSkipPolicy {
  /**
   * The minimum local delay (disk or signer) at which this member counts as too slow to lead. Not
   * leading costs a failed view in each leader rotation, which is not worthwhile for a shorter
   * delay.
   */
  private static final long MIN_DELAY_NANOS = 25_000_000L;

  private final ReplicaState state;
  private final AdaptiveTimeoutRule rule;
  private long delayNanos;

  /**
   * This member's local delay (disk or signer) when it last was the leader. The other leaders'
   * views have been measured since.
   */
  private long lastTurnNanos;

  private boolean isSlow;

  /**
   * In how many more of its own views this member tries to lead although it is slow, after {@code
   * requestTurn}.
   */
  private int attempts;

  /**
   * When this member last began to skip its views as leader. It tries to lead again one view
   * timeout later. The wait starts only after its previous attempt has ended, because that attempt
   * may itself take a view timeout.
   */
  private long sinceNanos;

  SlowLeaderSelfSkipPolicy(ReplicaState state, AdaptiveTimeoutRule rule) {
    this.state = state;
    this.rule = rule;
  }

  void setDelay(long nanos) {
    delayNanos = nanos;
  }

  /**
   * Lets this member lead once even if it is slow. It gets two attempts, because its first view as
   * leader may come before the others have learned that they should wait for it again.
   */
  void requestTurn() {
    attempts = 2;
    state.standsBack = false;
  }

  /**
   * Updates whether this member is too slow to lead, at the start of a view. Returns true if it is
   * that view's leader and skips its turn.
   */
  boolean onViewEntered() {
    int self = state.self.orElse(-1);
    // Hysteresis: a member that is already slow uses a lower factor, so that its status does not
    // flap.
    int factor = isSlow ? AdaptiveTimeoutRule.FACTOR / 2 : AdaptiveTimeoutRule.FACTOR;
    long lasting = Math.min(delayNanos, lastTurnNanos);
    isSlow =
        lasting >= MIN_DELAY_NANOS
            && self >= 0
            && state.hasDecidedInLastRound()
            && rule.othersAreCertifiedWithin(self, lasting / factor);
    if (attempts == 1 && self >= 0 && !rule.hasFailed(self)) {
      attempts = 0;
    }
    if (!isSlow || !state.standsBack) {
      sinceNanos = state.now;
    } else if (state.now - sinceNanos >= state.config.timing().viewTimeout().toNanos()) {
      requestTurn(); // The application may have transactions that the engine does not know of.
    }
    state.standsBack = isSlow && attempts == 0;
    if (state.leads(state.view())) {
      attempts = Math.max(0, attempts - 1);
      lastTurnNanos = delayNanos;
    }
    return state.standsBack && state.leads(state.view());
  }
}
