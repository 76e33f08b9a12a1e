package io.hotshot4j.program.internal.text;

import io.hotshot4j.support.internal.json.Json;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.json.JsonMapper;

/** Converts parsed {@link Json} values to Jackson trees, from which servers build responses. */
public final class JsonTrees {
  private static final ObjectMapper MAPPER = mapper().build();

  private JsonTrees() {}

  /**
   * Begins a mapper for records and classes. It has Jackson 2's defaults, on which the order and
   * bytes of our output depend, and which accept a response that lacks a later version's numbers.
   */
  public static JsonMapper.Builder mapper() {
    return JsonMapper.builderWithJackson2Defaults();
  }

  /** Returns a modifiable copy of a JSON value, as a Jackson tree. */
  public static JsonNode of(Json value) {
    return MAPPER.valueToTree(value.plain());
  }
}
