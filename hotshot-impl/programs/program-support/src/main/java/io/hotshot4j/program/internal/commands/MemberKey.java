package io.hotshot4j.program.internal.commands;

import io.hotshot4j.crypto.KeyFileException;
import io.hotshot4j.crypto.KeyFiles;
import io.hotshot4j.crypto.KeyPair;
import io.hotshot4j.program.internal.ProgramException;
import io.hotshot4j.program.internal.cli.Passwords;
import io.hotshot4j.program.internal.cli.Program;
import io.hotshot4j.program.internal.cli.ProgramNames;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of a command that needs a member's private key. */
public final class MemberKey {
  public static final String PASSWORD_HELP =
      "File with the password of an encrypted key. Alternatively, set"
          + " ${bundle:prefix}KEY_PASSWORD to the password.";

  @Option(
      names = "--key",
      required = true,
      paramLabel = "KEY",
      description = "Private key file of the member. Required.")
  private @Nullable Path key;

  @Option(names = "--key-password-file", paramLabel = "FILE", description = PASSWORD_HELP)
  private @Nullable Path passwordFile;

  /**
   * Returns the environment variables for {@code --key} and {@code --key-password-file}, by option
   * name. They are the same variables that the member's node reads.
   */
  public static Map<String, String> variables(ProgramNames names) {
    String key = names.prefix() + "KEY";
    return Map.of("--key", key, "--key-password-file", key + "_PASSWORD_FILE");
  }

  /** Reads the key pair from the {@code --key} file, or throws a {@link ProgramException}. */
  public KeyPair read(Program command) {
    return read(Objects.requireNonNull(key), passwordFile, command);
  }

  public static KeyPair read(Path key, @Nullable Path passwordFile, Program command) {
    Optional<char[]> password =
        Passwords.find(
            passwordFile, command.names().prefix() + "KEY_PASSWORD", command.environment());
    try {
      return KeyFiles.read(key, password);
    } catch (KeyFileException e) {
      throw new ProgramException(String.valueOf(e.getMessage()), e);
    } finally {
      password.ifPresent(characters -> Arrays.fill(characters, '\0'));
    }
  }
}
