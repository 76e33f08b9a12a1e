package io.hotshot4j.examples.evmnode.cli;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.crypto.KeyFileException;
import io.hotshot4j.crypto.KeyFiles;
import io.hotshot4j.crypto.KeyPair;
import io.hotshot4j.examples.common.ProgramException;
import io.hotshot4j.examples.common.cli.Passwords;
import io.hotshot4j.examples.common.cli.Version;
import io.hotshot4j.examples.sequencer.cli.DerivedProgram;
import io.hotshot4j.support.internal.ethereum.EthereumKey;
import io.hotshot4j.support.internal.file.NewFile;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Exports the Ethereum key of a member, so that a wallet can spend its fees. */
@Command(
    name = "evm-node fee-key",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    versionProvider = Version.class,
    description =
        "Writes the private key of the account that receives a member's fees to FILE, as 64 hex"
            + " digits that a wallet can import, and prints the account's address. The same key"
            + " signs finalized states for contracts, so guard it like the member's key.")
final class FeeKeyProgram implements Callable<Integer> {
  /** Options and their environment variables, which are those of the member's node. */
  static final Map<String, String> VARIABLES =
      Map.of(
          "--key", NodeOptions.variable("--key"),
          "--key-password-file", NodeOptions.variable("--key-password-file"));

  private final Map<String, String> environment;

  @Spec private @Nullable CommandSpec spec;

  @Parameters(paramLabel = "FILE", description = "New file, which only its owner can read.")
  private @Nullable Path file;

  @Option(
      names = "--key",
      required = true,
      paramLabel = "KEY",
      description = "The member's private key file. Required.")
  private @Nullable Path key;

  @Option(
      names = "--key-password-file",
      paramLabel = "FILE",
      description =
          "File with the password, if that key is encrypted. Alternatively, set "
              + DerivedProgram.PASSWORD_VARIABLE
              + ".")
  private @Nullable Path passwordFile;

  FeeKeyProgram(Map<String, String> environment) {
    this.environment = environment;
  }

  @Override
  public Integer call() {
    Bytes secret = Bytes.wrap(member().deriveSecret("ethereum"));
    byte[] line = (secret.toHex() + "\n").getBytes(StandardCharsets.US_ASCII);
    try {
      NewFile.write(Objects.requireNonNull(file), out -> out.write(line));
    } catch (IOException e) {
      throw new ProgramException(String.valueOf(e.getMessage()), e);
    }
    PrintWriter out = Objects.requireNonNull(spec).commandLine().getOut();
    out.println(EthereumKey.of(secret).address());
    out.flush();
    return 0;
  }

  private KeyPair member() {
    Optional<char[]> password =
        Passwords.find(passwordFile, DerivedProgram.PASSWORD_VARIABLE, environment);
    try {
      return KeyFiles.read(Objects.requireNonNull(key), password);
    } catch (KeyFileException e) {
      throw new ProgramException(String.valueOf(e.getMessage()), e);
    } finally {
      password.ifPresent(characters -> Arrays.fill(characters, '\0'));
    }
  }
}
