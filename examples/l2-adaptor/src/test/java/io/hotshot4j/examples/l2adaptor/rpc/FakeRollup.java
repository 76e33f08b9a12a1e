package io.hotshot4j.examples.l2adaptor.rpc;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A rollup node on loopback whose accounts have nonce 5 and one ether, and that notes its calls.
 */
final class FakeRollup implements AutoCloseable {
  private static final ObjectMapper JSON = new ObjectMapper();

  final List<String> called = new CopyOnWriteArrayList<>();
  volatile @Nullable String receipt;
  volatile String balance = "0xde0b6b3a7640000";

  /** What happens after an answer is made and before it is sent. */
  volatile Runnable meanwhile = () -> {};

  private final HttpServer server;

  FakeRollup() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", this::answer);
    server.start();
  }

  URI address() {
    return URI.create("http://127.0.0.1:" + server.getAddress().getPort());
  }

  /** How often a method was called. */
  long asked(String method) {
    return called.stream().filter(method::equals).count();
  }

  private void answer(HttpExchange exchange) throws IOException {
    JsonNode request = JSON.readTree(exchange.getRequestBody());
    JsonNode answer;
    if (request.isArray()) {
      ArrayNode all = JSON.createArrayNode();
      request.forEach(each -> all.add(answerTo(each)));
      answer = all;
    } else {
      answer = answerTo(request);
    }
    meanwhile.run();
    byte[] body = JSON.writeValueAsBytes(answer);
    exchange.sendResponseHeaders(200, body.length);
    exchange.getResponseBody().write(body);
    exchange.close();
  }

  private ObjectNode answerTo(JsonNode request) {
    String method = request.path("method").asString("");
    ObjectNode answer = JSON.createObjectNode();
    answer.set("id", request.get("id"));
    switch (method) {
      case "eth_getTransactionCount" -> answer.put("result", "0x5");
      case "eth_getBalance" -> answer.put("result", balance);
      case "eth_getBlockByNumber" ->
          answer
              .putObject("result")
              .put("baseFeePerGas", "0x3b9aca00")
              .put("gasUsed", "0x1c9c380")
              .put("gasLimit", "0x1c9c380");
      case "eth_getTransactionReceipt" -> answer.put("result", receipt);
      case "eth_getTransactionByHash" -> answer.putNull("result");
      case "eth_estimateGas" -> answer.put("result", "0x5208");
      case "eth_fillTransaction" -> answer.set("result", request.path("params").path(0));
      case "eth_call" ->
          answer.putObject("error").put("code", 3).put("message", "reverted").put("data", "0x1234");
      default -> answer.put("result", "of " + method);
    }
    // Last, so that a test which waits for the call cannot change its answer.
    called.add(method);
    return answer;
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
