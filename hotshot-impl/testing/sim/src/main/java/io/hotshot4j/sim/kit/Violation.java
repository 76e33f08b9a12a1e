package io.hotshot4j.sim.kit;

import io.hotshot4j.core.Effect;
import java.util.function.Supplier;

/** Thrown by a checker when an invariant is violated. */
public final class Violation extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final String checker;

  public Violation(String checker, String what) {
    super(checker + ": " + what);
    this.checker = checker;
  }

  /** Throws a violation unless the condition holds. The message is built only on failure. */
  public static void unless(boolean holds, String checker, Supplier<String> what) {
    if (!holds) {
      throw new Violation(checker, what.get());
    }
  }

  /** Returns the name of the checker. */
  public String checker() {
    return checker;
  }

  /** Reports an honest node that stops because it has found a signature that its record lacks. */
  public static Violation halted(int node, Effect.Halt halt) {
    return new Violation("I-4 halt", "honest node " + node + " stops: " + halt);
  }
}
