package io.hotshot4j.support.internal.text;

import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.support.internal.warmup.WarmUpAwareLog;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Logs the stack of each distinct failure of an application once, because a failure may repeat for
 * every transaction. Failures differ by their types and the code that has thrown them, not by their
 * messages, which outsiders can vary. Thread-safe.
 */
public final class FailureStackLog {
  private static final WarmUpAwareLog LOG = new WarmUpAwareLog(FailureStackLog.class);

  private static final int MAX_FAILURES = 1_000;
  private static final int MAX_CAUSES = 8;

  /** The number of compared frames. It reaches past a collection of the JDK to its caller. */
  private static final int FRAMES = 8;

  private final Set<Integer> logged = ConcurrentHashMap.newKeySet();

  /** Calls a method that examines one transaction, and logs and rethrows its failure. */
  public <T> T call(String method, Transaction transaction, Supplier<T> call) {
    return call(method, () -> "for transaction " + transaction.hash(), call);
  }

  /** Calls a method that changes no decided state, and logs and rethrows its failure. */
  public <T> T call(String method, Supplier<String> place, Supplier<T> call) {
    try {
      return CallbackFailureTagger.call(method, () -> CallbackFailureTagger.contain(call));
    } catch (RuntimeException e) {
      // Failure policy: the caller gets the same exception.
      log(CallbackFailureTagger.blame(method, place.get(), e));
      throw e;
    }
  }

  /**
   * Logs a failure if it is new, unless it is a cancellation or the library has explained it.
   * Returns whether it did.
   */
  public boolean log(Throwable failure) {
    return log(() -> "", failure);
  }

  /** The same for a failure that is not tagged with its place. */
  public boolean log(Supplier<String> place, Throwable failure) {
    List<Object> origin = new ArrayList<>();
    boolean needsStack = !FailureText.isOwn(failure) && !(failure instanceof CancellationException);
    Throwable each = failure;
    for (int depth = 0; each != null && depth < MAX_CAUSES; depth++, each = each.getCause()) {
      needsStack |= !FailureText.isOrdinary(each);
      origin.add(each.getClass().getName());
      origin.addAll(Stream.of(each.getStackTrace()).limit(FRAMES).toList());
    }
    boolean isNew = needsStack && logged.size() < MAX_FAILURES && logged.add(origin.hashCode());
    if (isNew) {
      LOG.get()
          .warn(
              "the application has failed{}: {}. This stack is logged only once",
              place.get(),
              FailureText.describe(failure),
              failure);
    }
    return isNew;
  }
}
