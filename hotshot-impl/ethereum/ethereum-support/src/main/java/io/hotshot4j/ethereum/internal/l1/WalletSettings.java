package io.hotshot4j.ethereum.internal.l1;

import io.hotshot4j.ethereum.PaymentOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The journal directory and gas price limit with which a {@link Sender#wallet} pays on L1.
 *
 * @param maxGasPrice in wei
 * @param deferred if present, receives the step that marks a successful payment as complete; until
 *     that runs, the payment can be resumed. A CLI command runs it after printing its result
 * @param finalityTimeout how long a payment waits for L1 to finalize a block
 */
public record WalletSettings(
    Optional<Path> journal,
    long maxGasPrice,
    Optional<Consumer<Completion>> deferred,
    Duration finalityTimeout)
    implements PaymentOptions {
  /** The default wait for finality. Ethereum normally finalizes a block within 19 minutes. */
  public static final Duration FINALITY_TIMEOUT = Duration.ofMinutes(30);

  /** Creates settings with the default wait for finality. */
  public WalletSettings(
      Optional<Path> journal, long maxGasPrice, Optional<Consumer<Completion>> deferred) {
    this(journal, maxGasPrice, deferred, FINALITY_TIMEOUT);
  }

  /**
   * A deferred step that marks successful payments as complete in the {@link PaymentJournal}, once
   * the user has seen their result. An identical call then pays again instead of resuming one.
   */
  @FunctionalInterface
  public interface Completion {
    /** Marks the successful payments as complete in the {@link PaymentJournal}. */
    void run() throws IOException, InterruptedException;
  }

  static WalletSettings of(PaymentOptions options) {
    return options instanceof WalletSettings settings
        ? settings
        : new WalletSettings(options.journal(), options.maxGasPrice(), Optional.empty());
  }
}
