package io.hotshot4j.support.internal.text;

import io.hotshot4j.api.HotShotException;
import io.hotshot4j.support.internal.file.UnmountedDiskDetector;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.UnknownHostException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Locale;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletionException;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;

/** Formats failures for the log and for status pages. */
public final class FailureText {
  private static final int MAX_LENGTH = 1000;

  private FailureText() {}

  /** Returns the likely causes of a state that first differs after the block at this height. */
  public static String divergenceCauses(long height) {
    return (height > 1
            ? "Check"
            : "The initial state may differ: check that it is the same on all nodes. A state machine"
                + " writes it in genesis(). Also check")
        + " that the code is deterministic, and the same as on the other nodes";
  }

  /** Returns the advice to the operator of a node that has diverged at this height. */
  public static String divergenceAdvice(long height) {
    return divergenceCauses(height)
        + ". Then follow doc/embedding/bugs.md#repair-one-diverged-member. If the blocks cannot be"
        + " replayed, restart no other member: make one take a snapshot now, with takeSnapshot() or"
        + " a rollup's snapshot command, and follow"
        + " doc/embedding/bugs.md#copy-a-state-that-cannot-be-replayed";
  }

  /**
   * Describes a failure for a message. A checked exception or one of this library's own is
   * described in words. Any other is treated as a bug, and its class name is included.
   */
  public static String describe(@Nullable Throwable failure) {
    if (failure == null) {
      return "unknown cause";
    }
    // Appends the name of the application method that threw, except for a HotShotException, whose
    // message already has it.
    return withoutOrigin(failure)
        + (failure instanceof HotShotException ? "" : CallbackFailureTagger.origin(failure));
  }

  /**
   * Returns a {@code HotShotException} unchanged, and wraps any other failure in one whose message
   * starts with {@code what}.
   */
  public static HotShotException explained(String what, @Nullable Throwable failure) {
    if (failure == null) {
      return new HotShotException(what);
    }
    return failure instanceof HotShotException own
        ? own
        : new HotShotException(what + ": " + describe(failure), failure);
  }

  private static String withoutOrigin(Throwable failure) {
    String message = failure.getMessage();
    if (isWrapper(failure)) {
      return describe(failure.getCause());
    } else if (failure instanceof FileSystemException fault && fault.getFile() != null) {
      return UnmountedDiskDetector.obstacle(Path.of(fault.getFile()).toAbsolutePath())
          .orElseGet(() -> ofFile(fault));
    } else if (!isOrdinary(failure)) {
      return failure.toString();
    } else if (message == null) {
      return kind(failure) + " error";
    }
    return failure instanceof UnknownHostException ? kind(failure) + ": " + message : message;
  }

  /** Describes a file system error in words, because the message of most of them is only a path. */
  private static String ofFile(FileSystemException fault) {
    Path path = Path.of(fault.getFile()).toAbsolutePath();
    if (fault instanceof AccessDeniedException) {
      return denied(path);
    } else if (fault instanceof NoSuchFileException) {
      return path + " does not exist";
    } else if (fault.getReason() != null) {
      return String.valueOf(fault.getMessage());
    } else if (fault instanceof FileAlreadyExistsException) {
      return path
          + (Files.isDirectory(path) ? " already exists" : " is a file that already exists");
    }
    return kind(fault) + ": " + path;
  }

  /**
   * Describes a denied access with the owner and mode of the deepest visible part of the path,
   * whose permissions are the relevant ones.
   */
  private static String denied(Path path) {
    String denied = "permission denied for user " + System.getProperty("user.name");
    Path part = path;
    while (part.getParent() != null && !Files.exists(part)) {
      part = part.getParent();
    }
    try {
      PosixFileAttributes found = Files.readAttributes(part, PosixFileAttributes.class);
      return "%s: %s belongs to %s and has mode %s; change its owner or mode"
          .formatted(
              denied,
              part,
              found.owner().getName(),
              PosixFilePermissions.toString(found.permissions()));
    } catch (IOException | UnsupportedOperationException _) {
      return denied + ": " + path;
    }
  }

  /**
   * Returns whether an exception only wraps its cause. The JDK gives such a wrapper the text of its
   * cause as its message.
   */
  private static boolean isWrapper(Throwable failure) {
    return failure.getCause() != null && failure.getCause().toString().equals(failure.getMessage());
  }

  static boolean isOrdinary(Throwable failure) {
    return failure instanceof RuntimeException
        ? failure instanceof UncheckedIOException
            || failure instanceof CancellationException
            || failure instanceof CompletionException
            || failure instanceof RejectedExecutionException
            || isOwn(failure)
        : failure instanceof Exception;
  }

  static boolean isOwn(Throwable failure) {
    return failure.getClass().getName().startsWith("io.hotshot4j.");
  }

  /** Returns only the type of a failure in words, for when its message may hold a secret. */
  public static String kind(Throwable failure) {
    String name = failure.getClass().getSimpleName().replaceFirst("(?<=.)Exception$", "");
    return name.replaceAll("(?<=[a-z])(?=[A-Z])", " ").toLowerCase(Locale.ROOT);
  }

  /**
   * Describes a failure that the caller expects. Unlike {@code describe}, it also omits the class
   * name of an unchecked exception that has a message.
   */
  public static String message(Throwable failure) {
    String message = failure.getMessage();
    return message == null || isOrdinary(failure) || isWrapper(failure)
        ? describe(failure)
        : message;
  }

  /** Returns the {@link #message} as one line of limited length. */
  public static String text(Exception failure) {
    String text = message(failure);
    String cut = text.length() > MAX_LENGTH ? text.substring(0, MAX_LENGTH) + "..." : text;
    return cut.replaceAll("\\p{Cntrl}", " ");
  }

  /**
   * Returns whether two problem descriptions are equal apart from their numbers, because prices,
   * balances and heights change all the time.
   */
  public static boolean isSame(String one, String other) {
    return one.replaceAll("\\d+", "").equals(other.replaceAll("\\d+", ""));
  }
}
