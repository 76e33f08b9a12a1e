package io.hotshot4j.state.machine;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The result of {@link StateMachine#check}: either acceptance into the pool with a priority, or a
 * refusal with a reason.
 */
public final class Admission {
  private static final Admission ORDINARY = new Admission(0, null);

  private final long priority;
  private final @Nullable String reason;

  private Admission(long priority, @Nullable String reason) {
    this.priority = priority;
    this.reason = reason;
  }

  /** Accepts a transaction with priority 0. */
  public static Admission accept() {
    return ORDINARY;
  }

  /**
   * Accepts a transaction. One with a higher priority, such as a higher fee, runs first and is
   * evicted last.
   */
  public static Admission accept(long priority) {
    return new Admission(priority, null);
  }

  /** Keeps a transaction out of the pool. The caller gets the reason. */
  public static Admission refuse(String reason) {
    return new Admission(Long.MIN_VALUE, Objects.requireNonNull(reason, "reason"));
  }

  /** Returns whether the transaction is accepted. */
  public boolean isAccepted() {
    return reason == null;
  }

  /** Returns the priority, which is the lowest possible for a refusal. */
  public long priority() {
    return priority;
  }

  /** Returns the reason of a refusal, or an empty string. */
  public String reason() {
    return Objects.requireNonNullElse(reason, "");
  }

  @Override
  public String toString() {
    return reason == null ? "accepted with priority " + priority : "refused: " + reason;
  }
}
