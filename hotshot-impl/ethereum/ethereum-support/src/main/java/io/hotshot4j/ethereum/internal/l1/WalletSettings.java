package io.hotshot4j.ethereum.internal.l1;

import io.hotshot4j.ethereum.PaymentOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The settings of a {@linkplain Sender#wallet wallet}.
 *
 * @param maxGasPrice in wei
 * @param deferred if present, receives the step that marks a successful payment as complete; until
 *     that runs, the payment can be resumed. A command runs it after printing its result
 */
public record WalletSettings(
    Optional<Path> journal, long maxGasPrice, Optional<Consumer<Completion>> deferred)
    implements PaymentOptions {
  /**
   * Records in the journal that the user has seen the result of a wallet's payments, so that an
   * equal call pays again instead of resuming one.
   */
  @FunctionalInterface
  public interface Completion {
    /** Writes the record. */
    void run() throws IOException, InterruptedException;
  }

  static WalletSettings of(PaymentOptions options) {
    return options instanceof WalletSettings settings
        ? settings
        : new WalletSettings(options.journal(), options.maxGasPrice(), Optional.empty());
  }
}
