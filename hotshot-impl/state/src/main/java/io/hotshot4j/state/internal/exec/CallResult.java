package io.hotshot4j.state.internal.exec;

import io.hotshot4j.state.machine.Outcome;
import org.jspecify.annotations.Nullable;

/**
 * What has become of one call. Only its status is part of the state, so a node that has not
 * executed the call lacks the rest.
 */
public record CallResult<R>(
    Status status, @Nullable R result, @Nullable String reason, @Nullable Throwable thrown) {
  /** The state stores the ordinal. */
  public enum Status {
    DONE,
    LATER,
    REFUSED,
    THREW
  }

  /** Returns a result without details. */
  public static <R> CallResult<R> of(Status status) {
    return new CallResult<>(status, null, null, null);
  }

  static <R> CallResult<R> of(Outcome<R> outcome) {
    if (outcome instanceof Outcome.Done<R> done) {
      return new CallResult<>(Status.DONE, done.result(), null, null);
    }
    return outcome instanceof Outcome.Never<R> never
        ? new CallResult<>(Status.REFUSED, null, never.reason(), null)
        : of(Status.LATER);
  }
}
