package io.hotshot4j.examples.evmnode.bridge;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses and prints amounts, which are counted in wei. */
public final class Ether {
  /** One gwei. */
  public static final BigInteger GWEI = BigInteger.TEN.pow(9);

  private static final int DECIMALS = 18;
  private static final Pattern AMOUNT =
      Pattern.compile("([0-9]{1,40}(?:\\.[0-9]{1,40})?) ?(ether|gwei|wei)?");

  private Ether() {}

  /**
   * Parses a positive amount such as {@code 1.5}, which is in ether, or {@code 20gwei}.
   *
   * @throws IllegalArgumentException if it is malformed, zero, or has a fraction of a wei
   */
  public static BigInteger parse(String text) {
    Matcher amount = AMOUNT.matcher(text);
    if (!amount.matches()) {
      // The text is not repeated, because it might be a private key.
      throw new IllegalArgumentException(
          "expected an amount such as 1.5 (in ether), 20gwei or 7wei, or a transaction's hash as 0x"
              + " and 64 hex digits");
    }
    String unit = String.valueOf(amount.group(2));
    BigDecimal wei =
        new BigDecimal(amount.group(1))
            .movePointRight(unit.equals("wei") ? 0 : unit.equals("gwei") ? 9 : DECIMALS);
    if (wei.signum() == 0 || wei.stripTrailingZeros().scale() > 0) {
      throw new IllegalArgumentException(
          "the amount must be a whole number of wei, at least 1, not " + text);
    }
    return wei.toBigIntegerExact();
  }

  /** Returns an exact text such as {@code 1.5 ether}. */
  public static String format(BigInteger wei) {
    return new BigDecimal(wei, DECIMALS).stripTrailingZeros().toPlainString() + " ether";
  }
}
