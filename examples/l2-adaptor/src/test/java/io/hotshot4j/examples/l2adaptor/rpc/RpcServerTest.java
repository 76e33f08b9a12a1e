package io.hotshot4j.examples.l2adaptor.rpc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.ethereum.internal.http.JsonRpc;
import io.hotshot4j.ethereum.internal.types.SignedTransaction;
import io.hotshot4j.examples.l2adaptor.Rules;
import io.hotshot4j.examples.l2adaptor.Wallet;
import io.hotshot4j.examples.l2adaptor.outbox.Outbox;
import io.hotshot4j.program.internal.http.TrustedProxies;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** What wallets, and others, say over JSON-RPC, and what they are told. */
class RpcServerTest {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final Wallet WALLET = new Wallet(1);

  private final FakeRollup rollup = new FakeRollup();
  private final JsonRpc node = new JsonRpc(rollup.address(), Duration.ofSeconds(10));
  private final Outbox outbox =
      Outbox.open(new SilentHotshot(), node, new FakeProgress(), Optional.empty());
  private final RpcServer server =
      new RpcServer(
          "127.0.0.1",
          0,
          TrustedProxies.NONE,
          new Backend(
              node,
              new Rules(Wallet.CHAIN),
              outbox,
              new FakeProgress(),
              Optional.empty(),
              Optional.empty()));

  RpcServerTest() throws IOException {}

  @AfterEach
  void close() {
    server.close();
    outbox.close();
    rollup.close();
  }

