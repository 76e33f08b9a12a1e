package io.hotshot4j.program.internal.cli;

import io.hotshot4j.program.internal.ProgramException;
import io.hotshot4j.support.internal.file.SecretFiles;
import io.hotshot4j.support.internal.text.FailureText;
import io.hotshot4j.support.internal.text.TextFileDecoder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Reads a password or token from the first line of a file, or else from an environment variable.
 */
public final class Passwords {
  private static final int MAX_BYTES = 4096;

  private Passwords() {}

  /**
   * Returns the first line of {@code file}, or if that is null the value of the environment
   * variable. Returns empty if neither gives a password.
   */
  public static Optional<char[]> find(
      @Nullable Path file, String variable, Map<String, String> environment) {
    return find("password", file, variable, environment);
  }

  /**
   * Returns a secret: the first line of {@code file}, or if that is null the value of the
   * environment variable. Returns empty if neither is given.
   *
   * @param what the kind of secret, for error messages
   * @throws ProgramException if the file cannot be used
   */
  public static Optional<char[]> find(
      String what, @Nullable Path file, String variable, Map<String, String> environment) {
    if (file != null) {
      return Optional.of(firstLine(what, file));
    }
    String value = environment.get(variable);
    return value == null || value.isEmpty() ? Optional.empty() : Optional.of(value.toCharArray());
  }

  private static char[] firstLine(String what, Path file) {
    String line = text(what, file).lines().findFirst().orElse("");
    if (line.isEmpty()) {
      throw new ProgramException("the %s file %s has an empty first line".formatted(what, file));
    }
    return line.toCharArray();
  }

  /** Returns the whole text of a file that holds a secret. */
  public static String text(String what, Path file) {
    try {
      String text = TextFileDecoder.read(existing(what, file), MAX_BYTES);
      if (text.strip().lines().count() == 1) {
        SecretFiles.requirePrivate(file);
      } else {
        SecretFiles.requireAlreadyPrivate(file); // A wrong path may name a file that others need.
      }
      return text;
    } catch (IOException e) {
      throw new ProgramException(
          "cannot read the %s file %s: %s".formatted(what, file, FailureText.text(e)), e);
    }
  }

  /**
   * Returns the path of a secret's file, or throws if the file does not exist. The error omits the
   * path, because the user may have given the secret itself in its place.
   */
  private static Path existing(String what, Path file) {
    if (!Files.exists(file)) {
      throw new ProgramException(
          ("cannot read the %s file: it does not exist, or its directory is not accessible. Give"
                  + " the file's path, not the secret itself")
              .formatted(what));
    }
    return file;
  }
}
