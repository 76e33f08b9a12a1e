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
import java.time.Duration;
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
              + " does not pay twice. [default: the variable "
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
    return options(command, WalletSettings.FINALITY_TIMEOUT);
  }

  /** Like {@link #options(Subcommand)}, with another limit on each wait for L1's finality. */
  public PaymentOptions options(Subcommand command, Duration finalityTimeout) {
    Path directory = journal();
    requireWritable(directory);
    return new WalletSettings(
        Optional.of(directory), maxGasPrice, Optional.of(command::afterSuccess), finalityTimeout);
  }

  /**
   * Marks the L1 transaction that another command has sent as complete in the payment journal, once
   * {@code command} succeeds.
   */
  public void adopt(Subcommand command, Hash transaction) {
    Path directory;
    try {
      directory = journal();
    } catch (ProgramException _) {
      return; // The other command cannot have used it either.
    }
    command.afterSuccess(() -> PaymentJournal.complete(directory, transaction, command.time()));
  }

  private Path journal() {
    // Use the process's own environment: the default journal belongs to the user, whichever program
    // runs the command.
    return journal == null ? defaultJournal(System.getenv()) : onDisk(journal);
  }

  static Path defaultJournal(Map<String, String> environment) {
    String given = environment.getOrDefault(VARIABLE, "").strip();
    if (given.isEmpty()) {
      return DefaultDirectories.userState(environment, ".local/state")
          .orElseThrow(
              () -> new ProgramException("the journal of payments: HOME is not set; use --journal"))
          .resolve("hotshot4j/payments");
    }
    try {
      return onDisk(
          new UserPaths(environment, Path.of("")).storage(UserPaths.Written.argument(given)));
    } catch (TypeConversionException e) {
      throw new ProgramException(
          "the journal of payments: %s, in --journal or %s".formatted(e.getMessage(), VARIABLE), e);
    }
  }

  private static Path onDisk(Storage storage) {
    return storage
        .directory()
        .orElseThrow(() ->
            new ProgramException(
                ("the journal of payments cannot be in memory, or a repeated command would pay"
                        + " again; give a directory in --journal or %s")
                    .formatted(VARIABLE)));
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
