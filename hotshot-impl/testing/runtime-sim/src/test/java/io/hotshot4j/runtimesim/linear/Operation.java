package io.hotshot4j.runtimesim.linear;

import io.hotshot4j.sim.kit.Violation;
import java.util.OptionalLong;

/** One operation on a register, as its client sees it. Times are positions in the history. */
final class Operation {
  /** Each kind returns the value that the register had before. */
  enum Kind {
    READ,
    PUT,
    ADD,
    /** Is refused unless the register has the expected value. */
    COMPARE_AND_SET,
    /** Is postponed while the value is odd. */
    ADD_WHEN_EVEN,
    /** Writes, and then throws. */
    THROW
  }

  enum Status {
    /** It may take effect at any time after its start, or never. */
    IN_DOUBT,
    DONE,
    REFUSED,
    /** It never takes effect. */
    FAILED
  }

  final Kind kind;
  final int key;
  final long argument;
  final long expected;

  /** Also identifies the operation. */
  final long start;

  long end = Long.MAX_VALUE;
  Status status = Status.IN_DOUBT;
  OptionalLong result = OptionalLong.empty();

  Operation(Kind kind, int key, long argument, long expected, long start) {
    this.kind = kind;
    this.key = key;
    this.argument = argument;
    this.expected = expected;
    this.start = start;
  }

  /** Records a definite answer. The first one ends the operation, and later ones must agree. */
  Operation answer(long time, Status answer, OptionalLong value) {
    Violation.unless(
        (status == Status.IN_DOUBT || status == answer)
            && (result.isEmpty() || value.isEmpty() || result.equals(value)),
        "same answer",
        () -> "a retry of " + this + " got " + answer + " " + value);
    end = Math.min(end, time);
    status = answer;
    result = value.isPresent() ? value : result;
    return this;
  }

  /**
   * The sequential specification: returns the next value, or empty if the answer rules this out.
   */
  OptionalLong applyTo(long value) {
    if (status == Status.REFUSED) {
      return when(kind == Kind.COMPARE_AND_SET && value != expected, value);
    }
    boolean fits = result.orElse(value) == value;
    return switch (kind) {
      case READ -> when(fits, value);
      case PUT -> when(fits, argument);
      case ADD -> when(fits, value + argument);
      case COMPARE_AND_SET -> when(fits && value == expected, argument);
      case ADD_WHEN_EVEN -> when(fits && value % 2 == 0, value + argument);
      case THROW -> OptionalLong.empty();
    };
  }

  private static OptionalLong when(boolean possible, long value) {
    return possible ? OptionalLong.of(value) : OptionalLong.empty();
  }

  @Override
  public String toString() {
    return "[%d, %s] %s(key %d, %d%s) %s%s"
        .formatted(
            start,
            status == Status.IN_DOUBT ? "-" : end,
            kind,
            key,
            argument,
            kind == Kind.COMPARE_AND_SET ? " if " + expected : "",
            status,
            result.isPresent() ? " on " + result.getAsLong() : "");
  }
}
