package io.hotshot4j.runtime.internal.apply;

import io.hotshot4j.api.app.Verdict;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.support.internal.text.Problems;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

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
    static final Failed LATE = new Failed(Cause.TOO_LATE, "build or validate", "took too long");

    Failed(Cause cause, String callback, String reason) {
      this(cause, callback, reason, Payload.EMPTY);
    }

    /**
     * Returns how a validation has failed, if it has. A header with the parent's commitment may
     * have any resulting state, because a leader can correct it.
     */
    static Optional<Failed> of(
        Hash claimed, Hash parentState, @Nullable Verdict verdict, @Nullable Throwable thrown) {
      if (verdict instanceof Verdict.Accepted accepted) {
        return Optional.of(new Failed(Cause.REJECTED, "validate", "computes another state"))
            .filter(
                any ->
                    !claimed.equals(parentState) && !claimed.equals(accepted.state().commitment()));
      }
      return Optional.of(
          verdict instanceof Verdict.Rejected rejected
              ? new Failed(Cause.REJECTED, "validate", "rejects the block: " + rejected.reason())
              : new Failed(Cause.THROWN, "validate", "failed: " + Problems.describe(thrown)));
    }

    /** Returns whether the failure comes from a transaction rather than from their number. */
    boolean isSpecific() {
      return cause == Cause.THROWN || cause == Cause.REJECTED;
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
