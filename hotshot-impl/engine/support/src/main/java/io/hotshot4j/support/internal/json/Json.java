package io.hotshot4j.support.internal.json;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.TokenStreamLocation;
import tools.jackson.core.exc.JacksonIOException;
import tools.jackson.core.exc.StreamConstraintsException;
import tools.jackson.core.exc.StreamReadException;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.json.JsonWriteFeature;
import tools.jackson.core.util.JsonRecyclerPools;

/**
 * A parsed JSON value, read with Ethereum's conventions for numbers and bytes. An accessor for the
 * wrong type throws an exception that names the field.
 */
public final class Json {
  private static final Pattern CONTROLS = Pattern.compile("[\\p{Cc}\\p{Cf}\\p{Zl}\\p{Zp}]+");
  private static final int MAX_EXCERPT = 400;
  private static final Pattern QUANTITY = Pattern.compile("0x[0-9a-fA-F]{1,64}");
  private static final int MAX_VALUES = 1_000_000;
  private static final JsonFactory FACTORY =
      JsonFactory.builder()
          .disable(JsonFactory.Feature.CANONICALIZE_PROPERTY_NAMES)
          // Writes a character beyond 16 bits as two escapes, so that half of one can be written
          // too.
          .disable(JsonWriteFeature.COMBINE_UNICODE_SURROGATES_IN_UTF8)
          .recyclerPool(JsonRecyclerPools.nonRecyclingPool())
          // Strings have no length limit: callers limit the whole document, and one transaction may
          // nearly fill it.
          .streamReadConstraints(
              StreamReadConstraints.builder()
                  .maxNestingDepth(32)
                  .maxStringLength(Integer.MAX_VALUE)
                  .build())
          .build();
  private static final JsonFactory STRICT =
      FACTORY.rebuild().enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION).build();
  private static final ObjectReadContext READ = ObjectReadContext.empty();

  private final String name;
  private final @Nullable Object value;
  private final UnaryOperator<String> hide;

  private Json(String name, @Nullable Object value, UnaryOperator<String> hide) {
    this.hide = hide;
    this.name = name;
    this.value = value;
  }

  /** Wraps maps, lists and scalars as if they had been parsed. */
  public static Json of(String name, @Nullable Object plain) {
    return new Json(name, plain, text -> text);
  }

  /** Parses a document. Error messages refer to it by {@code name}. */
  public static Json parse(String name, byte[] document) throws JsonException {
    return parse(name, document, _ -> true);
  }

  /** Parses a large document, and keeps only these fields of its top level. */
  public static Json parseFields(String name, byte[] document, String... fields)
      throws JsonException {
    return parse(name, document, List.of(fields)::contains);
  }

  private static Json parse(String name, byte[] document, Predicate<String> keeps)
      throws JsonException {
    try (JsonParser parser = FACTORY.createParser(READ, document)) {
      if (parser.nextToken() != null) {
        Json parsed = new Json(name, new Reader(parser, MAX_VALUES).read(keeps), text -> text);
        if (parser.nextToken() == null) {
          return parsed;
        }
      }
    } catch (JacksonIOException _) {
      throw new JsonException(name + " is not valid JSON text");
    } catch (JacksonException e) {
      throw invalid(name, e);
    }
    throw new JsonException(name + " must be exactly one JSON value");
  }

  /** Receives the items of an array. */
  public interface ItemHandler {
    void handle(Json item) throws IOException;
  }

  /**
   * Reads an object of any length, and passes on each item of the array in one of its fields as it
   * arrives. Returns whether the object has such an array. The caller limits the length of an item.
   */
  public static boolean forEachItem(String name, InputStream in, String field, ItemHandler handler)
      throws IOException {
    try (JsonParser parser = FACTORY.createParser(READ, in)) {
      boolean isFound = false;
      boolean isObject = parser.nextToken() == JsonToken.START_OBJECT;
      while (isObject && parser.nextName() != null) {
        if (parser.nextToken() == JsonToken.START_ARRAY && field.equals(parser.currentName())) {
          isFound = true;
          while (parser.nextToken() != JsonToken.END_ARRAY) {
            handler.handle(of(name + "." + field, new Reader(parser, MAX_VALUES).read(_ -> true)));
          }
        } else {
          parser.skipChildren();
        }
      }
      if (!isObject || parser.nextToken() != null) {
        throw new JsonException(name + " must be exactly one JSON object");
      }
      return isFound;
    } catch (JacksonIOException e) {
      throw e.getCause();
    } catch (JacksonException e) {
      throw invalid(name, e);
    }
  }

  private static JsonException invalid(String name, JacksonException failure) {
    TokenStreamLocation at =
        failure instanceof StreamConstraintsException ? null : failure.getLocation();
    return new JsonException(
        at == null
            ? name + " is too large or too deeply nested"
            : name + " is not valid JSON at line " + at.getLineNr());
  }

  /**
   * Parses a text that people edit into maps, lists and scalars, to be read with {@link
   * JsonFileFieldReader}. Unlike {@link #parse}, it rejects duplicate fields and quotes the text in
   * its errors.
   *
   * <p>The caller limits the length of the text.
   *
   * @throws IllegalArgumentException with the line, column and cause of an error
   */
  public static @Nullable Object parseStrictly(String text) {
    return parseStrictly(text, Integer.MAX_VALUE);
  }

  /** Like {@link #parseStrictly(String)}, with a limit on the values, which each take memory. */
  public static @Nullable Object parseStrictly(String text, int maxValues) {
    return parseStrictly(
        () -> STRICT.createParser(READ, text.replaceFirst("^\uFEFF", "")), maxValues);
  }

  /** Like {@link #parseStrictly(String)}, for bytes in any encoding of Unicode. */
  public static @Nullable Object parseStrictly(byte[] document) {
    return parseStrictly(() -> STRICT.createParser(READ, document), Integer.MAX_VALUE);
  }

  private static @Nullable Object parseStrictly(Supplier<JsonParser> source, int maxValues) {
    try (JsonParser parser = source.get()) {
      try {
        if (parser.nextToken() == null) {
          throw notJson(parser.currentLocation(), "Unexpected end-of-input; expected a value");
        }
        Object value = new Reader(parser, maxValues).read(_ -> true);
        if (parser.nextToken() != null) {
          throw notJson(
              parser.currentTokenLocation(), "Trailing token; expected the end of the text");
        }
        return value;
      } catch (StreamConstraintsException _) {
        throw notJson(parser.currentLocation(), "Too large, or too many levels of nesting");
      }
    } catch (JacksonIOException e) {
      // The first bytes look like UTF-16 or UTF-32, but the others do not.
      throw new IllegalArgumentException("it is not valid text: " + e.getOriginalMessage(), e);
    } catch (JacksonException e) {
      // Cuts off the parser's advice about its own settings, which a user cannot change.
      String cause =
          e.getOriginalMessage()
              .split(": enable | [(](start marker|for [A-Za-z]+ starting|not recognized)", 2)[0];
      throw notJson(e.getLocation(), JsonFileFieldReader.shorten(cause));
    }
  }

  private static IllegalArgumentException notJson(@Nullable TokenStreamLocation at, String cause) {
    String place = at == null ? "it" : "line " + at.getLineNr() + ", column " + at.getColumnNr();
    return new IllegalArgumentException(place + " is not JSON: " + cause);
  }

  /** Builds maps, lists and scalars from a parser, and limits their number to bound memory use. */
  private static final class Reader {
    private final JsonParser parser;
    private int valuesLeft;

    Reader(JsonParser parser, int maxValues) {
      this.parser = parser;
      this.valuesLeft = maxValues;
    }

    @Nullable Object read(Predicate<String> keeps) {
      if (--valuesLeft < 0) {
        throw new StreamConstraintsException("too many values");
      }
      return switch (parser.currentToken()) {
        case START_OBJECT -> object(keeps);
        case START_ARRAY -> array();
        case VALUE_NUMBER_INT -> parser.getNumberValue();
        case VALUE_NUMBER_FLOAT -> decimal();
        case VALUE_TRUE, VALUE_FALSE -> parser.getBooleanValue();
        default -> parser.getValueAsString();
      };
    }

    /**
     * Reads a fractional number as an exact decimal, so that an error message or a proxy repeats
     * the value that was written.
     */
    private Object decimal() {
      try {
        return parser.getDecimalValue();
      } catch (StreamReadException _) {
        throw new StreamConstraintsException("an exponent is too large");
      }
    }

    private Object object(Predicate<String> keeps) {
      Map<String, @Nullable Object> fields = new LinkedHashMap<>();
      for (String key = parser.nextName(); key != null; key = parser.nextName()) {
        parser.nextToken();
        if (keeps.test(key)) {
          fields.put(key, read(_ -> true));
        } else {
          parser.skipChildren();
        }
      }
      return fields;
    }

    private Object array() {
      List<@Nullable Object> items = new ArrayList<>();
      while (parser.nextToken() != JsonToken.END_ARRAY) {
        items.add(read(_ -> true));
      }
      return items;
    }
  }

  /** Encodes maps, lists, strings, booleans, numbers, bytes, hashes and parsed values. */
  public static byte[] write(Object value) throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream(1024);
    try (JsonGenerator generator = FACTORY.createGenerator(ObjectWriteContext.empty(), out)) {
      write(generator, value);
    }
    return out.toByteArray();
  }

  private static void write(JsonGenerator out, @Nullable Object value) {
    if (value instanceof Json parsed) {
      write(out, parsed.value);
    } else if (value instanceof Map<?, ?> fields) {
      out.writeStartObject();
      for (Map.Entry<?, ?> field : fields.entrySet()) {
        out.writeName(String.valueOf(field.getKey()));
        write(out, field.getValue());
      }
      out.writeEndObject();
    } else if (value instanceof List<?> items) {
      out.writeStartArray();
      for (Object item : items) {
        write(out, item);
      }
      out.writeEndArray();
    } else if (value instanceof Bytes bytes) {
      out.writeString("0x" + bytes.toHex());
    } else {
      writeScalar(out, value);
    }
  }

  private static void writeScalar(JsonGenerator out, @Nullable Object value) {
    switch (value) {
      case null -> out.writeNull();
      case Boolean flag -> out.writeBoolean(flag);
      case Number number -> out.writeNumber(number.toString());
      case String _, Hash _ -> out.writeString(value.toString());
      default -> throw new IllegalArgumentException("JSON has no form for " + value.getClass());
    }
  }

  /** Returns an unsigned number as JSON-RPC writes it. */
  public static String quantity(long unsigned) {
    return "0x" + Long.toHexString(unsigned);
  }

  /** Returns a short form of a server's text without control characters, for a message. */
  public static String excerpt(String text) {
    String start = text.length() > MAX_EXCERPT ? text.substring(0, MAX_EXCERPT) + "..." : text;
    return CONTROLS.matcher(start).replaceAll(" ").strip();
  }

  /** Returns the value as maps, lists and scalars, for a program that has a mapper. */
  public @Nullable Object plain() {
    return value;
  }

  /** Returns whether the value is null or missing. */
  public boolean isNull() {
    return value == null;
  }

  /** Returns whether the value is a string. */
  public boolean isText() {
    return value instanceof String;
  }

  /** Returns whether the value is an object. */
  public boolean isObject() {
    return value instanceof Map;
  }

  /** Returns whether the value is an array. */
  public boolean isArray() {
    return value instanceof List;
  }

  /** Returns whether the value is {@code true}. */
  public boolean isTrue() {
    return Boolean.TRUE.equals(value);
  }

  /** Returns whether the value is an object with this field, which may be null. */
  public boolean has(String key) {
    return value instanceof Map<?, ?> fields && fields.containsKey(key);
  }

  /** Returns a field of this object; a missing field is null. */
  public Json field(String key) throws JsonException {
    return new Json("'" + excerpt(key) + "'", object().get(key), hide);
  }

  /**
   * Returns a field of this object like {@link #field}, but error messages keep using this value's
   * name.
   */
  public Json unwrap(String key) throws JsonException {
    return new Json(name, object().get(key), hide);
  }

  /** Returns the names of this object's fields. */
  public List<String> keys() throws JsonException {
    return object().keySet().stream().map(String::valueOf).toList();
  }

  /** Returns the values of this object's fields. */
  public List<Json> values() throws JsonException {
    return object().values().stream().map(each -> new Json(name, each, hide)).toList();
  }

  private Map<?, ?> object() throws JsonException {
    if (value instanceof Map<?, ?> fields) {
      return fields;
    }
    throw expected("an object");
  }

  /** Returns the items of this array. */
  public List<Json> items() throws JsonException {
    if (value instanceof List<?> items) {
      return items.stream().map(each -> new Json(name, each, hide)).toList();
    }
    throw expected("an array");
  }

  /** Returns this string. */
  public String text() throws JsonException {
    if (value instanceof String text) {
      return text;
    }
    throw expected("a string");
  }

  /** Returns this array of strings. */
  public List<String> texts() throws JsonException {
    List<String> all = new ArrayList<>();
    for (Json item : items()) {
      all.add(item.text());
    }
    return List.copyOf(all);
  }

  /** Returns this JSON number. */
  public long integer() throws JsonException {
    if (value instanceof Integer || value instanceof Long) {
      return ((Number) value).longValue();
    }
    throw expected("a whole number below 2^63");
  }

  /** Returns this hexadecimal number of up to 256 bits. */
  public BigInteger quantity() throws JsonException {
    if (value instanceof String text && QUANTITY.matcher(text).matches()) {
      return new BigInteger(text.substring(2), 16);
    }
    throw expected("a hexadecimal number");
  }

  /** Returns this hexadecimal number, which must fit a signed long. */
  public long counter() throws JsonException {
    BigInteger number = quantity();
    if (number.bitLength() < Long.SIZE) {
      return number.longValue();
    }
    throw expected("a number below 2^63");
  }

  /** Returns these hexadecimal bytes. */
  public Bytes bytes() throws JsonException {
    try {
      if (value instanceof String text && text.startsWith("0x")) {
        return Bytes.ofHex(text);
      }
    } catch (IllegalArgumentException _) {
      // Invalid hexadecimal digits are reported by the exception below.
    }
    throw expected("hexadecimal bytes");
  }

  /** Returns this hexadecimal string as bytes, which must number exactly {@code length}. */
  public Bytes bytes(int length) throws JsonException {
    Bytes bytes = bytes();
    if (bytes.length() == length) {
      return bytes;
    }
    throw expected(length + " bytes");
  }

  /** Returns this array of hexadecimal bytes. */
  public List<Bytes> byteArrays() throws JsonException {
    List<Bytes> all = new ArrayList<>();
    for (Json item : items()) {
      all.add(item.bytes());
    }
    return all;
  }

  /** Returns this hash. */
  public Hash hash() throws JsonException {
    return Hash.of(bytes(Hash.LENGTH).toByteArray());
  }

  /**
   * Returns a copy that passes values through a filter before quoting them in error messages, for
   * example to hide secrets. Its fields and items inherit the filter.
   */
  public Json hiding(UnaryOperator<String> filter) {
    return new Json(name, value, filter);
  }

  /** Returns a copy in which every string, at any depth, is replaced. */
  public Json mapText(UnaryOperator<String> change) {
    return new Json(name, mapText(value, change), hide);
  }

  private static @Nullable Object mapText(@Nullable Object value, UnaryOperator<String> change) {
    if (value instanceof Map<?, ?> fields) {
      Map<Object, @Nullable Object> copy = new LinkedHashMap<>();
      fields.forEach((key, each) -> copy.put(key, mapText(each, change)));
      return copy;
    }
    if (value instanceof List<?> items) {
      return items.stream().map(each -> mapText(each, change)).toList();
    }
    return value instanceof String text ? change.apply(text) : value;
  }

  private JsonException expected(String what) {
    String found =
        value instanceof Map ? "an object" : value instanceof List ? "an array" : "" + value;
    return new JsonException(
        value == null
            ? name + " is missing"
            : name
                + " must be "
                + what
                + ", but is "
                + (isText() ? "the string " : "")
                + excerpt(hide.apply(found)));
  }
}
