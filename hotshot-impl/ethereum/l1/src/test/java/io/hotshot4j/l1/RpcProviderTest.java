package io.hotshot4j.l1;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.ethereum.internal.http.Http;
import io.hotshot4j.ethereum.internal.http.JsonRpc;
import io.hotshot4j.ethereum.internal.l1.L1Client;
import io.hotshot4j.ethereum.internal.l1.L1Header;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.support.internal.json.Json;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The codes and texts of errors are those that {@link RpcProvider} lists. */
@Timeout(60)
class RpcProviderTest {
  private static final String SECRET = "made-up-api-key";
  private static final String INBOX = "0x" + "12".repeat(20);
  private static final String HASH = "ab".repeat(32);
  private static final String SENDER = "5e".repeat(20);
  private static final int LIMIT = 256 << 10;

  private final HttpServer server =
      HttpServer.create(new InetSocketAddress(InetAddress.getByName("127.0.0.1"), 0), 0);
  private final Http http = new Http("rpc-provider-test", LIMIT);
  private final Queue<String> answers = new ConcurrentLinkedQueue<>();
  private final List<Json> requests = new CopyOnWriteArrayList<>();
  private final RpcProvider provider;
  private volatile int status = 200;

  RpcProviderTest() throws IOException {
    server.createContext(
        "/",
        exchange -> {
          try (exchange) {
            Json request = Json.parse("the request", exchange.getRequestBody().readAllBytes());
            requests.add(request);
            String body = "{'id':" + request.field("id").integer() + "," + answers.remove() + "}";
            exchange.getResponseHeaders().set("Connection", "close");
            exchange.sendResponseHeaders(status, 0);
            exchange.getResponseBody().write(body.replace('\'', '"').getBytes(UTF_8));
          }
        });
    server.start();
    URI url = URI.create("http://127.0.0.1:" + server.getAddress().getPort() + "/v3/" + SECRET);
    JsonRpc rpc = new JsonRpc(http, url, Duration.ofMinutes(1), L1Client.ACCESS);
    provider = new RpcProvider(rpc, EthereumAddress.parse(INBOX));
  }

  @AfterEach
  void close() {
    http.close();
    server.stop(0);
  }

  @Test
  void readsTheTermsOfAnInboxAndOfABridge() throws IOException {
    List.of(
            HASH,
            word(4),
            word(0),
            HASH,
            word(1),
            "00".repeat(12) + SENDER,
            word(60),
            word(9),
            word(3))
        .forEach(digits -> answers.add(result(digits)));

    Provider.Terms inbox = provider.terms();
    assertEquals(Hash.of(Bytes.ofHex(HASH).toByteArray()), inbox.genesis());
    assertEquals(4, inbox.step());
    assertEquals(Optional.empty(), inbox.bridge());
    L1Bridge bridge = provider.terms().bridge().orElseThrow();
    assertEquals(SENDER, bridge.exit().toHex());
    assertEquals(60, bridge.window().toSeconds());
    assertEquals("00".repeat(19) + "09", bridge.lightClient().toHex());
    assertEquals(3, provider.queue().next());
  }

  @Test
  void readsABlockAndIgnoresItsOtherFields() throws IOException {
    answers.add(block("'0x1f'", "'0x" + HASH + "'", "'0x64','transactions':[],'new':{}"));

    L1Block block = provider.block(31);

    assertEquals(List.of(31L, 100L), List.of(block.number(), block.timeSeconds()));
    assertEquals(Hash.of(Bytes.ofHex(HASH).toByteArray()), block.hash());
    assertEquals("0x1f", requests.getFirst().field("params").items().getFirst().text());
  }