  private HttpResponse<String> post(String body) throws IOException, InterruptedException {
    return HttpClient.newHttpClient()
        .send(
            HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + server.port()))
                .POST(HttpRequest.BodyPublishers.ofString(body))
                .build(),
            HttpResponse.BodyHandlers.ofString());
  }

  private JsonNode ask(String body) throws IOException, InterruptedException {
    HttpResponse<String> response = post(body);
    assertEquals(200, response.statusCode(), response.body());
    return JSON.readTree(response.body());
  }

  private JsonNode call(String method, String parameters) throws IOException, InterruptedException {
    return ask(
        "{\"jsonrpc\":\"2.0\",\"id\":1,\"method\":\""
            + method
            + "\",\"params\":"
            + parameters
            + "}");
  }

  private static String raw(SignedTransaction transaction) {
    return "[\"0x" + transaction.encoded().toHex() + "\"]";
  }

  private static Arguments send(int code, String words, SignedTransaction transaction) {
    return send(code, words, raw(transaction));
  }

  private static Arguments send(int code, String words, String parameters) {
    return Arguments.of(
        code,
        words,
        "{\"id\":1,\"method\":\"eth_sendRawTransaction\",\"params\":" + parameters + "}");
  }

  private static Arguments of(int code, String words, String request) {
    return Arguments.of(code, words, request);
  }

  static Stream<Arguments> refusals() {
    Bytes data = Bytes.wrap(new byte[Rules.MAX_BYTES]);
    return Stream.of(
        of(-32700, "not JSON", ""),
        of(-32700, "not JSON", "hello"),
        of(-32700, "not JSON", "{\"id\":1"),
        of(-32700, "not JSON", "{} {}"),
        of(-32700, "not JSON", "[1, 2"),
        of(-32600, "a request is", "{}"),
        of(-32600, "a request is", "7"),
        of(-32600, "a request is", "null"),
        of(-32600, "a request is", "\"eth_chainId\""),
        of(-32600, "a request is", "{\"id\":1,\"method\":7}"),
        of(-32600, "a request is", "{\"id\":{},\"method\":\"eth_chainId\"}"),
        of(-32600, "a request is", "{\"id\":[1],\"method\":\"eth_chainId\"}"),
        of(-32600, "empty", "[]"),
        of(-32005, "at most 100", "[" + "1,".repeat(100) + "1]"),
        of(-32602, "not a list", "{\"id\":1,\"method\":\"eth_chainId\",\"params\":{\"a\":1}}"),
        of(-32601, "does not exist", "{\"id\":1,\"method\":\"\"}"),
        of(
            -32601,
            "does not exist",
            "{\"id\":1,\"method\":\"eth_sendTransaction\",\"params\":[{}]}"),
        of(-32601, "does not exist", "{\"id\":1,\"method\":\"evm_mine\"}"),
        of(-32601, "does not exist", "{\"id\":1,\"method\":\"anvil_setBalance\"}"),
        of(-32601, "does not exist", "{\"id\":1,\"method\":\"ETH_CHAINID\"}"),
        of(-32601, "does not exist", "{\"id\":1,\"method\":\"eth_sign\"}"),
        of(-32601, "'a?b'", "{\"id\":1,\"method\":\"a\\nb\"}"),
        send(-32602, "one parameter", "[]"),
        send(-32602, "one parameter", "[1]"),
        send(-32602, "one parameter", "[\"0x\", \"0x\"]"),
        send(-32602, "hex digits", "[\"02f8\"]"),
        send(-32602, "hex digits", "[\"0x123\"]"),
        send(-32602, "hex digits", "[\"0xzz\"]"),
        send(-32000, "empty", "[\"0x\"]"),
        send(-32000, "cut short", "[\"0x02f86f\"]"),
        send(-32000, "blob", "[\"0x03f86f\"]"),
        send(-32000, "set-code", "[\"0x04f86f\"]"),
        send(-32000, "type 5", "[\"0x05\"]"),
        send(-32000, "only replay-protected", "[\"0xc9010101808001" + "1b0101\"]"),
        send(-32000, "oversized data", "[\"0x" + "00".repeat(Rules.MAX_BYTES + 1) + "\"]"),
        send(
            -32000, "invalid chain id", WALLET.transfer(1, 5, 2_000_000_000L, 21_000, Bytes.EMPTY)),
        send(
            -32000,
            "intrinsic gas too low",
            WALLET.transfer(Wallet.CHAIN, 5, 2_000_000_000L, 20_999, Bytes.EMPTY)),
        send(-32000, "nonce too low", WALLET.transfer(4)),
        send(-32000, "insufficient funds", WALLET.transfer(5, 1L << 50)),
        // The last block was full, so the next base fee is an eighth higher.
        send(-32000, "less than block base fee", WALLET.transfer(5, 1_124_999_999)),
        send(-32000, "nonce has max value", WALLET.transfer(Long.MAX_VALUE)),
        send(
            -32000,
            "exceeds block gas limit",
            WALLET.transfer(Wallet.CHAIN, 5, 2_000_000_000L, 30_000_001, Bytes.EMPTY)),
        send(
            -32000,
            "oversized",
            WALLET.transfer(Wallet.CHAIN, 5, 2_000_000_000L, 30_000_000, data)));
  }

  @ParameterizedTest
  @MethodSource("refusals")
  void refusalsHaveCodes(int code, String words, String request) throws Exception {
    JsonNode answer = ask(request);
    assertEquals("2.0", answer.path("jsonrpc").asString());
    assertEquals(code, answer.path("error").path("code").intValue(), answer::toString);
    String message = answer.path("error").path("message").asString("");
    assertTrue(message.contains(words), message);
    assertFalse(answer.has("result"), answer::toString);
    assertEquals(0, outbox.size());
  }

  @Test
  void transactionsWaitForHotshot() throws Exception {
    SignedTransaction transaction = WALLET.transfer(5);
    assertEquals(
        transaction.hash().toString(),
        call("eth_sendRawTransaction", raw(transaction)).path("result").asString());
    assertFalse(rollup.called.contains("eth_sendRawTransaction"), "that would go past HotShot");
    String account = "[\"" + WALLET.address() + "\", \"%s\"]";
    assertEquals(
        "0x6",
        call("eth_getTransactionCount", account.formatted("pending")).path("result").asString());
    assertEquals(
        "0x5",
        call("eth_getTransactionCount", account.formatted("latest")).path("result").asString());
    JsonNode pending =
        call("eth_getTransactionByHash", "[\"" + transaction.hash() + "\"]").path("result");
    assertEquals("0x5", pending.path("nonce").asString());
    assertTrue(pending.get("blockHash").isNull());
    assertTrue(
        call("eth_getTransactionByHash", "[\"0x" + "11".repeat(32) + "\"]").get("result").isNull());
    JsonNode again = call("eth_sendRawTransaction", raw(transaction));
    assertEquals(-32000, again.path("error").path("code").intValue());
  }

  @Test
  void refusalsRestOnTheLatestState() throws Exception {
    rollup.balance = "0x0";
    assertTrue(call("eth_sendRawTransaction", raw(WALLET.transfer(5))).has("error"));
    rollup.balance = "0xde0b6b3a7640000";
    SignedTransaction cheapest = WALLET.transfer(5, 1_125_000_000);
    assertTrue(call("eth_sendRawTransaction", raw(cheapest)).has("result"));
  }

  @Test
  void transactionsAreFilledWithThePoolsNonceAndABoundedEstimate() throws Exception {
    call("eth_sendRawTransaction", raw(WALLET.transfer(5)));
    String request = "[{\"from\":\"" + WALLET.address() + "\",%s}]";
    JsonNode filled =
        call("eth_fillTransaction", request.formatted("\"gas\":null,\"mint\":\"0x1\""))
            .path("result");
    assertEquals("0x6", filled.path("nonce").asString());
    assertEquals("0x5208", filled.path("gas").asString());
    assertFalse(filled.has("mint"));
    JsonNode blobs = call("eth_fillTransaction", request.formatted("\"blobs\":[\"0x\"]"));
    assertEquals(-32000, blobs.path("error").path("code").intValue());
    assertEquals(-32602, call("eth_fillTransaction", "[{}]").path("error").path("code").intValue());
  }

  @Test
  void nullParametersAreNone() throws Exception {
    assertEquals("of eth_gasPrice", call("eth_gasPrice", "null").path("result").asString());
  }

  @Test
  void transactionsThatAreExecutedDuringTheQuestionAreKnown() throws Exception {
    SignedTransaction transaction = WALLET.transfer(5);
    call("eth_sendRawTransaction", raw(transaction));
    rollup.meanwhile = () -> outbox.ordered(transaction, Optional.empty());
    JsonNode found =
        call("eth_getTransactionByHash", "[\"" + transaction.hash() + "\"]").path("result");
    assertEquals(transaction.hash().toString(), found.path("hash").asString());
  }

  /** While it waits, no answer says that there is none. */
  @Test
  void receiptsThatAreComingAreWaitedFor() throws Exception {
    SignedTransaction transaction = WALLET.transfer(5);
    call("eth_sendRawTransaction", raw(transaction));
    CompletableFuture<JsonNode> asked =
        CompletableFuture.supplyAsync(() -> {
          try {
            return call("eth_getTransactionReceipt", "[\"" + transaction.hash() + "\"]");
          } catch (IOException | InterruptedException e) {
            throw new AssertionError(e);
          }
        });
    while (rollup.asked("eth_getTransactionReceipt") == 0) {
      Thread.onSpinWait();
    }
    rollup.receipt = "here";
    outbox.ordered(transaction, Optional.empty());
    assertEquals("here", asked.get().path("result").asString());
    assertEquals(2, rollup.asked("eth_getTransactionReceipt"));
  }

  @Test
  void readingGoesToTheRollupNode() throws Exception {
    assertEquals("of eth_gasPrice", call("eth_gasPrice", "[]").path("result").asString());
    JsonNode reverted = call("eth_call", "[{}]").path("error");
    assertEquals(3, reverted.path("code").intValue());
    assertEquals("0x1234", reverted.path("data").asString(), "wallets decode the reason");
    assertTrue(call("eth_accounts", "[]").path("result").isEmpty());
    rollup.close();
    assertEquals(-32002, call("eth_gasPrice", "[]").path("error").path("code").intValue());
    assertEquals(
        -32002,
        call("eth_sendRawTransaction", raw(WALLET.transfer(5)))
            .path("error")
            .path("code")
            .intValue());
  }

  @Test
  void batchesKeepTheirIds() throws Exception {
    JsonNode answers =
        ask(
            "[{\"id\":\"<b>\",\"method\":\"eth_chainId\"},{\"method\":\"eth_gasPrice\"},7,"
                + "{\"id\":null,\"method\":\"eth_chainId\"},{\"id\":1.5,\"method\":\"x\"}]");
    assertEquals(4, answers.size(), answers::toString);
    assertEquals("<b>", answers.get(0).path("id").asString());
    assertEquals("0x" + Long.toHexString(Wallet.CHAIN), answers.get(0).path("result").asString());
    assertTrue(answers.get(1).get("id").isNull());
    assertEquals(-32601, answers.get(3).path("error").path("code").intValue());
    HttpResponse<String> nothing = post("[{\"method\":\"eth_gasPrice\"},{\"method\":\"x\"}]");
    assertEquals(204, nothing.statusCode());
    assertEquals("", nothing.body());
  }

  @Test
  void bodiesHaveABound() throws Exception {
    assertEquals(413, post(" ".repeat(3 << 20)).statusCode());
  }

  /** Each value stands for all parameters, and for each field of a call or filter. */
  @ParameterizedTest
  @ValueSource(
      strings = {"{}", "[[]]", "null", "true", "1.5", "-1", "1e400", "18446744073709551616"})
  void noMethodFailsOnAValueOfAnotherType(String value) throws Exception {
    String fields =
        Stream.of(
                "address",
                "topics",
                "fromBlock",
                "toBlock",
                "blockHash",
                "blockNumber",
                "from",
                "gas")
            .map(name -> "\"" + name + "\":" + value)
            .collect(Collectors.joining(",", "{", "}"));
    String methods =
        """
        sendRawTransaction getTransactionCount fillTransaction getTransactionByHash
        getTransactionReceipt getBlockByNumber getBalance getStorageAt feeHistory getProof call
        estimateGas getLogs newFilter getFilterChanges getFilterLogs uninstallFilter subscribe\
        """;
    StringJoiner batch = new StringJoiner(",", "[", "]");
    for (String method : methods.split("\\s")) {
      for (String each : List.of(value, fields)) {
        batch.add(
            "{\"id\":\"%s\",\"method\":\"eth_%1$s\",\"params\":[%s,%2$s,%2$s]}"
                .formatted(method, each));
      }
    }
    JsonNode answers = ask(batch.toString());
    assertEquals(36, answers.size());
    for (JsonNode answer : answers) {
      assertTrue(answer.at("/error/code").asInt() != RpcError.INTERNAL, answer::toString);
    }
  }
}
