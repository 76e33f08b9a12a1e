package io.hotshot4j.program.internal.file;

import com.google.common.base.Throwables;
import io.hotshot4j.support.internal.text.FailureText;
import java.nio.file.FileSystemException;

/** Finds the cause of a file error, for which Java often reports only a class name and a path. */
public final class FileFaults {
  private FileFaults() {}

  /** Returns the message of a failure, with the cause of any file error behind it in words. */
  public static String explain(Throwable failure) {
    String message = FailureText.message(failure);
    return Throwables.getCausalChain(failure).stream()
        .filter(FileSystemException.class::isInstance)
        .findFirst()
        .map(FailureText::describe)
        .filter(why -> !isSaid(why, message))
        .map(why -> message + " (" + why + ")")
        .orElse(message);
  }

  private static boolean isSaid(String why, String message) {
    return message.contains(why)
        || why.endsWith(" does not exist") && message.matches(".*not (exist|found).*");
  }
}
