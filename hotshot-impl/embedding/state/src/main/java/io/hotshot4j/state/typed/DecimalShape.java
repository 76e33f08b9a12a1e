package io.hotshot4j.state.typed;

import java.math.BigDecimal;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The JSON form of a {@code BigDecimal}. It drops the scale, so that equal amounts have the same
 * encoding, and has no exponent, so that a short input cannot stand for a huge number.
 */
record DecimalShape(boolean isPositive) implements Shape {
  private static final int DIGITS = 78;
  private static final Pattern FORM =
      Pattern.compile("(?!-0$)-?(0|[1-9]\\d{0,77})(\\.\\d{0,77}[1-9])?");

  @Override
  public Object read(Cursor in) {
    return in.quoted(this::parse, this::allowed);
  }

  @Override
  public void write(Object value, StringBuilder out) {
    BigDecimal number = (BigDecimal) value;
    // Check the magnitude first, because the plain form of 1e1000000000 takes a gigabyte.
    boolean fits =
        number.signum() == 0 || Math.abs((long) number.precision() - number.scale()) <= DIGITS;
    String text = fits ? number.stripTrailingZeros().toPlainString() : "";
    if (parse(text).isEmpty()) {
      throw new IllegalArgumentException("expected " + allowed());
    }
    out.append('"').append(text).append('"');
  }

  @Override
  public String schema() {
    return "{\"type\":\"decimal\",\"positive\":" + isPositive + "}";
  }

  @Override
  public boolean needsFourthRules() {
    return true;
  }

  private Optional<BigDecimal> parse(String text) {
    return Optional.of(text)
        .filter(FORM.asMatchPredicate())
        .map(BigDecimal::new)
        .filter(it -> !isPositive || it.signum() > 0);
  }

  private String allowed() {
    return "a plain decimal number%s with at most %s digits on each side of the point, and no needless zeros"
        .formatted(isPositive ? " above 0" : "", DIGITS);
  }
}
