package io.hotshot4j.core;

import java.util.OptionalLong;

/** Measures the current view, and extends its timeout while this replica validates its block. */
final class ExtendableViewTimer {
  /** The interval between the heartbeats of a leader that is building. */
  static final long HEARTBEAT_NANOS = 100_000_000L;

  private OptionalLong dueNanos = OptionalLong.empty();
  private OptionalLong proposedNanos = OptionalLong.empty();
  private OptionalLong validatingSinceNanos = OptionalLong.empty();
  private long validatedNanos;
  private long timeoutNanos;
  private long mostSpreadNanos = Long.MAX_VALUE;
  private boolean isRejected;

  /** Ends the measurement of a view, and returns the time that it spent on validation. */
  long reset(long now) {
    setValidating(false, now);
    long validated = validatedNanos;
    dueNanos = OptionalLong.empty();
    proposedNanos = OptionalLong.empty();
    validatedNanos = 0;
    isRejected = false;
    return validated;
  }

  /**
   * Sets the view's timeout, which counts from when the proposal is due. Once the count has begun,
   * its start is never postponed, and it is cancelled only if no proposal is expected after all.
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

  /**
   * Limits the extra time that the deadline allows for members that validate this view's block more
   * slowly than this one.
   */
  void limitSpread(long nanos) {
    mostSpreadNanos = nanos;
  }

  /** Records the first proposal, and starts the clock if it has arrived before it was due. */
  void onProposal(long now) {
    proposedNanos = OptionalLong.of(now);
    dueNanos = OptionalLong.of(Math.min(now, dueNanos.orElse(now)));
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

  /**
   * Records that the application rejected the block. This replica will not vote, so the deadline no
   * longer allows for members that validate more slowly.
   */
  void onRejected() {
    isRejected = true;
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

  /** Returns when the view's timeout starts to count, or empty while the leader may be idle. */
  OptionalLong startNanos() {
    return dueNanos;
  }

  /** Returns the time since the view's proposal was due, excluding the time spent on validation. */
  long elapsedNanos(long now) {
    return Math.max(0, validatingSinceNanos.orElse(now) - dueNanos.orElse(now) - validatedNanos);
  }

  /**
   * Returns the time since the proposal arrived, excluding validation, or -1 without a proposal.
   */
  long votingNanos(long now) {
    return hasProposal() ? Math.max(0, elapsedNanos(now) - awaitedNanos(now)) : -1;
  }

  /** Returns how long after it was due the proposal has arrived. */
  long awaitedNanos(long now) {
    return proposedNanos.orElse(now) - dueNanos.orElse(now);
  }

  /** Returns the time since the clock started, including validation, or -1 without a proposal. */
  long wholeNanos(long now) {
    return hasProposal() ? now - dueNanos.orElse(now) : -1;
  }

  /** Returns when to time out, or {@code otherwise} while the clock is not running. */
  long deadlineNanos(long otherwise) {
    if (dueNanos.isEmpty() || isValidating()) {
      return otherwise;
    }
    long most = Math.max(mostSpreadNanos, validatedNanos / AdaptiveTimeoutRule.FACTOR);
    long spread = Math.min((AdaptiveTimeoutRule.FACTOR - 1) * validatedNanos, most);
    return dueNanos.getAsLong() + timeoutNanos + validatedNanos + (isRejected ? 0 : spread);
  }
}
