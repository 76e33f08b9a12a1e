package io.hotshot4j.examples.sequencer.verify;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.PublicKey;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Reads the fields of a JSON object. Each error states the field's path and the expected value. */
record Fields(Map<?, ?> node, String where) {
  private static final BigInteger MAX_UNSIGNED = BigInteger.TWO.pow(64).subtract(BigInteger.ONE);

  interface Element<T> {
    T read(@Nullable Object node, String where) throws DocumentException;
  }

  boolean has(String name) {
    return node.get(name) != null;
  }

  Fields object(String name) throws DocumentException {
    return of(node.get(name), path(name));
  }

  static Fields of(@Nullable Object node, String where) throws DocumentException {
    if (!(node instanceof Map<?, ?> fields)) {
      throw wrong(where, "an object");
    }
    return new Fields(fields, where);
  }

  Hash hash(String name) throws DocumentException {
    return hash(node.get(name), path(name));
  }

  /** Returns the named field as text if it is a string or number, and otherwise an empty string. */
  String text(String name) {
    Object value = node.get(name);
    return value instanceof String || value instanceof Number ? value.toString() : "";
  }

  PublicKey key(String name) throws DocumentException {
    String text = text(name);
    if (!text.matches("0x([0-9a-fA-F]{2}){1,64}")) {
      throw wrong(path(name), "a public key: 0x and 2 to 128 hex digits");
    }
    return new PublicKey(Bytes.wrap(HexFormat.of().parseHex(text.substring(2))));
  }

  List<Hash> hashes(String name, int most) throws DocumentException {
    return list(name, most, Fields::hash);
  }

  <T> List<T> list(String name, int most, Element<T> element) throws DocumentException {
    if (!(node.get(name) instanceof List<?> list) || list.size() > most) {
      throw wrong(path(name), "a list of at most " + most);
    }
    List<T> values = new ArrayList<>();
    for (Object each : list) {
      values.add(element.read(each, path(name) + "[" + values.size() + "]"));
    }
    return values;
  }

  /** Returns the named field, which must be a whole number from 0 to {@code most}. */
  long number(String name, long most) throws DocumentException {
    return number(node.get(name), path(name), most);
  }

  int integer(String name) throws DocumentException {
    return (int) number(name, Integer.MAX_VALUE);
  }

  static long number(@Nullable Object value, String where, long most) throws DocumentException {
    long number =
        value instanceof Integer || value instanceof Long ? ((Number) value).longValue() : -1;
    if (number < 0 || number > most) {
      throw wrong(where, "a whole number from 0 to " + most);
    }
    return number;
  }

  /** Returns the field {@code namespace}, which {@code namespace_text} must match if present. */
  long namespace() throws DocumentException {
    long value = unsigned("namespace");
    String text = Long.toUnsignedString(value);
    if (has("namespace_text") && !text("namespace_text").equals(text)) {
      throw wrong(path("namespace_text"), "the namespace as text, \"" + text + "\"");
    }
    return value;
  }

  /** Returns the named field as an unsigned 64-bit number. */
  private long unsigned(String name) throws DocumentException {
    Object value = node.get(name);
    boolean isWhole = value instanceof Number && !(value instanceof BigDecimal);
    BigInteger number = new BigInteger(isWhole ? String.valueOf(value) : "-1");
    if (number.signum() < 0 || number.compareTo(MAX_UNSIGNED) > 0) {
      throw wrong(path(name), "a whole number from 0 to " + MAX_UNSIGNED);
    }
    return number.longValue();
  }

  /** Returns the bytes of the named base64 field. */
  Bytes bytes(String name) throws DocumentException {
    try {
      if (node.get(name) instanceof String text) {
        return Bytes.wrap(Base64.getDecoder().decode(text));
      }
    } catch (IllegalArgumentException _) {
      // Reported below.
    }
    throw wrong(path(name), "bytes in base64");
  }

  /** Decodes a canonical encoding. */
  interface Decoder<T> {
    T decode(Bytes encoded) throws DecodeException;
  }

  /** Decodes the named field, which holds a value's binary encoding as 0x and hex digits. */
  <T> T encoded(String name, Decoder<T> decoder) throws DocumentException {
    String text = text(name);
    try {
      if (text.startsWith("0x")) {
        return decoder.decode(Bytes.wrap(HexFormat.of().parseHex(text, 2, text.length())));
      }
    } catch (IllegalArgumentException _) {
      // Reported below.
    } catch (DecodeException e) {
      throw new DocumentException("'" + path(name) + "' is malformed: " + e.getMessage());
    }
    throw wrong(path(name), "bytes as 0x and hex digits");
  }

  private static Hash hash(@Nullable Object value, String where) throws DocumentException {
    try {
      if (value instanceof String text) {
        return Hash.parse(text);
      }
    } catch (IllegalArgumentException _) {
      // Reported below.
    }
    throw wrong(where, "0x and 64 hex digits");
  }

  private String path(String name) {
    return where.isEmpty() ? name : where + "." + name;
  }

  private static DocumentException wrong(String where, String expected) {
    String place = where.isEmpty() ? "the document" : "'" + where + "'";
    return new DocumentException(place + " is missing or not " + expected);
  }
}
