package io.hotshot4j.server.internal.api;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.state.typed.Codec;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/**
 * Decodes the JSON arguments of read requests leniently. Unlike a signed call, they may have any
 * whitespace and field order, and hex digits in either case.
 */
final class LooseJson {
  private static final ObjectMapper READER = new ObjectMapper();

  private LooseJson() {}

  static JsonNode schema(Codec<?> codec) {
    return parse(codec.schema());
  }

  /** Decodes a value, or throws an {@link IllegalArgumentException} that says what was expected. */
  static <T> T decode(Codec<T> codec, String json) {
    try {
      return codec.decode(Bytes.ofUtf8(json));
    } catch (IllegalArgumentException _) {
      return codec.decode(Bytes.ofUtf8(canonical(schema(codec), parse(json))));
    }
  }

  /**
   * Converts a key prefix from a URL to the form in which keys are stored, with its hexadecimal
   * parts in lower case.
   */
  static String prefix(Codec<?> keys, String text) {
    JsonNode key = schema(keys);
    String[] parts = text.split("/", -1);
    Arrays.setAll(
        parts, i -> inCase(key.has("fields") ? key.path("fields").path(i) : key, parts[i]));
    return String.join("/", parts);
  }

  private static String inCase(JsonNode schema, String text) {
    return schema.path("type").asString("").matches("account|bytes|uuid")
        ? text.toLowerCase(Locale.ROOT)
        : text;
  }

  /**
   * Rewrites a value in the codec's canonical form. Parts that do not fit the schema are left for
   * the codec to refuse.
   */
  private static String canonical(JsonNode schema, JsonNode value) {
    if (schema.path("type").asString("").equals("optional")) {
      return canonical(schema.path("item"), value);
    }
    if (value.isString() || value.isIntegralNumber()) {
      return Codec.of(String.class).encode(inCase(schema, value.asString(""))).utf8();
    }
    if (value.isArray() && schema.has("item")) {
      return value
          .valueStream()
          .map(it -> schema.has("key") ? pair(schema, it) : canonical(schema.path("item"), it))
          .collect(Collectors.joining(",", "[", "]"));
    }
    List<String> members = new ArrayList<>();
    for (JsonNode part : schema.path(schema.has("cases") ? "cases" : "fields")) {
      JsonNode member = value.get(part.path("name").asString(""));
      if (member != null) {
        members.add(part.path("name") + ":" + canonical(part, member));
      }
    }
    return value.isObject() && members.size() == value.size()
        ? "{" + String.join(",", members) + "}"
        : value.toString();
  }

  private static String pair(JsonNode map, JsonNode entry) {
    return entry.isArray() && entry.size() == 2
        ? "[%s,%s]"
            .formatted(
                canonical(map.path("key"), entry.path(0)),
                canonical(map.path("item"), entry.path(1)))
        : entry.toString();
  }

  private static JsonNode parse(String json) {
    try {
      return READER.readTree(json);
    } catch (JacksonException e) {
      throw new IllegalArgumentException("it is not JSON", e);
    }
  }
}