  @Test
  void readsTheLargestBatchAtLatestWithinErigonsLimit() throws IOException {
    String answer = string("10" + message(-1, Long.MAX_VALUE, 4096).repeat(16));
    answers.add(result(answer));

    List<L1Message> messages = provider.read(7, 12);

    assertEquals(16, messages.size());
    L1Message last = messages.get(15);
    assertEquals(
        List.of(22L, -1L, Long.MAX_VALUE), List.of(last.index(), last.namespace(), last.gwei()));
    assertEquals(66_272, answer.length() / 2);
    List<Json> parameters = requests.getFirst().field("params").items();
    assertEquals("0x9a22228d" + word(7) + word(12), parameters.get(0).field("data").text());
    assertEquals(INBOX, parameters.get(0).field("to").text());
    assertEquals("latest", parameters.get(1).text());
  }

  @ParameterizedTest(name = "{0}: {1}, {3}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          Geth       | finalized | -32000 | finalized block not found      |        | consensus client
          Besu       | finalized | -39001 | Unknown block                  |        | consensus client
          Nethermind | finalized | -39001 | Unknown block error            |        | consensus client
          Geth       | block     | 4444   | pruned history unavailable     |        | not pruned
          Erigon     | block     | -32000 | old data not available due to pruning | | not pruned
          Geth       | read      | 3      | execution reverted             | 0x12ab | deployment
          Besu       | read      | 3      | Execution reverted             | 0x12ab | deployment
          Nethermind | read      | -32015 | VM execution error.            | revert | deployment
          Geth       | terms     | 3      | execution reverted             | 0x     | not an inbox
          Geth       | read      | -32000 | out of gas                     |        | million gas
          Besu       | read      | -32000 | not completed due to an exception | Out of gas | million gas
          Reth       | read      | -32003 | out of gas: gas required exceeds: 9 |   | million gas
          Erigon     | read      | -32000 | exceeding --rpc.returndata.limit 9 |    | 70 kB
          """)
  void addsAdviceToAClientsError(
      String client, String request, int code, String text, String data, String advice) {
    String problem = failure(error(code, text, data), request).toString();

    assertTrue(problem.contains(text) && problem.contains(advice), client + ": " + problem);
  }

  @Test
  void explainsEmptyAnswers() {
    assertTrue(failure("'result':null", "finalized").toString().contains("consensus client"));
    assertTrue(failure("'result':null", "block").toString().contains("not pruned"));
    assertTrue(failure(result(""), "terms").toString().contains("no contract at " + INBOX));
  }

  @Test
  void addsNoAdviceToOtherErrors() {
    for (String request : List.of("finalized", "block", "read", "terms", "count")) {
      String problem = failure(error(-32005, "too many requests", ""), request).toString();
      assertTrue(problem.endsWith("error -32005: too many requests"), problem);
    }
  }

  @Test
  void hidesTheKeyThatAnErrorQuotes() {
    for (String request : List.of("finalized", "block", "read", "terms", "count")) {
      failure(error(3, "reverted or pruned for " + SECRET, "/v3/" + SECRET), request);
      failure("'result':'" + SECRET + "'", request);
      failure("'error':'" + SECRET + "'", request);
      failure(SECRET, request);
    }
    status = 401;
    assertTrue(failure(error(1, SECRET, ""), "count").toString().contains("API key"));
  }

  @Test
  void rejectsMalformedBlocks() {
    String hash = "'0x" + HASH + "'";
    for (String answer :
        List.of(
            block("'0x6'", hash, "'0x1'"),
            block("null", hash, "'0x1'"),
            block("'0x5'", "null", "'0x1'"),
            block("'0x5'", "'0xab'", "'0x1'"),
            block("'0x5'", hash, "'0x8000000000000000'"),
            block("'0x5'", hash, "'0x-1'"),
            block("'0x5'", hash, "'" + SECRET + "'"),
            "'result':[]")) {
      assertTrue(Provider.isMalformed(failure(answer, "block")), answer);
    }
  }

  @Test
  void anAnswerThatIsNotJsonRpcIsMalformed() {
    for (String answer : List.of("junk", "'other':1", "'error':{'code':'x'}")) {
      assertTrue(Provider.isMalformed(failure(answer, "block")), answer);
      assertTrue(Provider.isMalformed(failure(answer, "count")), answer);
    }
  }

  @Test
  void rejectsMalformedMessages() {
    String one = "01" + message(1, 0, 3);
    for (String digits :
        List.of(
            "f",
            word(32),
            word(64) + string(one).substring(64),
            word(32) + word(Long.MAX_VALUE),
            word(32) + "ff".repeat(32),
            word(32) + word(one.length() / 2) + one,
            string(one) + word(0),
            string(""),
            string(one + "00"),
            string("02" + message(1, 0, 3)),
            string("11" + message(1, 0, 3).repeat(17)),
            string("01" + message(1, 0, 0)),
            string("01" + message(1, 0, 4097)),
            string("01" + message(1, -1, 3)),
            string("01" + SENDER + "00".repeat(16) + "ffffffff"))) {
      assertTrue(Provider.isMalformed(failure(result(digits), "read")), digits);
    }
  }

  @Test
  void onlyLogsAndWholeBlocksMayExceedFourMebibytes() throws IOException {
    String large = "'result':true" + " ".repeat(4 << 20);
    answers.addAll(List.of(large, large, large));
    try (L1Client l1 = L1Client.open(List.of(provider.rpc().server()))) {
      assertTrue(l1.call("eth_getLogs").isTrue());
      assertTrue(l1.call("eth_getBlockByNumber", "latest", true).isTrue());
      String message = assertThrows(IOException.class, l1::finalized).toString();
      assertTrue(message.contains("exceeds the limit of 4194304 bytes"), message);
    }
  }

  @Test
  void rejectsMalformedNumbers() {
    for (String digits : List.of("01", word(-1), "01" + "00".repeat(31), word(1) + "00")) {
      assertTrue(Provider.isMalformed(failure(result(digits), "count")), digits);
    }
    answers.add(result(HASH));
    assertTrue(Provider.isMalformed(failure(result(word(0)), "terms")));
  }

  @Test
  void limitsTheSizeOfAnswersAndOfTheirQuotes() throws IOException {
    assertTrue(failure(result("00".repeat(LIMIT)), "read").toString().length() < 300);
    assertTrue(failure(error(3, "revert\\n".repeat(9999), ""), "read").toString().length() < 1000);

    answers.add(result(word(9)));
    assertEquals(9, provider.queue().count());
  }

  private IOException failure(String answer, String request) {
    answers.add(answer);
    Executable call =
        switch (request) {
          case "finalized" -> () -> L1Header.read(provider.rpc(), L1Header.FINALIZED);
          case "block" -> () -> provider.block(5);
          case "read" -> () -> provider.read(0, 5);
          case "terms" -> provider::terms;
          default -> provider.queue()::count;
        };
    IOException failure = assertThrows(IOException.class, call, answer);
    StringWriter trace = new StringWriter();
    failure.printStackTrace(new PrintWriter(trace));
    assertFalse(trace.toString().contains(SECRET), trace::toString);
    assertFalse(failure.toString().contains("\n"), failure::toString);
    return failure;
  }

  private static String error(int code, String text, String data) {
    String more = data == null || data.isEmpty() ? "" : ",'data':'" + data + "'";
    return "'error':{'code':" + code + ",'message':'" + text + "'" + more + "}";
  }

  private static String block(String number, String hash, String time) {
    return "'result':{'number':" + number + ",'hash':" + hash + ",'timestamp':" + time + "}";
  }

  private static String message(long namespace, long gwei, int length) {
    return SENDER + "%016x%016x%08x".formatted(namespace, gwei, length) + "d0".repeat(length);
  }

  private static String string(String digits) {
    String padding = "0".repeat(Math.floorMod(-digits.length(), 64));
    return word(32) + word(digits.length() / 2) + digits + padding;
  }

  private static String word(long number) {
    return "%064x".formatted(number);
  }

  private static String result(String digits) {
    return "'result':'0x" + digits + "'";
  }
}
