package io.hotshot4j.examples.sequencer.http;

import static io.hotshot4j.query.SampleChain.transaction;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.query.Retention;
import io.hotshot4j.query.SampleChain;
import java.net.http.HttpRequest.BodyPublishers;
import java.util.List;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/**
 * What clients of the original ask beside blocks; blocks here are a thousandth of a second apart.
 */
class OriginalRoutesTest {
  private static final long SECOND = 1_700_000_000;
  private static final String WINDOW = "/v0/node/header/window/";

  private final ApiFixture api = new ApiFixture();

  @BeforeEach
  void decide() {
    api.decide(api.chain.next(transaction(1, "a"), transaction(2, "b")));
    api.decide(api.chain.next());
  }

  @AfterEach
  void close() {
    api.close();
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "/v1"})
  void otherVersionsAreTheSame(String version) throws Exception {
    for (String path : List.of("/availability/leaf/1", "/status/block-height", "/node/limits")) {
      assertEquals(api.get("/v0" + path), api.get(version + path));
    }
    try (StreamClient client =
        new StreamClient(api, version + "/availability/stream/headers/1?binary=false")) {
      assertEquals(1, client.json().path("height").intValue());
    }
    String body = "{\"namespace\": 1, \"payload\": \"\"}";
    assertEquals(200, api.post(version + "/submit/submit", body).statusCode());
    assertEquals("available", api.get(version + "/explorer/healthcheck").path("status").asString());
    api.error(404, "unknown_route", api.send(api.request(version + "/foo/healthcheck")));
    assertEquals(
        405,
        api.send(api.request(version + "/node/block-height").POST(BodyPublishers.noBody()))
            .statusCode());
  }

  private static List<Integer> heights(JsonNode headers) {
    return StreamSupport.stream(headers.spliterator(), false)
        .map(header -> header.path("height").intValue(0))
        .toList();
  }

  @Test
  @Tag("slow")
  void aWindowHasTheHeadersOfATime() throws Exception {
    for (int height = 3; height <= 1_500; height++) {
      api.decide(api.chain.next());
    }
    // The first second has the heights up to 877.
    JsonNode first = api.get(WINDOW + SECOND + "/" + (SECOND + 1));
    assertEquals(500, first.path("window").size());
    assertEquals(1, first.at("/window/0/height").intValue());
    assertEquals(0, first.at("/prev/height").intValue(0));
    JsonNode rest =
        api.get(WINDOW + "from/" + first.at("/next/height").longValue(0) + "/" + (SECOND + 1));
    assertEquals(877, rest.at("/window").size() + 500);
    assertEquals(SECOND + 1, rest.at("/next/timestamp").longValue());
    JsonNode last = api.get(WINDOW + (SECOND + 5) + "/" + (SECOND + 9));
    assertEquals(List.of(), heights(last.path("window")));
    assertEquals(1_500, last.at("/prev/height").intValue());
    assertTrue(last.path("next").isNull());
    String hash = api.get("/v0/availability/leaf/1499").at("/leaf/commitment").stringValue(null);
    JsonNode byHash = api.get(WINDOW + "from/hash/" + hash + "/" + (SECOND + 9));
    assertEquals(List.of(1_499, 1_500), heights(byHash.path("window")));
    api.error(404, "unknown_height", api.send(api.request(WINDOW + "from/1502/" + SECOND)));
    espressosNextMeansComplete();
  }

  private void espressosNextMeansComplete() throws Exception {
    String window = "/espresso" + WINDOW;
    JsonNode cut = api.get(window + SECOND + "/" + (SECOND + 1));
    assertEquals(500, cut.path("window").size());
    assertEquals(0, cut.at("/prev/height").intValue(0));
    assertTrue(cut.path("next").isNull());
    assertTrue(api.get(window + "from/377/" + (SECOND + 1)).path("next").isNull());
    JsonNode whole = api.get(window + "from/378/" + (SECOND + 1));
    assertEquals(877, whole.at("/window/499/height").intValue());
    assertEquals(878, whole.at("/next/height").intValue());
    String hash = api.get("/espresso/availability/block/1499").path("hash").stringValue(null);
    JsonNode open = api.get(window + "from/hash/" + hash + "/" + (SECOND + 9));
    assertEquals(List.of(1_499, 1_500), heights(open.path("window")));
    assertTrue(open.path("next").isNull());
    assertTrue(api.get(window + "from/0/1").path("prev").isNull());
  }

  @Test
  void aWindowThatMayLackForgottenBlocksIsRefused() throws Exception {
    api.database.housekeeping().retain(Retention.ofBlocks(5));
    for (int height = 3; height <= 65; height++) {
      api.decide(api.chain.next());
    }
    long oldest = api.database.oldest();
    api.error(404, "pruned", api.send(api.request(WINDOW + SECOND + "/" + (SECOND + 1))));
    api.error(
        404, "pruned", api.send(api.request("/espresso/availability/block/0/66/namespace/1")));
    JsonNode window = api.get(WINDOW + "from/" + oldest + "/" + (SECOND + 1));
    assertEquals(66 - oldest, window.path("window").size());
  }

  @Test
  void summariesNameTheNamespacesOfABlock() throws Exception {
    JsonNode summary = api.get("/v0/availability/block/summary/1");
    JsonNode block = api.get("/v0/availability/block/1");
    for (String same : List.of("header", "hash", "size", "num_transactions")) {
      assertEquals(block.path(same), summary.path(same), same);
    }
    assertEquals(block.at("/payload/ns_table"), summary.path("namespaces"));
    assertEquals(2, api.get("/v0/availability/block/summaries/1/3").size());
  }

  @ParameterizedTest
  @CsvSource({
    "availability/stake-table/1, 200, ''",
    "availability/stake-table/9, 404, unknown_height",
    "node/stake-table/1, 200, ''",
    "node/stake-table/2, 404, unknown_epoch",
    "node/stake-table/x, 400, invalid_number"
  })
  void membersAreThereByHeightAndEpoch(String path, int status, String code) throws Exception {
    if (status == 200) {
      assertEquals(SampleChain.GENESIS.committee().size(), api.get("/v0/" + path).size());
    } else {
      api.error(status, code, api.send(api.request("/v0/" + path)));
    }
  }
}
