package io.hotshot4j.examples.l2adaptor.process;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.hotshot4j.support.internal.http.JsonRpc;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;

/** Stands before L1 and does to its answers what providers do. */
final class FaultyProvider implements AutoCloseable {
  private static final ObjectMapper JSON = new ObjectMapper();

  /** What is wrong with it. */
  enum Fault {
    NONE,
    /** It takes requests and never answers. */
    SILENT,
    /** It says that there were too many requests. */
    LIMITED,
    /** It tells how contracts were ten blocks ago. */
    STALE,
    /** It says that the contract has everything. */
    LYING
  }

  volatile Fault fault = Fault.NONE;

  /** If above zero, it says that a contract of phase I goes on with this height. */
  volatile long ahead;

  /** The most blocks that it searches for events in one request. */
  volatile long maxLogBlocks = Long.MAX_VALUE;

  /** Whether it leaves out the first event of each response. */
  volatile boolean omitsAnEvent;

  /** The number of contract reads so far. */
  final AtomicInteger reads = new AtomicInteger();

  private final JsonRpc chain;
  private final HttpServer server;
  private final ExecutorService threads = Executors.newCachedThreadPool();

  FaultyProvider(JsonRpc chain) throws IOException {
    this.chain = chain;
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.setExecutor(threads);
    server.createContext("/", this::answer);
    server.start();
  }

  URI address() {
    return URI.create("http://127.0.0.1:" + server.getAddress().getPort());
  }

  private void answer(HttpExchange exchange) throws IOException {
    ObjectNode request = (ObjectNode) JSON.readTree(exchange.getRequestBody());
    boolean isRead = request.path("method").asText().equals("eth_call");
    reads.addAndGet(isRead ? 1 : 0);
    if (fault == Fault.SILENT) {
      return; // The connection stays open.
    }
    if (fault == Fault.LIMITED) {
      exchange.sendResponseHeaders(429, -1);
      exchange.close();
      return;
    }
    if (isRead && fault == Fault.STALE) {
      long head = chain.call("eth_blockNumber").counter();
      ((ArrayNode) request.get("params")).set(1, "0x" + Long.toHexString(Math.max(1, head - 10)));
    }
    JsonNode answer = forward(request);
    String result = answer.path("result").asText();
    if (isRead && fault == Fault.LYING && result.length() > 60) {
      ((ObjectNode) answer)
          .put("result", "0x" + "00".repeat(28) + "7fffffff" + result.substring(66));
    }
    if (isRead && ahead > 0 && result.length() == 2 + 128) {
      ((ObjectNode) answer).put("result", "0x%064x%064x".formatted(ahead, 0));
    }
    if (request.path("method").asText().equals("eth_getLogs")) {
      limitEvents(request.at("/params/0"), (ObjectNode) answer);
    }
    byte[] body = JSON.writeValueAsBytes(answer);
    exchange.sendResponseHeaders(200, body.length);
    exchange.getResponseBody().write(body);
    exchange.close();
  }

  private void limitEvents(JsonNode filter, ObjectNode answer) {
    long from = Long.decode(filter.path("fromBlock").asText());
    if (Long.decode(filter.path("toBlock").asText()) - from >= maxLogBlocks) {
      answer.remove("result");
      answer.putObject("error").put("code", -32005).put("message", "too many blocks");
    } else if (omitsAnEvent) {
      ((ArrayNode) answer.get("result")).remove(0);
    }
  }

  @Override
  public void close() {
    server.stop(0);
    threads.shutdownNow();
  }

  private JsonNode forward(JsonNode request) throws IOException {
    return JSON.readTree(chain.post(JSON.writeValueAsBytes(request)).body());
  }
}
