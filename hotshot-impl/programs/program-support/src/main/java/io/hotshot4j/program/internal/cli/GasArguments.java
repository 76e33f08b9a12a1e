package io.hotshot4j.program.internal.cli;

import java.math.BigDecimal;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** The options that limit the gas and the gas price of a program that posts to L1. */
public final class GasArguments {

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
      converter = Gwei.class,
      description =
          "Maximum L1 gas price, such as 20 or 0.5. Batches wait while the price is higher."
              + " [default: 500]")
  private long maxGasPrice;

  /** Converts gwei to wei. */
  static final class Gwei implements ITypeConverter<Long> {
    @Override
    public Long convert(String value) {
      if (value.strip().matches("\\+?(\\d+|\\d*\\.\\d{1,9})")) {
        BigDecimal gwei = new BigDecimal(value.strip());
        if (gwei.signum() > 0 && gwei.compareTo(BigDecimal.TEN.pow(9)) <= 0) {
          return gwei.movePointRight(9).longValueExact();
        }
      }
      throw new TypeConversionException(
          "'" + value + "' is not a number of gwei from 0.000000001 to 1000000000, such as 0.5");
    }
  }

  /** Returns the maximum gas to spend in 24 hours. */
  public long gasPerDay() {
    return gasPerDay;
  }

  /** Returns the maximum gas price, in wei. */
  public long maxGasPrice() {
    return maxGasPrice;
  }
}
