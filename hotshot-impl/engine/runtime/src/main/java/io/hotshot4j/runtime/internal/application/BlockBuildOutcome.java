package io.hotshot4j.runtime.internal.application;

import io.hotshot4j.api.app.Verdict;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.support.internal.text.FailureText;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The outcome of one call of {@code build}, and of the validation of its block if there was one.
 */
sealed interface BlockBuildOutcome {
  /** A block that can be proposed. Running {@code propose} proposes it. */
  record Built(Payload payload, boolean isValidated, Runnable propose)
      implements BlockBuildOutcome {}

  /**
   * A draft that cannot be proposed.
   *
   * @param callback the application's method that has failed
   */
  record Failed(Cause cause, String callback, String reason) implements BlockBuildOutcome {
    static final Failed LATE = new Failed(Cause.TOO_LATE, "build or validate", "took too long");
    static final Failed UNCERTIFIED =
        new Failed(Cause.REJECTED, "validate", "seems to give another result on other members");

    static Failed thrown(String callback, @Nullable Throwable cause) {
      return new Failed(Cause.THROWN, callback, "failed: " + FailureText.describe(cause));
    }

    /**
     * Returns the failure that the outcome of a validation amounts to, or empty if the draft is
     * valid. A header that claims the parent's state commitment may have any resulting state,
     * because the leader can correct the header.
     */
    static Optional<Failed> of(
        Hash claimed, Hash parentState, @Nullable Verdict verdict, @Nullable Throwable thrown) {
      return switch (verdict) {
        case Verdict.Accepted(var state) ->
            Optional.of(new Failed(Cause.REJECTED, "validate", "computes another state"))
                .filter(_ -> !claimed.equals(parentState) && !claimed.equals(state.commitment()));
        case Verdict.Rejected rejected ->
            Optional.of(
                new Failed(Cause.REJECTED, "validate", "rejects the block: " + rejected.reason()));
        case null -> Optional.of(thrown("validate", thrown));
      };
    }

    /**
     * Returns whether the failure points to a particular transaction, rather than to too many
     * transactions.
     */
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
