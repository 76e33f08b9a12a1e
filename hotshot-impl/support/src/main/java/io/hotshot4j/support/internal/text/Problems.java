package io.hotshot4j.support.internal.text;

import java.io.UncheckedIOException;
import java.net.UnknownHostException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.util.Locale;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletionException;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;

/** Formats failures for the log and for status pages. */
public final class Problems {
  private static final int MAX_LENGTH = 1000;

  private Problems() {}

  /**
   * Describes a failure for a message. An ordinary one, which is checked or this library's own, is
   * described in words. Any other is a defect, and keeps the name of its class.
   */
  public static String describe(@Nullable Throwable failure) {
    if (failure == null) {
      return "unknown cause";
    }
    String message = failure.getMessage();
    Throwable cause = failure.getCause();
    if (cause != null && cause.toString().equals(message)) {
      return describe(cause); // A wrapper that was given no message of its own.
    } else if (failure instanceof NoSuchFileException missing) {
      return missing.getFile() + " does not exist";
    } else if (!isOrdinary(failure)) {
      return failure.toString();
    } else if (message == null) {
      return kind(failure) + " error";
    }
    boolean isOnlyAName =
        failure instanceof UnknownHostException
            || (failure instanceof FileSystemException fault && fault.getReason() == null);
    return isOnlyAName ? kind(failure) + ": " + message : message;
  }

  private static boolean isOrdinary(Throwable failure) {
    return failure instanceof RuntimeException
        ? failure instanceof UncheckedIOException
            || failure instanceof CancellationException
            || failure instanceof CompletionException
            || failure instanceof RejectedExecutionException
            || failure.getClass().getName().startsWith("io.hotshot4j.")
        : failure instanceof Exception;
  }

  private static String kind(Throwable failure) {
    String name = failure.getClass().getSimpleName().replaceFirst("(?<=.)Exception$", "");
    return name.replaceAll("(?<=[a-z])(?=[A-Z])", " ").toLowerCase(Locale.ROOT);
  }

  /** Describes a failure that the caller expects, of any class, in one line of limited length. */
  public static String text(Exception failure) {
    String message = failure.getMessage();
    String text = message == null || isOrdinary(failure) ? describe(failure) : message;
    String cut = text.length() > MAX_LENGTH ? text.substring(0, MAX_LENGTH) + "..." : text;
    return cut.replaceAll("\\p{Cntrl}", " ");
  }

  /** Compares problems without their numbers: prices, balances and heights change all the time. */
  public static boolean isSame(String one, String other) {
    return one.replaceAll("\\d+", "").equals(other.replaceAll("\\d+", ""));
  }
}
