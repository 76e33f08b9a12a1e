package io.hotshot4j.examples.common.cli;

import picocli.CommandLine.Option;

/** Limits what a writer spends on L1. */
public final class GasArguments {
  private static final long WEI_PER_GWEI = 1_000_000_000;

  @Option(
      names = "--gas-per-day",
      defaultValue = "500000000",
      paramLabel = "GAS",
      converter = Converters.Height.class,
      description = "Maximum L1 gas to spend in 24 hours. [default: 500000000]")
  private long gasPerDay;

  @Option(
      names = "--max-gas-price",
      defaultValue = "500",
      paramLabel = "GWEI",
      converter = Converters.Count.class,
      description = "Maximum L1 gas price. Batches wait while the price is higher. [default: 500]")
  private int maxGasPrice;

  /** Returns the maximum gas to spend in 24 hours. */
  public long gasPerDay() {
    return gasPerDay;
  }

  /** Returns the maximum gas price, in wei. */
  public long maxGasPrice() {
    return maxGasPrice * WEI_PER_GWEI;
  }
}
