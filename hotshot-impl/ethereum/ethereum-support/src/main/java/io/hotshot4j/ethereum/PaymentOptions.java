package io.hotshot4j.ethereum;

import java.nio.file.Path;
import java.util.Optional;

/**
 * Options for sending an account's transactions to Ethereum (L1): a gas price limit, and a journal
 * for resuming failed payments. Immutable. Applications must not implement it.
 */
public interface PaymentOptions {
  /** Returns options that write no file, and pay at most 500 gwei for gas. */
  static PaymentOptions defaults() {
    return ChosenOptions.DEFAULTS;
  }

  /** Returns the directory in which transactions are recorded before they are sent, if any. */
  Optional<Path> journal();

  /** Returns the limit on the gas price, in wei. */
  long maxGasPrice();

  /**
   * Returns a copy that records each transaction in a directory, durably and before it is sent. A
   * payment that has failed or crashed is then resumed by any object or process with that
   * directory. A payment with an id requires one. The directory is created at the first payment,
   * holds no secret, and may serve several accounts and chains.
   */
  default PaymentOptions withJournal(Path directory) {
    return new ChosenOptions(Optional.of(directory), maxGasPrice());
  }

  /**
   * Returns a copy with this limit on the gas price, in wei. The priority fee may reach a tenth of
   * the limit.
   *
   * @throws IllegalArgumentException if it is not positive
   */
  default PaymentOptions withMaxGasPrice(long wei) {
    return new ChosenOptions(journal(), wei);
  }
}
