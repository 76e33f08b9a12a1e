package io.hotshot4j.ethereum;

import java.nio.file.Path;
import java.util.Optional;

/** The implementation behind {@link PaymentOptions#defaults} and the {@code with} methods. */
record ChosenOptions(Optional<Path> journal, long maxGasPrice) implements PaymentOptions {
  static final ChosenOptions DEFAULTS = new ChosenOptions(Optional.empty(), 500_000_000_000L);

  ChosenOptions {
    if (maxGasPrice < 1) {
      throw new IllegalArgumentException(
          "the maximum gas price must be at least 1 wei, not " + maxGasPrice);
    }
  }
}
