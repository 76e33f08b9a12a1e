package io.hotshot4j.examples.sequencer.http;

import static io.hotshot4j.query.SampleChain.transaction;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Transaction;
import java.util.List;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

class ExplorerApiTest {
  private static final String BASE = "/v0/explorer/";

  private final ApiFixture api = new ApiFixture();
  private final Transaction large = transaction(-1, "d");

  @BeforeEach
  void decide() {
    api.decide(api.chain.next(transaction(1, "a"), transaction(2, "b")));
    api.decide(api.chain.next());
    api.decide(api.chain.next(transaction(2, "c"), large));
  }

  @AfterEach
  void close() {
    api.close();
  }

  private List<String> column(String path, String list, String name) throws Exception {
    return StreamSupport.stream(api.get(BASE + path).at(list).spliterator(), false)
        .map(line -> line.path(name).asString(""))
        .toList();
  }

  private List<String> heights(String path) throws Exception {
    return column(path, "/block_summaries", "height");
  }

  private List<String> namespaces(String path) throws Exception {
    return column(path, "/transaction_summaries", "namespace_text");
  }

  @Test
  void blocksAndTransactionsComeTheLatestFirst() throws Exception {
    assertEquals(List.of("3", "2"), heights("blocks/latest/2"));
    assertEquals(List.of("2", "1", "0"), heights("blocks/2/100"));
    String most = "18446744073709551615";
    assertEquals(List.of(most, "2", "2", "1"), namespaces("transactions/latest/9"));
    assertEquals(List.of("2", "1"), namespaces("transactions/from/2/0/9"));
    assertEquals(List.of("2", "2"), namespaces("transactions/latest/9/namespace/2"));
    assertEquals(List.of("2"), namespaces("transactions/from/3/1/9/block/3/").subList(1, 2));
    JsonNode page = api.get(BASE + "transactions/latest/2");
    assertEquals("{\"height\":1,\"offset\":1}", page.path("next").toString());
    assertEquals(List.of("2", "1"), namespaces("transactions/from/1/1/2"));
  }

  @Test
  void theSummaryHasWhatAFirstPageShows() throws Exception {
    JsonNode summary = api.get(BASE + "explorer-summary").path("explorer_summary");
    assertEquals(
        "{\"blocks\":3,\"transactions\":4,\"rollups\":3}",
        summary.path("genesis_overview").toString());
    assertEquals(3, summary.at("/latest_block/height").intValue());
    assertEquals(4, summary.path("latest_blocks").size());
    assertEquals(4, summary.path("latest_transactions").size());
    assertEquals("[1,2,3]", summary.at("/histograms/block_heights").toString());
    assertEquals("[2,0,2]", summary.at("/histograms/block_transactions").toString());
    assertEquals(0.001, summary.at("/histograms/block_time/2").doubleValue());
  }

  @Test
  void searchFindsWhatANumberOrAHashStandsFor() throws Exception {
    JsonNode two = api.get(BASE + "search/2").path("search_results");
    assertEquals(2, two.at("/blocks/0/height").intValue());
    assertEquals("2", two.at("/namespaces/0/namespace_text").stringValue());
    assertEquals(3, two.at("/namespaces/0/latest_height").intValue());
    JsonNode header = api.get("/v0/availability/header/3");
    String leaf = api.get("/v0/availability/leaf/3").at("/leaf/commitment").stringValue(null);
    for (String hash : List.of(leaf, header.path("payload_commitment").stringValue(null))) {
      assertEquals(
          3, api.get(BASE + "search/" + hash).at("/search_results/blocks/0/height").intValue());
    }
    JsonNode found = api.get(BASE + "search/" + large.hash()).path("search_results");
    assertEquals(1, found.at("/transactions/0/offset").intValue());
    assertEquals(large.hash().toString(), found.at("/transactions/0/hash").stringValue());
    assertEquals(0, found.path("blocks").size());
    for (String nothing : List.of("99", "99999999999999999999", "0x" + "1".repeat(64))) {
      assertEquals(
          "{\"blocks\":[],\"transactions\":[],\"namespaces\":[]}",
          api.get(BASE + "search/" + nothing).path("search_results").toString());
    }
  }

  @ParameterizedTest
  @CsvSource({
    "blocks/latest/0, 400, invalid_range, 1 to 100",
    "blocks/latest/101, 400, invalid_range, 1 to 100",
    "blocks/9/1, 404, unknown_height, height 9",
    "transactions/latest/x, 400, invalid_number, limit",
    "transactions/from/9/0/1, 404, unknown_height, height 9",
    "transactions/latest/1/block/9, 404, unknown_height, height 9",
    "transactions/latest/1/namespace/-1, 400, invalid_number, namespace",
    "search/foo, 400, invalid_query, foo"
  })
  void badInputIsNamed(String path, int status, String code, String word) throws Exception {
    String message = api.error(status, code, api.send(api.request(BASE + path)));
    assertTrue(message.contains(word), message);
  }
}
