package io.hotshot4j.program.internal.commands;

import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.crypto.KeyFileException;
import io.hotshot4j.crypto.KeyFiles;
import io.hotshot4j.crypto.KeyPair;
import io.hotshot4j.node.members.ChangeFile;
import io.hotshot4j.node.members.Seat;
import io.hotshot4j.program.internal.ProgramException;
import io.hotshot4j.program.internal.cli.Passwords;
import io.hotshot4j.program.internal.cli.Program;
import io.hotshot4j.program.internal.cli.ProgramNames;
import io.hotshot4j.program.internal.cli.Programs;
import io.hotshot4j.support.internal.text.FailureText;
import java.io.Console;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Generates a key pair, writes the private key to a file and prints the public key. */
@Command(
    name = "${bundle:keys}",
    description =
        "Generates an Ed25519 key, writes it to FILE (PKCS#8 in PEM, readable only by its owner)"
            + " and prints the public key. Never overwrites an existing file.")
public final class KeyProgram extends Program {
  @Parameters(paramLabel = "FILE", description = "File to write.")
  private @Nullable Path file;

  @Option(
      names = "--password-file",
      paramLabel = "FILE",
      description =
          "Encrypt the key with the password in this file. Alternatively, set"
              + " ${bundle:keysPrefix}PASSWORD to the password.")
  private @Nullable Path passwordFile;

  @Option(names = "--password", description = "Prompt for a password to encrypt the key with.")
  private boolean ask;

  @Option(
      names = "--member",
      description =
          "Print the key's entry for the members list of a genesis file, including any Ethereum"
              + " address, instead of the public key. If FILE exists, it is read and left"
              + " unchanged.")
  private boolean asMember;

  private final Function<KeyPair, Seat> entries;

  private KeyProgram(Function<KeyPair, Seat> entries) {
    this.entries = entries;
  }

  /** Returns the command of a program whose members have Ethereum addresses. */
  public static CommandLine commandLine(ProgramNames names, Map<String, String> environment) {
    return commandLine(names, environment, Seat::of);
  }

  /** Returns the command of a program that makes its members' entries with this function. */
  public static CommandLine commandLine(
      ProgramNames names, Map<String, String> environment, Function<KeyPair, Seat> entries) {
    Map<String, String> variables = Map.of("--password-file", names.keysPrefix() + "PASSWORD_FILE");
    return Programs.commandLine(new KeyProgram(entries), names, variables, environment);
  }

  @Override
  public Integer call() {
    Path target = java.util.Objects.requireNonNull(file);
    Optional<char[]> password = password();
    try {
      KeyPair pair =
          asMember && Files.exists(target)
              ? KeyFiles.read(target, password)
              : make(target, password);
      say(asMember ? ChangeFile.format(entries.apply(pair)) : pair.publicKey().toString());
      return 0;
    } catch (KeyFileException e) {
      throw new ProgramException(String.valueOf(e.getMessage()), e);
    } finally {
      password.ifPresent(characters -> Arrays.fill(characters, '\0'));
    }
  }

  private KeyPair make(Path target, Optional<char[]> password) throws KeyFileException {
    if (Files.isDirectory(target)) {
      throw new ProgramException(
          target + " is a directory: name a file, such as " + target.resolve("key.pem"));
    }
    KeyPair pair = Ed25519.generate();
    password.filter(KeyProgram::hasSpaceAround).ifPresent(_ -> warn());
    try {
      Path parent = target.toAbsolutePath().getParent();
      if (parent != null) {
        Files.createDirectories(parent);
      }
    } catch (IOException e) {
      throw new ProgramException(
          "cannot create the directory of " + target + ": " + FailureText.describe(e), e);
    }
    KeyFiles.write(target, pair, password);
    return pair;
  }

  private static boolean hasSpaceAround(char[] password) {
    return Character.isWhitespace(password[0])
        || Character.isWhitespace(password[password.length - 1]);
  }

  private void warn() {
    tell(
        program().getCommandName()
            + ": the password begins or ends with white space, which is part of the password:"
            + " remove it, or give the node exactly the same password");
  }

  private Optional<char[]> password() {
    return ask
        ? Optional.of(prompt())
        : Passwords.find(passwordFile, names().keysPrefix() + "PASSWORD", environment());
  }

  private static char[] prompt() {
    @Nullable Console console = System.console();
    if (console == null) {
      throw new ProgramException(
          "cannot prompt for a password: there is no terminal; use --password-file");
    }
    return confirm(console.readPassword("Password: "), console.readPassword("Repeat password: "));
  }

  /** Returns a password that was typed twice. An entry is null at the end of the input. */
  static char[] confirm(char @Nullable [] first, char @Nullable [] second) {
    if (first == null || second == null || !Arrays.equals(first, second)) {
      throw new ProgramException("the passwords do not match");
    }
    if (first.length == 0) {
      throw new ProgramException(
          "the password is empty; type one, or omit --password for an unencrypted key");
    }
    Arrays.fill(second, '\0');
    return first;
  }
}
