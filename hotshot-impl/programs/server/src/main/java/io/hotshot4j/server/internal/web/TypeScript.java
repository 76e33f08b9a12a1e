package io.hotshot4j.server.internal.web;

import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * Translates a state machine's JSON schemas into TypeScript types for the values that the
 * JavaScript client accepts and returns.
 */
public final class TypeScript {
  private static final String TEMPLATE =
      """
      // Written by the rollup program's command `types`. Run it again when the machine changes.
      export type Hex = `0x${string}`;

      export interface Machine {
        calls: %s;
        result: %s;
        events: %s;
        queries: %s;
        tables: %s;
      }
      """;

  private TypeScript() {}

  /** Returns a declaration file for the schemas of {@code /v0/info}. */
  public static String of(JsonNode schemas) {
    Function<JsonNode, String> pair = it -> object(members(it, TypeScript::type));
    return TEMPLATE.formatted(
        calls(schemas.path("calls")),
        type(schemas.path("result")),
        lines(members(schemas.path("events"), TypeScript::type)),
        lines(members(schemas.path("queries"), pair)),
        lines(members(schemas.path("tables"), pair)));
  }

  /**
   * Returns the TypeScript type that maps the name of each call to its fields. If the machine has
   * only one kind of call, any name is allowed, because the client ignores it.
   */
  private static String calls(JsonNode schema) {
    return schema.path("type").asString("").equals("union")
        ? lines(parts(schema.path("cases")))
        : "Record<string, " + type(schema) + ">";
  }

  private static String type(JsonNode schema) {
    return switch (schema.path("type").asString("")) {
      case "integer", "uint256" -> "bigint";
      case "boolean" -> "boolean";
      case "string", "decimal", "date", "uuid" -> "string";
      case "instant" -> "Date";
      case "bytes", "account" -> "Hex";
      case "list" -> "Array<" + type(schema.path("item")) + ">";
      case "map" -> "Map<" + type(schema.path("key")) + ", " + type(schema.path("item")) + ">";
      case "optional" -> type(schema.path("item")) + " | null";
      case "record" -> object(parts(schema.path("fields")));
      case "enum" ->
          union(schema.path("cases").valueStream().map(it -> it.path("name").toString()));
      case "union" -> union(parts(schema.path("cases")).map(it -> object(Stream.of(it))));
      default -> "unknown";
    };
  }

  private static Stream<String> parts(JsonNode all) {
    return all.valueStream().map(it -> it.path("name").asString("") + ": " + type(it));
  }

  private static Stream<String> members(JsonNode all, Function<JsonNode, String> type) {
    return all.propertyStream()
        .map(it -> it.getKey().replaceFirst(".*-.*", "\"$0\"") + ": " + type.apply(it.getValue()));
  }

  private static String union(Stream<String> types) {
    return types.reduce((one, other) -> one + " | " + other).orElse("never");
  }

  private static String object(Stream<String> members) {
    String body = members.collect(Collectors.joining("; "));
    return body.isEmpty() ? "Record<string, never>" : "{ " + body + " }";
  }

  private static String lines(Stream<String> members) {
    return members.map(it -> "    " + it + ";\n").collect(Collectors.joining("", "{\n", "  }"));
  }
}
