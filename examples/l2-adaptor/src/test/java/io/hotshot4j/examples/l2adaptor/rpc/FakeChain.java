package io.hotshot4j.examples.l2adaptor.rpc;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.hotshot4j.ethereum.internal.http.JsonRpc;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.LongSupplier;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A rollup node with one log in each block, whose address is the block's number modulo 2. Methods
 * that it does not know return their parameters, so that a test sees what reached the node.
 */
final class FakeChain implements AutoCloseable {
  static final ObjectMapper JSON = new ObjectMapper();

  final FakeProgress progress = new FakeProgress();
  final List<JsonNode> requests = new CopyOnWriteArrayList<>();
  volatile long head;
  volatile long neededGas;

  /** Whether every account has nonce 5 and one ether. */
  volatile boolean hasAccounts;

  private final HttpServer server;

  FakeChain() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", this::answer);
    server.start();
  }

  /** Parses JSON that has single quotes. */
  static JsonNode json(String text) throws IOException {
    return JSON.readTree(text.replace('\'', '"'));
  }

  static String address(long number) {
    return "0x%040x".formatted(number);
  }

  JsonRpc client() {
    return new JsonRpc(
        URI.create("http://127.0.0.1:" + server.getAddress().getPort()), Duration.ofSeconds(30));
  }

  /** Returns reading methods that do not wait for a node that is behind. */
  ReadingMethods reading(Optional<LongSupplier> finalizedUntil) {
    return new ReadingMethods(
        client(), 7, progress, new SyncState(progress, Duration.ZERO), finalizedUntil);
  }

  void growTo(long block) {
    head = block;
    progress.moveTo(block);
  }

  private void answer(HttpExchange exchange) throws IOException {
    ArrayNode answers = JSON.createArrayNode();
    for (JsonNode request : JSON.readTree(exchange.getRequestBody())) {
      requests.add(request);
      ObjectNode answer = answers.addObject().set("id", request.path("id"));
      JsonNode gas = request.at("/params/0/gas");
      if (gas.isString() && Long.decode(gas.asString("")) < neededGas) {
        answer.putObject("error").put("code", -32603).put("message", "out of gas");
      } else {
        answer.set("result", result(request.path("method").asString(""), request.path("params")));
      }
    }
    byte[] body = JSON.writeValueAsBytes(answers);
    exchange.getResponseHeaders().add("Connection", "close"); // Avoids a delayed acknowledgement.
    exchange.sendResponseHeaders(200, body.length);
    exchange.getResponseBody().write(body);
    exchange.close();
  }

  private JsonNode result(String method, JsonNode parameters) {
    JsonNode first = parameters.path(0);
    return switch (method) {
      case "eth_getTransactionCount" -> hasAccounts ? Values.hex(5) : parameters;
      case "eth_getBalance" -> hasAccounts ? Values.hex(1_000_000_000_000_000_000L) : parameters;
      case "eth_blockNumber" -> Values.hex(head);
      case "eth_getTransactionByHash" -> JSON.createObjectNode().putNull("blockHash");
      case "eth_getBlockByNumber" ->
          JSON.createObjectNode()
              .put("number", first.asString(""))
              .put("hash", first.asString(""))
              .put("gasLimit", "0x1c9c380")
              .put("gasUsed", "0x0")
              .put("baseFeePerGas", "0x1");
      case "eth_getLogs" -> {
        ArrayNode logs = JSON.createArrayNode();
        long last = Long.decode(first.path("toBlock").asString(""));
        for (long block = Long.decode(first.path("fromBlock").asString(""));
            block <= last;
            block++) {
          logs.addObject().put("address", address(block % 2)).set("blockNumber", Values.hex(block));
        }
        yield logs;
      }
      default -> parameters;
    };
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
