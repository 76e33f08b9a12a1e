package io.hotshot4j.examples.common.cli;

import io.hotshot4j.examples.common.ProgramException;
import io.hotshot4j.support.internal.text.UserText;
import java.io.IOException;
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

  /** Returns the password, if one was given. */
  public static Optional<char[]> find(
      @Nullable Path file, String variable, Map<String, String> environment) {
    return find("password", file, variable, environment);
  }

  /**
   * Returns the secret, if one was given.
   *
   * @param what the kind of secret, for error messages
   * @throws ProgramException if the file cannot be used
   */
  public static Optional<char[]> find(
      String what, @Nullable Path file, String variable, Map<String, String> environment) {
    if (file != null) {
      return Optional.of(read("the " + what + " file " + file, file));
    }
    String value = environment.get(variable);
    return value == null || value.isEmpty() ? Optional.empty() : Optional.of(value.toCharArray());
  }

  /** The first line of a file. */
  private static char[] read(String name, Path file) {
    try {
      String line = UserText.read(file, MAX_BYTES).lines().findFirst().orElse("");
      if (line.isEmpty()) {
        throw new ProgramException(name + " has an empty first line");
      }
      return line.toCharArray();
    } catch (IOException e) {
      throw new ProgramException("cannot read " + name + ": " + e, e);
    }
  }
}
