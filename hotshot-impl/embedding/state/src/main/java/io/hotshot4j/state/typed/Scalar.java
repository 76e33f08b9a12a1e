package io.hotshot4j.state.typed;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.state.internal.typed.EarlierRules;
import io.hotshot4j.state.typed.Shape.Cases;
import java.math.BigInteger;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.temporal.ChronoUnit;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;

/** A type without parts, which can also be in a table's key. */
interface Scalar extends Shape {
  /** Names the scalar types, for errors. */
  String TYPES = "an integer, boolean, String, Instant, LocalDate, UUID, Bytes, Account or enum";

  /** Returns the form that a value has in a key. */
  String toKey(Object value);

  /** Reverses {@link #toKey}. It may accept other spellings. */
  Object fromKey(String part);

  /** Returns the parsed value if it prints as the same text. */
  private static <T> Optional<T> exactly(
      String text, Function<String, T> parser, Function<T, String> printer) {
    try {
      return Optional.of(parser.apply(text)).filter(it -> printer.apply(it).equals(text));
    } catch (IllegalArgumentException _) {
      return Optional.empty();
    }
  }

  /** An int or a long. It is quoted, because JavaScript rounds numbers above 2^53. */
  record Whole(long min, long max) implements Scalar {
    private static final int KEY_DIGITS = 19;

    @Override
    public Object read(Cursor in) {
      return boxed(
          in.quoted(
              text -> exactly(text, Long::valueOf, it -> Long.toString(checked(it))),
              this::allowed));
    }

    @Override
    public void write(Object value, StringBuilder out) {
      out.append('"').append(checked(value)).append('"');
    }

    @Override
    public String toKey(Object value) {
      long number = checked(value);
      String digits = Long.toString(number & Long.MAX_VALUE);
      return (number < 0 ? "-" : "") + "0".repeat(KEY_DIGITS - digits.length()) + digits;
    }

    @Override
    public Object fromKey(String part) {
      long digits = Long.parseLong(part);
      return boxed(part.startsWith("-") ? Long.MIN_VALUE - digits : digits);
    }

    @Override
    public String schema() {
      return "{\"type\":\"integer\",\"min\":\"" + min + "\",\"max\":\"" + max + "\"}";
    }

    private long checked(Object value) {
      long number = value instanceof Integer small ? small.longValue() : (Long) value;
      if (number < min || number > max) {
        throw new IllegalArgumentException("expected " + allowed() + ", not " + number);
      }
      return number;
    }

    private Object boxed(long number) {
      return max == Integer.MAX_VALUE ? (Object) (int) number : (Object) number;
    }

    private String allowed() {
      return "a plain decimal number from " + min + " to " + max;
    }
  }

  /** An unsigned integer of 256 bits. */
  record Unsigned(int min) implements Scalar {
    private static final int DIGITS = 78;

    @Override
    public Object read(Cursor in) {
      return in.quoted(
          text -> exactly(text, Unsigned::parse, it -> checked(it).toString()), this::allowed);
    }

    @Override
    public void write(Object value, StringBuilder out) {
      out.append('"').append(checked(value)).append('"');
    }

    /**
     * Returns the key form of a number. A number that fits in a long has the same key as that long,
     * so that a client needs no schema to build it.
     */
    @Override
    public String toKey(Object value) {
      BigInteger number = checked(value);
      String digits = number.toString();
      return number.bitLength() < Long.SIZE
          ? new Whole(0, Long.MAX_VALUE).toKey(number.longValue())
          : "~" + "0".repeat(DIGITS - digits.length()) + digits;
    }

    @Override
    public Object fromKey(String part) {
      return parse(part.startsWith("~") ? part.substring(1) : part);
    }

    @Override
    public String schema() {
      return "{\"type\":\"uint256\",\"min\":\"" + min + "\"}";
    }

    /** Parses a decimal number. Checks the length first, because parsing takes quadratic time. */
    private static BigInteger parse(String digits) {
      if (digits.length() > DIGITS) {
        throw new IllegalArgumentException("expected at most " + DIGITS + " digits");
      }
      return new BigInteger(digits);
    }

    private BigInteger checked(Object value) {
      BigInteger number = (BigInteger) value;
      if (number.signum() < min || number.bitLength() > 256) {
        throw new IllegalArgumentException("expected " + allowed());
      }
      return number;
    }

