package io.hotshot4j.state.internal.exec;

import io.hotshot4j.state.machine.Event;
import io.hotshot4j.state.machine.Outcome;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The outcome of one call. Only its status is part of the state, so a node that has not executed
 * the call lacks the rest.
 */
public record CallResult<R>(
    Status status,
    @Nullable R result,
    @Nullable String reason,
    @Nullable Throwable thrown,
    List<Event> events) {
  /** How a call ended. The state stores the ordinal, so the order must not change. */
  public enum Status {
    DONE,
    LATER,
    REFUSED,
    THREW
  }

  /** Returns a result without details. */
  public static <R> CallResult<R> of(Status status) {
    return new CallResult<>(status, null, null, null, List.of());
  }

  static <R> CallResult<R> of(Outcome<R> outcome) {
    if (outcome instanceof Outcome.Done<R> done) {
      return new CallResult<>(Status.DONE, done.result(), null, null, List.of());
    }
    return outcome instanceof Outcome.Never<R> never
        ? new CallResult<>(Status.REFUSED, null, never.reason(), null, List.of())
        : of(Status.LATER);
  }

  static <R> CallResult<R> threw(Throwable thrown) {
    return new CallResult<>(Status.THREW, null, thrown.toString(), thrown, List.of());
  }

  CallResult<R> with(List<Event> emitted) {
    return emitted.isEmpty() ? this : new CallResult<>(status, result, reason, thrown, emitted);
  }
}
