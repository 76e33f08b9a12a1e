package io.hotshot4j.examples.l2adaptor.rpc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.StringNode;

/** What reaches the rollup node when wallets read, and what they get back. */
class ReadingMethodsTest {
  private final FakeChain chain = new FakeChain();
  private final AtomicLong finalizedUntil = new AtomicLong(2);
  private final ReadingMethods reading = chain.reading(Optional.of(finalizedUntil::get));

  ReadingMethodsTest() throws IOException {
    chain.growTo(10);
  }

  @AfterEach
  void close() {
    chain.close();
  }

  private JsonNode call(String method, String parameters) throws IOException, RpcError {
    return reading.call(method, FakeChain.json(parameters));
  }

  private int refusal(String method, String parameters) {
    return assertThrows(RpcError.class, () -> call(method, parameters))
        .body()
        .path("code")
        .intValue(0);
  }

  private static List<String> blocks(JsonNode logs) {
    return logs.findValuesAsString("blockNumber");
  }

  @Test
  void everyBlockParameterIsTranslated() throws Exception {
    Map<String, String> places =
        Map.of(
            "eth_getBlockReceipts", "[%s]",
            "eth_getBlockTransactionCountByNumber", "[%s]",
            "eth_getTransactionByBlockNumberAndIndex", "[%s, '0x0']",
            "eth_getBalance", "['a', %s]",
            "eth_getCode", "['a', {'blockNumber': %s}]",
            "eth_getTransactionCount", "['a', %s]",
            "eth_getStorageAt", "['a', '0x0', %s]",
            "eth_getProof", "['a', [], %s]",
            "eth_feeHistory", "['0x1', %s, []]",
            "eth_call", "[{}, %s]");
    Map<String, String> tags =
        Map.of("'safe'", "'latest'", "'Pending'", "'latest'", "'finalized'", "'0x4'");
    for (var place : places.entrySet()) {
      for (var tag : tags.entrySet()) {
        assertEquals(
            FakeChain.json(place.getValue().formatted(tag.getValue())),
            call(place.getKey(), place.getValue().formatted(tag.getKey())),
            place.getKey());
      }
    }
    assertEquals(
        "latest", call("eth_estimateGas", "[{}]").path(1).asString(), "anvil's is pending");
    assertTrue(call("eth_getTransactionByHash", "['0x1']").isNull(), "not yet in a block");
  }

  @Test
  void withoutL1FinalizedIsLatest() throws Exception {
    JsonNode asked =
        chain.reading(Optional.empty()).call("eth_getCode", FakeChain.json("['a', 'finalized']"));
    assertEquals("latest", asked.path(1).asString());
  }

  @Test
  void gasIsCappedHoweverItIsGiven() throws Exception {
    for (String method : List.of("eth_call", "eth_createAccessList")) {
      for (String parameters :
          List.of(
              "[{'gas': '0xffffffffffffffffff'}]",
              "[{'gas': 3000000000}]",
              "[{'gasLimit': '0xb2d05e00'}]",
              "[{}, 'latest', {}, {'gasLimit': '0xb2d05e00'}]")) {
        assertEquals(FakeChain.json("{'gas': '0x2faf080'}"), call(method, parameters).path(0));
      }
    }
    assertEquals("0x5208", call("eth_call", "[{'gas': '0x5208'}]").at("/0/gas").asString());
    assertEquals(-32602, refusal("eth_call", "[{'gas': '3000000000'}]"));
    assertEquals(-32602, refusal("eth_call", "[[]]"));
  }

  @Test
  void largeEstimatesAreSearchedWithSeparateCalls() throws Exception {
    chain.neededGas = 9_000_000;
    long estimate = Long.decode(call("eth_estimateGas", "[{}]").asString(""));
    assertTrue(estimate >= 9_000_000 && estimate < 9_150_000, "estimate " + estimate);
    assertEquals(
        List.of("0x1e8480"),
        chain.requests.stream()
            .filter(request -> request.path("method").asString("").equals("eth_estimateGas"))
            .map(request -> request.at("/params/0/gas").asString(""))
            .toList());
    chain.neededGas = 31_000_000;
    assertEquals(-32603, refusal("eth_estimateGas", "[{}]"), "more than a block has");
  }

