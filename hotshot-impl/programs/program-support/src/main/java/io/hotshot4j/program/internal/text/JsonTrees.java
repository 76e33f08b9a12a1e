package io.hotshot4j.program.internal.text;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.hotshot4j.support.internal.json.Json;

/** Converts parsed {@link Json} values to Jackson trees, from which servers build responses. */
public final class JsonTrees {
  private static final ObjectMapper MAPPER = new ObjectMapper();

  private JsonTrees() {}

  /** Returns a modifiable copy of a JSON value, as a Jackson tree. */
  public static JsonNode of(Json value) {
    return MAPPER.valueToTree(value.plain());
  }
}
