package io.hotshot4j.state.internal.typed;

/**
 * Tells tables, codecs and accounts that their thread executes a block under state rules before
 * version 4. They must then behave as they did when such blocks were decided. The store cannot tell
 * them, because a codec is given none, and a machine may wrap its store.
 */
public final class EarlierRules {
  private static final ScopedValue<Boolean> APPLY = ScopedValue.newInstance();
  private static final ScopedValue.Carrier BINDING = ScopedValue.where(APPLY, true);

  private EarlierRules() {}

  /** Runs a method of the state machine under the earlier rules. */
  public static <T, X extends Throwable> T call(ScopedValue.CallableOp<T, X> method) throws X {
    return BINDING.call(method);
  }

  /** Returns whether this thread is inside {@link #call}. */
  public static boolean apply() {
    return APPLY.isBound();
  }
}
