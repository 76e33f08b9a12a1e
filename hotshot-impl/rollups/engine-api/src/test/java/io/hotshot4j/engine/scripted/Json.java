package io.hotshot4j.engine.scripted;

import io.hotshot4j.api.types.Hash;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** JSON values as Ethereum's RPC writes them. The readers refuse every other spelling. */
public final class Json {
  static final ObjectMapper MAPPER = new ObjectMapper();
  private static final HexFormat HEX = HexFormat.of();

  private Json() {}

  public static ObjectNode object() {
    return MAPPER.createObjectNode();
  }

  public static ArrayNode array(List<String> items) {
    ArrayNode array = MAPPER.createArrayNode();
    items.forEach(array::add);
    return array;
  }

  public static JsonNode parse(String text) {
    return MAPPER.readTree(text);
  }

  public static String hex(byte[] bytes) {
    return "0x" + HEX.formatHex(bytes);
  }

  public static String hex(Hash hash) {
    return hex(hash.toByteArray());
  }

  public static String hex(long number) {
    return "0x" + Long.toHexString(number);
  }

  static byte[] bytes(String text) {
    try {
      if (text.startsWith("0x")) {
        return HEX.parseHex(text, 2, text.length());
      }
    } catch (IllegalArgumentException e) {
      throw RpcError.invalidParams("not hexadecimal data: " + e.getMessage());
    }
    throw RpcError.invalidParams("data without 0x");
  }

  /** A field of exactly so many bytes. */
  static String data(JsonNode parent, String field, int length) {
    String text = parent.path(field).asString("");
    if (bytes(text).length != length) {
      throw RpcError.invalidParams(field + " does not have " + length + " bytes");
    }
    return text;
  }

  public static Hash hash(JsonNode node) {
    byte[] bytes = bytes(node.asString(""));
    if (bytes.length != Hash.LENGTH) {
      throw RpcError.invalidParams("not a hash: " + node);
    }
    return Hash.of(bytes);
  }

  public static long number(JsonNode node) {
    String text = node.asString("");
    if (!text.matches("0x(0|[1-9a-f][0-9a-f]*)")) {
      throw RpcError.invalidParams("not a quantity: " + node);
    }
    return new BigInteger(text.substring(2), 16).longValue();
  }

  static List<String> strings(JsonNode array) {
    if (!array.isArray()) {
      throw RpcError.invalidParams("not a list: " + array);
    }
    List<String> items = new ArrayList<>();
    array.forEach(item -> items.add(item.asString("")));
    return List.copyOf(items);
  }
}
