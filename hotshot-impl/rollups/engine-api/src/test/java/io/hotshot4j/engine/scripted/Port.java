package io.hotshot4j.engine.scripted;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;

/** A JSON-RPC listener on the loopback interface that can be closed and opened again. */
final class Port {
  static {
    // The server writes header and body separately, which costs 40 ms with Nagle's algorithm.
    System.setProperty("sun.net.httpserver.nodelay", "true");
  }

  private final Executor executor;
  private final Function<HttpExchange, Optional<String>> guard;
  private final Function<Call, Answer> methods;
  private int number;
  private @Nullable HttpServer server;

  /** The guard says why a request is unauthorized, if it is. */
  Port(
      Executor executor,
      Function<HttpExchange, Optional<String>> guard,
      Function<Call, Answer> methods) {
    this.executor = executor;
    this.guard = guard;
    this.methods = methods;
  }

  synchronized URI url() {
    return URI.create("http://127.0.0.1:" + number);
  }

  synchronized void open() {
    if (server != null) {
      return;
    }
    try {
      HttpServer opened =
          HttpServer.create(new InetSocketAddress(InetAddress.getByName("127.0.0.1"), number), 0);
      opened.setExecutor(executor);
      opened.createContext("/", this::serve);
      opened.start();
      number = opened.getAddress().getPort();
      server = opened;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  synchronized void close() {
    if (server != null) {
      server.stop(0);
      server = null;
    }
  }

  /** The server closes the connection if this throws. */
  private void serve(HttpExchange exchange) throws IOException {
    JsonNode request = Json.MAPPER.readTree(exchange.getRequestBody().readAllBytes());
    Answer answer =
        guard.apply(exchange).map(why -> Answer.http(401, why)).orElseGet(() -> answer(request));
    if (answer.httpStatus() == 0) {
      throw new IOException("no answer");
    }
    byte[] body = answer.body().getBytes(UTF_8);
    exchange
        .getResponseHeaders()
        .set("Content-Type", answer.httpStatus() == 200 ? "application/json" : "text/plain");
    long length = body.length + answer.missingBytes();
    exchange.sendResponseHeaders(answer.httpStatus(), length == 0 ? -1 : length);
    exchange.getResponseBody().write(body);
    if (answer.missingBytes() > 0) {
      exchange.getResponseBody().flush();
      throw new IOException("cut short");
    }
    exchange.close();
  }

  private Answer answer(JsonNode request) {
    if (!request.isArray()) {
      return methods.apply(
          new Call(
              request.path("method").asString(""), request.path("params"), request.path("id")));
    }
    ArrayNode batch = Json.MAPPER.createArrayNode();
    for (JsonNode each : request) {
      Answer answer = answer(each);
      if (answer.text() != null) {
        return answer;
      }
      batch.add(answer.json());
    }
    return new Answer(200, batch, null, 0);
  }
}
