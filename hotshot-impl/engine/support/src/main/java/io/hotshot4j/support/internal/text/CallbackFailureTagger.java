package io.hotshot4j.support.internal.text;

import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Tags an exception with the application method that threw it, without changing the exception's
 * type.
 */
public final class CallbackFailureTagger {
  private CallbackFailureTagger() {}

  private static final class Origin extends Exception {
    private static final long serialVersionUID = 1L;

    Origin(String method) {
      super("from the application's " + method, null, false, false);
    }
  }

  /**
   * Tags a failure with the application method that threw it, unless it is already tagged, and
   * returns the failure.
   */
  public static <T extends Throwable> T blame(String method, T failure) {
    if (origin(failure).isEmpty()) {
      failure.addSuppressed(new Origin(method));
    }
    return failure;
  }

  /**
   * Calls an application method, rejects a null result, and tags any exception with the method's
   * name.
   */
  public static <T> T call(String method, Supplier<? extends @Nullable T> call) {
    try {
      return Objects.requireNonNull(
          call.get(), () -> "the application's " + method + " returned null");
    } catch (RuntimeException e) {
      // Failure policy: the caller gets the same exception.
      throw blame(method, e);
    } catch (StackOverflowError e) {
      throw blame(method, asException(e));
    }
  }

  /**
   * Wraps a stack overflow in an ordinary exception, so that it is not treated as fatal: one
   * transaction can provoke it, and it leaves the JVM intact.
   */
  public static RuntimeException asException(StackOverflowError overflow) {
    return new IllegalStateException(overflow.toString(), overflow);
  }

  /**
   * Returns a message suffix that names the application method that threw a failure, or an empty
   * string if it is not tagged.
   */
  static String origin(Throwable failure) {
    return Stream.of(failure.getSuppressed())
        .filter(Origin.class::isInstance)
        .map(note -> " (" + note.getMessage() + ")")
        .findFirst()
        .orElse("");
  }
}