    private String allowed() {
      return "a plain decimal number from " + min + " to 2^256 - 1";
    }
  }

  /**
   * An instant, as JavaScript's Date prints it. It is rounded down to milliseconds, and its fixed
   * length makes it sort by time.
   */
  record Time() implements Scalar {
    private static final int LENGTH = 24;
    private static final String ALLOWED =
        "a time in whole milliseconds from the year 0 to 9999, such as 2030-01-31T12:00:00.000Z";
    private static final DateTimeFormatter FORM =
        new DateTimeFormatterBuilder().appendInstant(3).toFormatter(Locale.ROOT);

    @Override
    public Object read(Cursor in) {
      return in.quoted(text -> exactly(text, this::fromKey, this::toKey), () -> ALLOWED);
    }

    @Override
    public void write(Object value, StringBuilder out) {
      out.append('"').append(toKey(value)).append('"');
    }

    @Override
    public String toKey(Object value) {
      Instant time = (Instant) value;
      String text = FORM.format(time);
      boolean isRounded = !time.truncatedTo(ChronoUnit.MILLIS).equals(time);
      if (text.length() != LENGTH || (isRounded && EarlierRules.apply())) {
        throw new IllegalArgumentException("expected " + ALLOWED + ", not " + time);
      }
      return text;
    }

    @Override
    public Object fromKey(String part) {
      try {
        return Instant.parse(part);
      } catch (DateTimeException e) {
        throw new IllegalArgumentException("expected " + ALLOWED, e);
      }
    }

    @Override
    public String schema() {
      return "{\"type\":\"instant\"}";
    }
  }

  /** A date. Its fixed length makes it sort by time. */
  record Day() implements Scalar {
    private static final int LENGTH = 10;
    private static final String ALLOWED = "a date from the year 0 to 9999, such as 2030-01-31";

    @Override
    public Object read(Cursor in) {
      return in.quoted(text -> exactly(text, this::fromKey, this::toKey), () -> ALLOWED);
    }

    @Override
    public void write(Object value, StringBuilder out) {
      out.append('"').append(toKey(value)).append('"');
    }

    @Override
    public String toKey(Object value) {
      String text = ((LocalDate) value).format(DateTimeFormatter.ISO_LOCAL_DATE);
      if (text.length() != LENGTH) {
        throw new IllegalArgumentException("expected " + ALLOWED + ", not " + text);
      }
      return text;
    }

    @Override
    public Object fromKey(String part) {
      try {
        return LocalDate.parse(part);
      } catch (DateTimeException e) {
        throw new IllegalArgumentException("expected " + ALLOWED, e);
      }
    }

    @Override
    public String schema() {
      return "{\"type\":\"date\"}";
    }

    @Override
    public boolean needsFourthRules() {
      return true;
    }
  }

  /** A UUID of any version. */
  record Uuid() implements Scalar {
    @Override
    public Object read(Cursor in) {
      return in.quoted(
          text -> exactly(text, this::fromKey, this::toKey),
          () -> "a UUID of 8-4-4-4-12 lower-case hex digits");
    }

    @Override
    public void write(Object value, StringBuilder out) {
      out.append('"').append(toKey(value)).append('"');
    }

    @Override
    public String toKey(Object value) {
      return UUID.class.cast(value).toString();
    }

    @Override
    public Object fromKey(String part) {
      return UUID.fromString(part);
    }

    @Override
    public String schema() {
      return "{\"type\":\"uuid\"}";
    }

    @Override
    public boolean needsFourthRules() {
      return true;
    }
  }

  /** A boolean. */
  record Flag() implements Scalar {
    @Override
    public Object read(Cursor in) {
      boolean isTrue = in.take("true");
      if (!isTrue && !in.take("false")) {
        throw in.expected("true or false");
      }
      return isTrue;
    }

    @Override
    public void write(Object value, StringBuilder out) {
      out.append(value);
    }

    @Override
    public String toKey(Object value) {
      return Boolean.toString((Boolean) value);
    }

    @Override
    public Object fromKey(String part) {
      return Boolean.valueOf(part);
    }

    @Override
    public String schema() {
      return "{\"type\":\"boolean\"}";
    }
  }

