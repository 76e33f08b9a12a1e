package io.hotshot4j.examples.l2adaptor.writer;

import io.hotshot4j.support.internal.ethereum.EthereumAddress;
import java.net.URI;
import java.time.Duration;
import java.util.List;

/**
 * The configuration of a {@link BatchWriter}.
 *
 * @param providers JSON-RPC URLs of one or more L1 providers
 * @param rollup the address of the rollup contract, or of a light client that is used without one
 * @param interval the delay between checks when there is nothing to write
 * @param patience the provider timeout, and how long to wait before raising a transaction's fee
 * @param gasPerDay the maximum gas to spend in 24 hours
 * @param maxGasPrice the maximum gas price, in wei
 * @param maxStateAge the age at which the light client gets a new state; zero for never
 */
public record WriterSettings(
    List<URI> providers,
    EthereumAddress rollup,
    Duration interval,
    Duration patience,
    long gasPerDay,
    long maxGasPrice,
    Duration maxStateAge) {
  /** Copies the list. */
  public WriterSettings {
    providers = List.copyOf(providers);
  }

  /** Creates settings with the default maximum age of the light client's state. */
  public WriterSettings(
      List<URI> providers,
      EthereumAddress rollup,
      Duration interval,
      Duration patience,
      long gasPerDay,
      long maxGasPrice) {
    this(
        providers,
        rollup,
        interval,
        patience,
        gasPerDay,
        maxGasPrice,
        defaultMaxStateAge(interval));
  }

  /** Returns the default maximum age of the light client's state for a batch interval. */
  public static Duration defaultMaxStateAge(Duration interval) {
    return interval.multipliedBy(5);
  }

  /** Omits the providers, whose URLs may hold API keys. */
  @Override
  public String toString() {
    return "WriterSettings[rollup=" + rollup + ", " + providers.size() + " providers]";
  }
}
