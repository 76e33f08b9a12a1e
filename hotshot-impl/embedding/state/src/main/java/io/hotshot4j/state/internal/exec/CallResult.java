package io.hotshot4j.state.internal.exec;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.state.machine.Event;
import io.hotshot4j.state.machine.Outcome;
import io.hotshot4j.state.typed.Codec;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The outcome of one call. Only its status is part of the state, so a node that has not executed
 * the call lacks the rest.
 *
 * @param encoded the result as the commitment covers it, or no bytes
 */
public record CallResult<R>(
    Status status,
    @Nullable R result,
    Bytes encoded,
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
    return new CallResult<>(status, null, Bytes.EMPTY, null, null, List.of());
  }

  /**
   * Converts a machine's outcome.
   *
   * @throws IllegalArgumentException if there is a codec, and it refuses the result
   */
  static <R> CallResult<R> of(Outcome<R> outcome, Optional<Codec<R>> codec) {
    return switch (outcome) {
      case Outcome.Done<R>(R result) -> {
        Bytes encoded = codec.isPresent() ? encode(codec.get(), result) : Bytes.EMPTY;
        yield new CallResult<>(Status.DONE, result, encoded, null, null, List.of());
      }
      case Outcome.Never<R>(String reason) -> refused(reason);
      case Outcome.Later<R> _ -> of(Status.LATER);
    };
  }

  private static <R> Bytes encode(Codec<R> codec, R result) {
    try {
      return codec.encode(result);
    } catch (RuntimeException e) {
      // Failure policy: the call fails, because no caller may get a result that is not covered.
      throw new IllegalArgumentException(
          "the result does not fit " + codec + ", which resultType declares: " + e.getMessage(), e);
    }
  }

  static <R> CallResult<R> threw(Throwable thrown) {
    return new CallResult<>(Status.THREW, null, Bytes.EMPTY, thrown.toString(), thrown, List.of());
  }

  static <R> CallResult<R> refused(String reason) {
    return new CallResult<>(Status.REFUSED, null, Bytes.EMPTY, reason, null, List.of());
  }

  CallResult<R> with(List<Event> emitted) {
    return emitted.isEmpty()
        ? this
        : new CallResult<>(status, result, encoded, reason, thrown, emitted);
  }

  /** Returns this result as a node keeps it, once the encoding is hashed. */
  CallResult<R> withoutEncoding() {
    return encoded.isEmpty()
        ? this
        : new CallResult<>(status, result, Bytes.EMPTY, reason, thrown, events);
  }
}
