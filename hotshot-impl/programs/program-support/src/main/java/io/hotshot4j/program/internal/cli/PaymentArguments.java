package io.hotshot4j.program.internal.cli;

import io.hotshot4j.api.types.Hash;
import io.hotshot4j.ethereum.PaymentOptions;
import io.hotshot4j.ethereum.internal.l1.PaymentJournal;
import io.hotshot4j.ethereum.internal.l1.WalletSettings;
import io.hotshot4j.program.internal.ProgramException;
import io.hotshot4j.support.internal.file.DurableFiles;
import io.hotshot4j.support.internal.text.FailureText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/**
 * The options of every command that pays for an L1 transaction: the maximum gas price, and the
 * journal directory that records each transaction before it is sent.
 */
public final class PaymentArguments {
  private static final String VARIABLE = "HOTSHOT4J_JOURNAL";

  @Option(
      names = "--journal",
      paramLabel = "DIR",
      description =
          "Directory that records each transaction before it is sent, so that a repeated command"
              + " does not pay twice; 'memory' for none. [default: the variable "
              + VARIABLE
              + ", or ~/.local/state/hotshot4j/payments]")
  private @Nullable Storage journal;

  @Option(
      names = "--max-gas-price",
      defaultValue = "500",
      paramLabel = "GWEI",
      converter = GasArguments.Gwei.class,
      description = "Maximum gas price. The tip may reach a tenth of it. [default: 500]")
  private long maxGasPrice;

  /**
   * Returns the settings for a command's L1 transactions. They record each payment in a journal on
   * disk, so that repeating a command that has not succeeded resumes the payment instead of paying
   * twice.
   */
  public PaymentOptions options(Subcommand command) {
    Optional<Path> directory;
    try {
      directory = journal();
      directory.ifPresent(PaymentArguments::requireWritable);
    } catch (ProgramException e) {
      if (isNamed()) {
        throw e;
      }
      // Only warn, because commands must work without a writable home, as in a container.
      command.tell("warning: " + e.getMessage() + ". Without it, a repeated command pays again");
      directory = Optional.empty();
    }
    return new WalletSettings(directory, maxGasPrice, Optional.of(command::afterSuccess));
  }

  /**
   * Marks the L1 transaction that another command has sent as complete in the payment journal, once
   * {@code command} succeeds.
   */
  public void adopt(Subcommand command, Hash transaction) {
    Optional<Path> directory;
    try {
      directory = journal();
    } catch (ProgramException _) {
      return; // The other command cannot have used it either.
    }
    directory.ifPresent(root ->
        command.afterSuccess(() -> PaymentJournal.complete(root, transaction, command.time())));
  }

  private boolean isNamed() {
    return journal != null || !System.getenv().getOrDefault(VARIABLE, "").isBlank();
  }

  private Optional<Path> journal() {
    // Use the process's own environment: the default journal belongs to the user, whichever program
    // runs the command.
    return journal == null ? defaultJournal(System.getenv()) : journal.directory();
  }

  static Optional<Path> defaultJournal(Map<String, String> environment) {
    String given = environment.getOrDefault(VARIABLE, "").strip();
    if (given.isEmpty()) {
      return Optional.of(
          DefaultDirectories.userState(environment, ".local/state")
              .orElseThrow(() ->
                  new ProgramException("the journal of payments: HOME is not set; use --journal"))
              .resolve("hotshot4j/payments"));
    }
    try {
      return new UserPaths(environment, Path.of(""))
          .storage(UserPaths.Written.argument(given))
          .directory();
    } catch (TypeConversionException e) {
      throw new ProgramException(
          "the journal of payments: %s, in --journal or %s".formatted(e.getMessage(), VARIABLE), e);
    }
  }

  private static void requireWritable(Path directory) {
    String problem = "no permission";
    try {
      DurableFiles.createDirectories(directory);
      if (Files.isWritable(directory)) {
        return;
      }
    } catch (IOException e) {
      problem = FailureText.describe(e);
    }
    throw new ProgramException(
        "cannot write the journal of payments in %s (%s); give --journal another directory"
            .formatted(directory, problem));
  }
}
