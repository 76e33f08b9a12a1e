package io.hotshot4j.core;

import java.util.OptionalLong;

/**
 * Measures the current view, and extends its timeout while an application is working on its block.
 *
 * <p>A replica observes its own validation, so that extension is always granted. It cannot check
 * that a leader that sends heartbeats is building. If heartbeats delay a view by more than the
 * block's validation explains, the replica ignores all heartbeats for {@link #PENALTY} times the
 * excess.
 */
final class ViewClock {
  /** The interval between the heartbeats of a leader that is building. */
  static final long HEARTBEAT_NANOS = 100_000_000L;

  private static final int PENALTY = 10;

  /** However short the timeout is, a heartbeat lasts until the next one has had time to arrive. */
  private static final long HEARTBEAT_LIFE_NANOS = 3 * HEARTBEAT_NANOS;

  private OptionalLong dueNanos = OptionalLong.empty();
  private OptionalLong proposedNanos = OptionalLong.empty();
  private OptionalLong heartbeatNanos = OptionalLong.empty();
  private OptionalLong validatingSinceNanos = OptionalLong.empty();
  private long validatedNanos;
  private long timeoutNanos;
  private OptionalLong ignoresHeartbeatsUntilNanos = OptionalLong.empty();

  /** Ends the measurement of a view, and returns the time that it spent on validation. */
  long reset(long now) {
    setValidating(false, now);
    long validated = validatedNanos;
    if (dueNanos.isPresent() && heartbeatNanos.isPresent()) {
      long excess = Math.min(now, extendedDeadlineNanos()) - plainDeadlineNanos();
      if (excess > 0) {
        ignoresHeartbeatsUntilNanos = OptionalLong.of(now + PENALTY * excess);
      }
    }
    dueNanos = OptionalLong.empty();
    proposedNanos = OptionalLong.empty();
    heartbeatNanos = OptionalLong.empty();
    validatedNanos = 0;
    return validated;
  }

  /**
   * Sets the timeout, and the time at which it starts. A running clock is never set back, and stops
   * only if nothing is due after all.
   *
   * @param due when the proposal is due, or empty while the leader may be idle
   */
  void set(long now, OptionalLong due, long timeout) {
    timeoutNanos = timeout;
    boolean running = dueNanos.isPresent() && dueNanos.getAsLong() <= now;
    if (proposedNanos.isEmpty()
        && !(running && due.orElse(Long.MIN_VALUE) > dueNanos.getAsLong())) {
      dueNanos = due;
    }
  }

  /** Starts the clock if the proposal has arrived before it was due. */
  void onProposal(long now) {
    if (proposedNanos.isEmpty()) {
      proposedNanos = OptionalLong.of(now);
      dueNanos = OptionalLong.of(Math.min(now, dueNanos.orElse(now)));
    }
  }

  /** Restarts the timeout, unless the leader has had {@code buildNanos} to build already. */
  void onHeartbeat(long now, long buildNanos) {
    if (proposedNanos.isEmpty()
        && now - dueNanos.orElse(now) <= buildNanos
        && now >= ignoresHeartbeatsUntilNanos.orElse(now)) {
      heartbeatNanos = OptionalLong.of(now);
    }
  }

  /** Records whether the replica waits for a validation, and returns whether that has changed. */
  boolean setValidating(boolean validating, long now) {
    if (validating == isValidating()) {
      return false;
    }
    validatedNanos += now - validatingSinceNanos.orElse(now);
    validatingSinceNanos = validating ? OptionalLong.of(now) : OptionalLong.empty();
    return true;
  }

  boolean isValidating() {
    return validatingSinceNanos.isPresent();
  }

  /** Returns the time that finished validations have taken in this view. */
  long validatedNanos() {
    return validatedNanos;
  }

  boolean hasProposal() {
    return proposedNanos.isPresent();
  }

  /** Returns when the clock starts, or empty while the leader may be idle. */
  OptionalLong startNanos() {
    return dueNanos;
  }

  /** Returns the time on the clock, which excludes validation, or empty if it has not started. */
  OptionalLong elapsedNanos(long now) {
    long until = validatingSinceNanos.orElse(now);
    return dueNanos.isPresent() && now > dueNanos.getAsLong()
        ? OptionalLong.of(Math.max(0, until - dueNanos.getAsLong() - validatedNanos))
        : OptionalLong.empty();
  }

  /** Returns when to time out, or empty while the clock is not running. */
  OptionalLong deadlineNanos() {
    if (dueNanos.isEmpty() || isValidating()) {
      return OptionalLong.empty();
    }
    return OptionalLong.of(
        heartbeatNanos.isPresent()
            ? Math.max(plainDeadlineNanos(), extendedDeadlineNanos())
            : plainDeadlineNanos());
  }

  private long plainDeadlineNanos() {
    return dueNanos.getAsLong() + timeoutNanos + TimeoutRule.FACTOR * validatedNanos;
  }

  private long extendedDeadlineNanos() {
    return heartbeatNanos.getAsLong()
        + Math.max(timeoutNanos, HEARTBEAT_LIFE_NANOS)
        + TimeoutRule.FACTOR * validatedNanos;
  }
}