  /** Bytes or an account. */
  record Hex(boolean isAccount) implements Scalar {
    @Override
    public Object read(Cursor in) {
      return in.quoted(
          text -> exactly(text, this::fromKey, this::toKey),
          () -> "0x and " + (isAccount ? "40 or 64" : "pairs of") + " lower-case hex digits");
    }

    @Override
    public void write(Object value, StringBuilder out) {
      out.append('"').append(toKey(value)).append('"');
    }

    @Override
    public void addAccounts(Object value, Set<Account> accounts) {
      if (isAccount) {
        accounts.add((Account) value);
      }
    }

    @Override
    public String toKey(Object value) {
      return "0x" + (isAccount ? ((Account) value).bytes() : (Bytes) value).toHex();
    }

    @Override
    public Object fromKey(String part) {
      return isAccount ? Account.parse(part) : Bytes.ofHex(part);
    }

    @Override
    public String schema() {
      return isAccount ? "{\"type\":\"account\"}" : "{\"type\":\"bytes\"}";
    }
  }

  /**
   * The JSON form of a string. All non-ASCII characters are escaped, so that the encoding does not
   * depend on Unicode tables, which differ between JDKs.
   */
  record Text() implements Scalar {
    private static final int ESCAPE_LENGTH = 6;

    @Override
    public Object read(Cursor in) {
      return in.quoted(
          text -> exactly(text, Text::unescape, Text::escape),
          () ->
              "printable ASCII, with \\u and 4 lower-case hex digits for \", \\ and other characters");
    }

    @Override
    public void write(Object value, StringBuilder out) {
      out.append('"').append(escape((String) value)).append('"');
    }

    @Override
    public String toKey(Object value) {
      return wellFormed((String) value).replace("%", "%25").replace("/", "%2f");
    }

    @Override
    public Object fromKey(String part) {
      return part.replace("%2f", "/").replace("%25", "%");
    }

    @Override
    public String schema() {
      return "{\"type\":\"string\"}";
    }

    private static String escape(String text) {
      if (isPlain(text)) {
        return text;
      }
      StringBuilder out = new StringBuilder(wellFormed(text).length());
      for (int i = 0; i < text.length(); i++) {
        char c = text.charAt(i);
        if (needsEscape(c)) {
          out.append("\\u").append(HexFormat.of().toHexDigits(c));
        } else {
          out.append(c);
        }
      }
      return out.toString();
    }

    private static String unescape(String text) {
      if (isPlain(text)) {
        return text;
      }
      StringBuilder out = new StringBuilder();
      for (int i = 0; i < text.length(); ) {
        if (!needsEscape(text.charAt(i))) {
          out.append(text.charAt(i++));
        } else if (text.startsWith("\\u", i) && i + ESCAPE_LENGTH <= text.length()) {
          out.append((char) HexFormat.fromHexDigits(text, i + 2, i + ESCAPE_LENGTH));
          i += ESCAPE_LENGTH;
        } else {
          throw new IllegalArgumentException("a character is not escaped");
        }
      }
      return out.toString();
    }

    /** Returns whether a string is its own encoding, as most are, and so needs no copy. */
    private static boolean isPlain(String text) {
      for (int i = 0; i < text.length(); i++) {
        if (needsEscape(text.charAt(i))) {
          return false;
        }
      }
      return true;
    }

    private static boolean needsEscape(char c) {
      return c < ' ' || c > '~' || c == '"' || c == '\\';
    }

    private static String wellFormed(String text) {
      if (!Bytes.ofUtf8(text).utf8().equals(text)) {
        throw new IllegalArgumentException("a string must not contain an unpaired surrogate");
      }
      return text;
    }
  }

  /** An enum. */
  record Constant(Class<?> type, Cases<Object> cases) implements Scalar {
    @Override
    public Object read(Cursor in) {
      return cases.read(in);
    }

    @Override
    public void write(Object value, StringBuilder out) {
      out.append('"').append(toKey(value)).append('"');
    }

    @Override
    public String toKey(Object value) {
      return ((Enum<?>) type.cast(value)).name();
    }

    @Override
    public Object fromKey(String part) {
      return cases
          .find(part, Integer.MAX_VALUE)
          .orElseThrow(
              () -> new IllegalArgumentException("expected one of " + cases.all().keySet()));
    }

    @Override
    public String schema() {
      return cases.schema("enum", _ -> "}");
    }
  }
}
