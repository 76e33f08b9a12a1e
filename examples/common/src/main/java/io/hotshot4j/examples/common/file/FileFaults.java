package io.hotshot4j.examples.common.file;

import com.google.common.base.Throwables;
import io.hotshot4j.support.internal.file.Mounts;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;

/** Finds the cause of a file error, for which Java often reports only a class name and a path. */
public final class FileFaults {
  private FileFaults() {}

  /** Returns the message of a failure, with the cause of any file error behind it in words. */
  public static String explain(Throwable failure) {
    String message = String.valueOf(failure.getMessage());
    for (Throwable cause : Throwables.getCausalChain(failure)) {
      if (cause instanceof FileSystemException fault && fault.getFile() != null) {
        String why = describe(fault);
        String named = fault.getClass().getSimpleName() + " " + fault.getMessage();
        message = message.replace(fault.toString(), why).replace(named, why);
        boolean isSaid =
            message.contains(why)
                || why.endsWith(" does not exist") && message.matches(".*not (exist|found).*");
        return isSaid ? message : message + " (" + why + ")";
      }
      if (cause instanceof IOException && cause.getMessage() != null) {
        message = message.replace(cause.toString(), cause.getMessage());
      }
    }
    return message;
  }

  private static String describe(FileSystemException fault) {
    Path path = Path.of(fault.getFile()).toAbsolutePath();
    return Mounts.obstacle(path)
        .orElseGet(
            () -> {
              if (fault instanceof AccessDeniedException) {
                return denied(path);
              }
              if (fault instanceof NoSuchFileException) {
                return path + " does not exist";
              }
              if (fault.getReason() != null) {
                return String.valueOf(fault.getMessage());
              }
              return path
                  + (Files.isDirectory(path)
                      ? " already exists"
                      : " is a file that already exists");
            });
  }

  /** The permissions that count are those of the last part of the path that can be seen. */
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
    } catch (IOException | UnsupportedOperationException e) {
      return denied + ": " + path;
    }
  }
}
