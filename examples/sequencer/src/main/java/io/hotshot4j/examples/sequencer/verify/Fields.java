package io.hotshot4j.examples.sequencer.verify;

import com.fasterxml.jackson.databind.JsonNode;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.PublicKey;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;

/** Reads the fields of a JSON object. Each error states the field's path and the expected value. */
record Fields(JsonNode node, String where) {
  private static final BigInteger MOST_UNSIGNED = BigInteger.TWO.pow(64).subtract(BigInteger.ONE);

  interface Element<T> {
    T read(JsonNode node, String where) throws DocumentException;
  }

  boolean has(String name) {
    return node.hasNonNull(name);
  }

  Fields object(String name) throws DocumentException {
    return of(node.path(name), path(name));
  }

  static Fields of(JsonNode node, String where) throws DocumentException {
    if (!node.isObject()) {
      throw wrong(where, "an object");
    }
    return new Fields(node, where);
  }

  Hash hash(String name) throws DocumentException {
    return hash(node.path(name), path(name));
  }

  PublicKey key(String name) throws DocumentException {
    String text = node.path(name).asText();
    if (!text.matches("0x([0-9a-fA-F]{2}){1,64}")) {
      throw wrong(path(name), "a public key: 0x and 2 to 128 hex digits");
    }
    return new PublicKey(Bytes.wrap(HexFormat.of().parseHex(text.substring(2))));
  }

  List<Hash> hashes(String name, int most) throws DocumentException {
    return list(name, most, Fields::hash);
  }

  <T> List<T> list(String name, int most, Element<T> element) throws DocumentException {
    JsonNode list = node.path(name);
    if (!list.isArray() || list.size() > most) {
      throw wrong(path(name), "a list of at most " + most);
    }
    List<T> values = new ArrayList<>();
    for (JsonNode each : list) {
      values.add(element.read(each, path(name) + "[" + values.size() + "]"));
    }
    return values;
  }

  /** From 0 to a limit. */
  long number(String name, long most) throws DocumentException {
    return number(node.path(name), path(name), most);
  }

  int integer(String name) throws DocumentException {
    return (int) number(name, Integer.MAX_VALUE);
  }

  static long number(JsonNode value, String where, long most) throws DocumentException {
    if (!value.isIntegralNumber()
        || !value.canConvertToLong()
        || value.longValue() < 0
        || value.longValue() > most) {
      throw wrong(where, "a whole number from 0 to " + most);
    }
    return value.longValue();
  }

  /** A namespace; if it stands there as text, too, that must be the same. */
  long namespace() throws DocumentException {
    long value = unsigned("namespace");
    String text = Long.toUnsignedString(value);
    if (has("namespace_text") && !node.path("namespace_text").asText().equals(text)) {
      throw wrong(path("namespace_text"), "the namespace as text, \"" + text + "\"");
    }
    return value;
  }

  /** An unsigned 64-bit number. */
  private long unsigned(String name) throws DocumentException {
    JsonNode value = node.path(name);
    if (!value.isIntegralNumber()
        || value.bigIntegerValue().signum() < 0
        || value.bigIntegerValue().compareTo(MOST_UNSIGNED) > 0) {
      throw wrong(path(name), "a whole number from 0 to " + MOST_UNSIGNED);
    }
    return value.bigIntegerValue().longValue();
  }

  /** Bytes in base64. */
  Bytes bytes(String name) throws DocumentException {
    JsonNode value = node.path(name);
    try {
      if (value.isTextual()) {
        return Bytes.wrap(java.util.Base64.getDecoder().decode(value.textValue()));
      }
    } catch (IllegalArgumentException e) {
      // Said below.
    }
    throw wrong(path(name), "bytes in base64");
  }

  /** Decodes a canonical encoding. */
  interface Decoder<T> {
    T decode(Bytes encoded) throws DecodeException;
  }

  /** A value whose canonical encoding is given as 0x and hex digits. */
  <T> T encoded(String name, Decoder<T> decoder) throws DocumentException {
    String text = node.path(name).asText();
    try {
      if (text.startsWith("0x")) {
        return decoder.decode(Bytes.wrap(HexFormat.of().parseHex(text, 2, text.length())));
      }
    } catch (IllegalArgumentException e) {
      // Said below.
    } catch (DecodeException e) {
      throw new DocumentException("'" + path(name) + "' is malformed: " + e.getMessage());
    }
    throw wrong(path(name), "bytes as 0x and hex digits");
  }

  private static Hash hash(JsonNode value, String where) throws DocumentException {
    try {
      if (value.isTextual()) {
        return Hash.parse(value.textValue());
      }
    } catch (IllegalArgumentException e) {
      // Said below.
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
