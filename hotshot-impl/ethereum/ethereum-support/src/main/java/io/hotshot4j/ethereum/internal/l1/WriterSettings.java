package io.hotshot4j.ethereum.internal.l1;

import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import java.time.Duration;
import java.util.Optional;

/**
 * The configuration of a {@link BatchWriter}.
 *
 * @param contract the address of the rollup contract
 * @param interval the delay between checks when there is nothing to write
 * @param feeRaiseDelay how long to wait before raising a transaction's fee
 * @param gasPerDay the maximum gas to spend in 24 hours
 * @param maxGasPrice the maximum gas price, in wei
 * @param maxStateAge the age of the light client contract's newest state at which the writer posts
 *     a new one; zero for never
 * @param inbox the inbox contract to which the writer proves that its messages were delivered
 */
public record WriterSettings(
    EthereumAddress contract,
    Duration interval,
    Duration feeRaiseDelay,
    long gasPerDay,
    long maxGasPrice,
    Duration maxStateAge,
    Optional<EthereumAddress> inbox) {
  /** The default of {@link #feeRaiseDelay}. */
  public static final Duration FEE_RAISE_DELAY = Duration.ofSeconds(30);

  /** The default of {@link #maxGasPrice}: 500 gwei. */
  public static final long MAX_GAS_PRICE = 500_000_000_000L;

  /** The default of {@link #gasPerDay}. */
  public static final long GAS_PER_DAY = 500_000_000;

  /** Returns a {@link BatchWriter} with these settings, not yet started. */
  public BatchWriter writer(L1Client l1, Payer payer, Destination destination) {
    Sender sender = Sender.writer(l1, payer, feeRaiseDelay, maxGasPrice, gasPerDay);
    return new BatchWriter(l1, contract, interval, sender, destination);
  }
}