  @Test
  void logRangesAreResolvedAndLimited() throws Exception {
    assertEquals(
        List.of("0x3", "0x4"),
        blocks(call("eth_getLogs", "[{'fromBlock': '0x3', 'toBlock': 'finalized'}]")));
    assertEquals(
        List.of("0xa"),
        blocks(call("eth_getLogs", "[{'fromBlock': 'safe', 'toBlock': '0xffffffff'}]")));
    assertEquals(-32602, refusal("eth_getLogs", "[{'fromBlock': '0x3', 'toBlock': '0x2'}]"));
    assertEquals(-32602, refusal("eth_getLogs", "[{'topics': ['0x12']}]"));
    chain.growTo(Filters.MAX_RANGE);
    assertEquals(-32005, refusal("eth_getLogs", "[{'fromBlock': 'earliest'}]"));
  }

  @Test
  void filtersReturnEachChangeOnce() throws Exception {
    String finalized = "[" + call("eth_newFilter", "[{'toBlock': 'finalized'}]") + "]";
    String heads = "[" + call("eth_newBlockFilter", "[]") + "]";
    String pending = "[" + call("eth_newPendingTransactionFilter", "[]") + "]";
    chain.growTo(12);
    assertEquals(List.of(), blocks(call("eth_getFilterChanges", finalized)));
    finalizedUntil.set(3);
    reading.filters().accepted("0xab");
    assertEquals(List.of("0x5", "0x6"), blocks(call("eth_getFilterChanges", finalized)));
    assertEquals(FakeChain.json("['0xb', '0xc']"), call("eth_getFilterChanges", heads));
    assertEquals(FakeChain.json("['0xab']"), call("eth_getFilterChanges", pending));
    for (String id : List.of(finalized, heads, pending)) {
      assertEquals(FakeChain.json("[]"), call("eth_getFilterChanges", id));
      assertTrue(call("eth_uninstallFilter", id).asBoolean());
      assertEquals(-32000, refusal("eth_getFilterChanges", id));
    }
  }

  @Test
  void topicsMatchByPosition() throws Exception {
    String a = "'0x" + "a".repeat(64) + "'";
    String b = "'0x" + "b".repeat(64) + "'";
    JsonNode log = FakeChain.json("{'topics': [" + a + ", " + b + "]}");
    Map<String, Boolean> filters =
        Map.of(
            "[]",
            true,
            "[A]",
            true,
            "[null, B]",
            true,
            "[[B, A], []]",
            true,
            "[B]",
            false,
            "[A, B, null]",
            false);
    for (var filter : filters.entrySet()) {
      String topics = filter.getKey().replace("A", a).replace("B", b);
      assertEquals(
          filter.getValue(),
          LogFilter.parse(FakeChain.json("{'topics': " + topics + "}")).matches(log),
          filter.getKey());
    }
  }

  @Test
  void aRestartedNodeIsNotShownUntilItHasAllBlocks() throws Exception {
    assertFalse(call("eth_syncing", "[]").isObject());
    chain.head = 0;
    assertEquals(-32002, refusal("eth_getBalance", "['a']"), "before the feed notices");
    chain.growTo(3);
    assertEquals(-32002, refusal("eth_blockNumber", "[]"));
    assertEquals(
        FakeChain.json("{'startingBlock': '0x0', 'currentBlock': '0x3', 'highestBlock': '0xa'}"),
        call("eth_syncing", "[]"));
    chain.growTo(10);
    assertEquals("0xa", call("eth_blockNumber", "[]").asString());
    chain.progress.problem = "no HotShot node answers";
    assertTrue(call("eth_syncing", "[]").isObject());
    assertEquals("0xa", call("eth_blockNumber", "[]").asString(), "the last known state");
  }

  @Test
  void aBatchStopsWhenItsResponsesAreTooLong() throws Exception {
    JsonNode large = StringNode.valueOf("x".repeat(9 << 20));
    byte[] batch =
        ("[" + "{\"id\":1,\"method\":\"a\"},".repeat(2) + "{\"id\":3,\"method\":\"a\"}]")
            .getBytes(StandardCharsets.UTF_8);
    String answers = Requests.answer(batch, (_, _) -> large).orElseThrow();
    assertTrue(answers.contains("\"id\":3,\"error\":{\"code\":-32005"));
  }
}
