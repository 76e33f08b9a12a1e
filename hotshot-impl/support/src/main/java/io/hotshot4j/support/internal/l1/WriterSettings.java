package io.hotshot4j.support.internal.l1;

import io.hotshot4j.support.internal.ethereum.EthereumAddress;
import io.hotshot4j.support.internal.ethereum.EthereumKey;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The configuration of a {@link BatchWriter}.
 *
 * @param providers JSON-RPC URLs of one or more L1 providers
 * @param contract the address of the rollup contract, or of a light client that is used without one
 * @param interval the delay between checks when there is nothing to write
 * @param patience the provider timeout, and how long to wait before raising a transaction's fee
 * @param gasPerDay the maximum gas to spend in 24 hours
 * @param maxGasPrice the maximum gas price, in wei
 * @param maxStateAge the age at which the light client gets a new state; zero for never
 * @param inbox the inbox whose deliveries the writer confirms
 */
public record WriterSettings(
    List<URI> providers,
    EthereumAddress contract,
    Duration interval,
    Duration patience,
    long gasPerDay,
    long maxGasPrice,
    Duration maxStateAge,
    Optional<EthereumAddress> inbox) {
  /** The default of {@link #patience}. */
  public static final Duration PATIENCE = Duration.ofSeconds(30);

  /** The default of {@link #maxGasPrice}: 500 gwei. */
  public static final long MAX_GAS_PRICE = 500_000_000_000L;

  /** The default of {@link #gasPerDay}. */
  public static final long GAS_PER_DAY = 500_000_000;

  /** Copies the list. */
  public WriterSettings {
    providers = List.copyOf(providers);
  }

  /** Creates settings without an inbox, and with the default maximum age of the state. */
  public WriterSettings(
      List<URI> providers,
      EthereumAddress contract,
      Duration interval,
      Duration patience,
      long gasPerDay,
      long maxGasPrice) {
    this(
        providers,
        contract,
        interval,
        patience,
        gasPerDay,
        maxGasPrice,
        defaultMaxStateAge(interval),
        Optional.empty());
  }

  /** Returns the default maximum age of the light client's state for a batch interval. */
  public static Duration defaultMaxStateAge(Duration interval) {
    return interval.multipliedBy(5);
  }

  /** Returns a writer with these settings, on a client of the providers. */
  public BatchWriter writer(L1Client l1, Payer payer, Destination destination) {
    Sender sender = Sender.writer(l1, payer, patience, maxGasPrice, gasPerDay);
    return new BatchWriter(l1, contract, interval, sender, destination);
  }

  /** Returns the payer with a key. */
  public Payer account(EthereumKey key) {
    return Payer.of(key);
  }

  /** Omits the providers, whose URLs may hold API keys. */
  @Override
  public String toString() {
    return "WriterSettings[contract=" + contract + ", " + providers.size() + " providers]";
  }
}
