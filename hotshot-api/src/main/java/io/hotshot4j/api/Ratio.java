package io.hotshot4j.api;

/**
 * A factor of at least 1, expressed as a fraction.
 *
 * @param numerator at least the denominator and at most 1,000,000
 * @param denominator at least 1
 */
public record Ratio(int numerator, int denominator) {
  /** Throws an {@link IllegalArgumentException} if a value is out of range. */
  public Ratio {
    if (denominator < 1 || numerator < denominator || numerator > 1_000_000) {
      throw new IllegalArgumentException(
          "ratio " + numerator + ":" + denominator + " is not between 1:1 and 1000000:1");
    }
  }

  /** {@code numerator:denominator}. */
  @Override
  public String toString() {
    return numerator + ":" + denominator;
  }

  /**
   * Parses a ratio of the form {@code numerator:denominator}.
   *
   * @throws IllegalArgumentException if the text has another form or the ratio is out of range
   */
  public static Ratio parse(String text) {
    String[] parts = text.split(":", -1);
    try {
      if (parts.length == 2) {
        return new Ratio(Integer.parseInt(parts[0].trim()), Integer.parseInt(parts[1].trim()));
      }
    } catch (NumberFormatException _) {
      // Falls through to the exception below, which names the expected format.
    }
    throw new IllegalArgumentException(
        "'" + text + "' is not a ratio such as 11:10 (numerator:denominator)");
  }
}
