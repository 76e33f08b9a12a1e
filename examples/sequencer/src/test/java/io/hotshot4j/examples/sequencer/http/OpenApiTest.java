package io.hotshot4j.examples.sequencer.http;

import static io.hotshot4j.query.SampleChain.transaction;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.query.SampleChain;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The description names every route and no other, and answers are as it says. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class OpenApiTest {
  private final ApiFixture api = new ApiFixture(SampleChain.DISPERSED.withProtocolVersion(2));
  private final Transaction transaction = transaction(2, "b");

  /** For the routes that need the signatures of members. */
  private final ApiFixture signing = new ApiFixture(FakeTree.GENESIS);

  @BeforeAll
  void decide() {
    api.decide(api.chain.next(transaction(1, "a"), transaction));
    api.decide(api.chain.committed(api.chain.next()));
    api.decide(api.chain.ending(SampleChain.keys(0, 5)));
    api.node.change = FakeGateway.change(SampleChain.keys(1, 6), SampleChain.keys(5, 6));
    FakeTree.attachTo(signing);
    signing.decide(signing.chain.next(transaction));
    signing.decide(signing.chain.next());
  }

  @AfterAll
  void close() {
    signing.close();
    api.close();
  }

  @Test
  void namesEveryRoute() throws Exception {
    Set<String> described = new TreeSet<>();
    api.get("/openapi.json")
        .path("paths")
        .properties()
        .forEach(path ->
            path.getValue()
                .propertyNames()
                .forEach(method ->
                    described.add(method.toUpperCase(Locale.ROOT) + " " + path.getKey())));
    assertEquals(new TreeSet<>(api.routes()), described);
  }

  @Test
  void everyRouteRefusesBadJsonWithAMessage() throws Exception {
    List<String> bodies =
        List.of(
            "",
            "{",
            "null",
            "[null]",
            "{} {}",
            "[".repeat(2_000),
            "{\"namespace\":[],\"payload\":{}}");
    List<String> posts = api.routes().stream().filter(it -> it.startsWith("POST ")).toList();
    assertTrue(posts.size() >= 3, posts::toString);
    for (String route : posts) {
      for (String body : bodies) {
        var response =
            api.post(route.substring("POST ".length()).replaceAll("[{].*?[}]", "1"), body);
        String text = new String(response.body(), StandardCharsets.UTF_8);
        assertEquals(4, response.statusCode() / 100, route + ": " + text);
        assertTrue(text.matches(".*\"message\":\".{10,}") && !text.contains("jackson"), text);
      }
    }
  }

  @Test
  void answersAreAsDescribed() throws Exception {
    JsonNode document = api.get("/openapi.json");
    String leaf = api.get("/v0/availability/leaf/1").at("/leaf/commitment").stringValue(null);
    String payload =
        api.get("/v0/availability/header/1").path("payload_commitment").stringValue(null);
    int checked = 0;
    for (var path : document.path("paths").properties()) {
      JsonNode schema = path.getValue().at("/get/responses/200/content/application~1json/schema");
      String route = path.getKey();
      if (schema.isMissingNode()) {
        continue;
      }
      String hash =
          route.contains("transaction/hash")
              ? transaction.hash().toString()
              : route.contains("payload-hash") || route.contains("payload/hash") ? payload : leaf;
      String concrete =
          route
              .replace("epoch-ends/{from}", "epoch-ends/1")
              .replace("{hash}", hash)
              .replace("{height}", "1")
              .replace("{key}", "0")
              .replace("{state}", "2")
              .replace("{from}", "0")
              .replace("{until}", "2")
              .replace("{to}", "1")
              .replace("{index}", "0")
              .replace("{offset}", "0")
              .replace("{limit}", "10")
              .replace("{block}", "1")
              .replace("{query}", "1")
              .replace("{start}", "0")
              .replace("{end}", "1700000001")
              .replace("{epoch}", "1")
              .replace("{module}", "node")
              .replace("{namespace}", "2");
      ApiFixture asked =
          route.contains("state-signature") || route.contains("settled") ? signing : api;
      requireFits(document, schema, asked.get(concrete), concrete);
      checked++;
    }
    requireFits(
        document,
        document.at("/components/schemas/Leaf"),
        api.get("/v0/availability/leaf/2"),
        "leaf 2");
    assertTrue(checked > 30, "only " + checked + " routes");
  }

  private static void requireFits(JsonNode document, JsonNode schema, JsonNode value, String at) {
    if (schema.has("$ref")) {
      JsonNode target = document.at(schema.path("$ref").stringValue(null).substring(1));
      assertTrue(target.isObject(), at + ": " + schema);
      requireFits(document, target, value, at);
    } else if (schema.has("oneOf") && schema.has("properties")) {
      List<JsonNode> forms =
          schema.path("oneOf").findValues("required").stream()
              .filter(names -> value.has(names.get(0).stringValue(null)))
              .toList();
      assertEquals(1, forms.size(), at);
      ObjectNode form = schema.deepCopy().asObject();
      form.remove("oneOf");
      forms.getFirst().forEach(form.withArrayProperty("required")::add);
      requireFits(document, form, value, at);
    } else if (schema.has("oneOf")) {
      if (!value.isNull()) {
        requireFits(document, schema.path("oneOf").get(0), value, at);
      }
    } else if (schema.has("properties")) {
      value
          .propertyNames()
          .forEach(name -> assertTrue(schema.path("properties").has(name), at + " has " + name));
      schema
          .path("required")
          .forEach(name -> {
            assertTrue(value.has(name.stringValue(null)), at + " lacks " + name);
            requireFits(
                document,
                schema.path("properties").path(name.stringValue(null)),
                value.path(name.stringValue(null)),
                at + "/" + name.stringValue(null));
          });
    } else if (schema.path("type").asString("").equals("array")) {
      assertTrue(value.isArray(), at);
      value.forEach(each -> requireFits(document, schema.path("items"), each, at + "[]"));
    } else {
      requireScalar(schema, value, at);
    }
  }

  private static void requireScalar(JsonNode schema, JsonNode value, String at) {
    switch (schema.path("type").stringValue(null)) {
      case "integer" -> assertTrue(value.isIntegralNumber(), at + ": " + value);
      case "number" -> assertTrue(value.isNumber(), at + ": " + value);
      case "boolean" -> assertTrue(value.isBoolean(), at + ": " + value);
      case "object" -> assertTrue(value.isObject(), at + ": " + value);
      default -> {
        assertTrue(value.isString(), at + ": " + value);
        if (schema.has("pattern")) {
          assertEquals(value.stringValue(), Hash.parse(value.stringValue()).toString(), at);
        }
      }
    }
  }
}
