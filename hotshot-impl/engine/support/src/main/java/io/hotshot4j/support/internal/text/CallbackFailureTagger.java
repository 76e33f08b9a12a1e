package io.hotshot4j.support.internal.text;

import java.lang.ref.Reference;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Tags an exception with the application method that threw it, and the block or transaction of that
 * call, without changing the exception's type.
 */
public final class CallbackFailureTagger {
  private CallbackFailureTagger() {}

  private static final class Origin extends Exception {
    private static final long serialVersionUID = 1L;

    /** The place of the latest call, because an application may throw one exception repeatedly. */
    private volatile String place;

    Origin(String method, String place) {
      super("from the application's " + method, null, false, false);
      this.place = place;
    }
  }

  /**
   * Tags a failure with the application method that threw it, unless it is already tagged, and
   * returns the failure.
   */
  public static <T extends Throwable> T blame(String method, T failure) {
    return blame(method, "", failure);
  }

  /** Also tags a failure with a place, such as "at height 5", unless that is empty. */
  public static <T extends Throwable> T blame(String method, String place, T failure) {
    Optional<Origin> known = tag(failure);
    if (known.isEmpty()) {
      failure.addSuppressed(new Origin(method, place));
    } else if (!place.isEmpty()) {
      known.get().place = place;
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
      throw blame(method, new IllegalStateException(e.toString(), e));
    }
  }

  /**
   * Wraps an error that one transaction can provoke on every member in an ordinary exception, and
   * returns any other failure as it is. Use it only for calls that change no decided state.
   */
  public static Throwable contained(Throwable failure) {
    boolean isContained =
        failure instanceof StackOverflowError
            || failure instanceof LinkageError
            || failure instanceof AssertionError
            || failure instanceof OutOfMemoryError && hasFreeHeap();
    return isContained ? new IllegalStateException(failure.toString(), failure) : failure;
  }

  /** Calls code that changes no decided state, and throws its errors as {@link #contained} does. */
  public static <T> T contain(Supplier<T> call) {
    try {
      return call.get();
    } catch (Error e) {
      if (contained(e) instanceof RuntimeException exception) {
        throw exception;
      }
      throw e;
    }
  }

  /**
   * Returns whether the heap has room for a few blocks. Only an allocation can tell, because the
   * garbage of a failed call still counts as used.
   */
  private static boolean hasFreeHeap() {
    try {
      Reference.reachabilityFence(new byte[64][1 << 17]);
      return true;
    } catch (OutOfMemoryError _) {
      return false;
    }
  }

  /**
   * Returns a message suffix that names the application method that threw a failure, and its place,
   * or an empty string if it is not tagged.
   */
  static String origin(Throwable failure) {
    return tag(failure)
        .map(it -> " (" + it.getMessage() + ")" + (it.place.isEmpty() ? "" : " " + it.place))
        .orElse("");
  }

  private static Optional<Origin> tag(Throwable failure) {
    return Stream.of(failure.getSuppressed())
        .filter(Origin.class::isInstance)
        .map(Origin.class::cast)
        .findFirst();
  }
}
