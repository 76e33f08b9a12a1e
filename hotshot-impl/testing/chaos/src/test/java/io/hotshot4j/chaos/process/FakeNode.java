package io.hotshot4j.chaos.process;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.hotshot4j.chaos.history.Transactions;
import io.hotshot4j.harness.NodeApi;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.Set;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** Answers like a sequencer, and decides and is ready only when a test says so. */
final class FakeNode implements AutoCloseable {
  private static final ObjectMapper JSON = new ObjectMapper();

  private final HttpServer server;
  private final Set<String> accepted = new LinkedHashSet<>();
  private final Set<String> decided = new LinkedHashSet<>();
  private boolean ready = true;

  FakeNode() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", this::answer);
    server.start();
  }

  NodeApi api() {
    return new NodeApi(1, "127.0.0.1", server.getAddress().getPort(), Duration.ofMinutes(1));
  }

  synchronized void decide() {
    decided.addAll(accepted);
    accepted.clear();
  }

  synchronized void forget() {
    accepted.clear();
  }

  synchronized void ready(boolean isReady) {
    ready = isReady;
  }

  private synchronized void answer(HttpExchange exchange) throws IOException {
    String path = exchange.getRequestURI().getPath();
    String hash = path.substring(path.lastIndexOf('/') + 1);
    int status = 200;
    String body = "\"fine\"";
    if (path.equals("/v0/submit/submit")) {
      JsonNode sent = JSON.readTree(exchange.getRequestBody());
      String given =
          Transactions.hash(
              sent.path("namespace").longValue(0), sent.path("payload").binaryValue());
      accepted.add(given);
      body = "\"" + given + "\"";
    } else if (path.equals("/readyz")) {
      status = ready ? 200 : 503;
      body = "{\"message\": \"waiting for " + decided.size() + " things\"}";
    } else if (path.endsWith("/count")) {
      body = "" + decided.size();
    } else {
      status = decided.contains(hash) ? 200 : 404;
      body = "{\"block_height\": 1, \"block_hash\": \"0x1\", \"index\": 0}";
    }
    byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
    exchange.sendResponseHeaders(status, bytes.length);
    exchange.getResponseBody().write(bytes);
    exchange.close();
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
