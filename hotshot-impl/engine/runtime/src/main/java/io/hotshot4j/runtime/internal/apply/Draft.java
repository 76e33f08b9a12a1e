package io.hotshot4j.runtime.internal.apply;

import io.hotshot4j.api.types.Payload;

/**
 * The outcome of one call of {@code build}, and of the validation of its block if there was one.
 */
sealed interface Draft {
  /** A block that can be proposed, which {@code propose} does. */
  record Built(Payload payload, boolean isValidated, Runnable propose) implements Draft {}

  /**
   * A draft that cannot be proposed.
   *
   * @param callback the application's method that has failed
   * @param payload the draft's payload if it is too large, and otherwise the empty one
   */
  record Failed(Cause cause, String callback, String reason, Payload payload) implements Draft {
    Failed(Cause cause, String callback, String reason) {
      this(cause, callback, reason, Payload.EMPTY);
    }

    String describe() {
      return callback + " " + reason;
    }
  }

  /** The kind of a failure. */
  enum Cause {
    THROWN,
    REJECTED,
    TOO_LARGE,
    TOO_LATE
  }
}
