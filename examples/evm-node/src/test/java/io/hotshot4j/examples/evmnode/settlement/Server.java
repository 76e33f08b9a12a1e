package io.hotshot4j.examples.evmnode.settlement;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.ethereum.internal.http.Http;
import io.hotshot4j.harness.ProxyProvider;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpRequest;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiFunction;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.ObjectNode;

/** An HTTP server on loopback whose URL contains an API key, like a hosted provider's. */
public final class Server implements AutoCloseable {
  public static final String API_KEY = ProxyProvider.API_KEY;

  /** A node sends this body with the status 410. */
  public static final Bytes GONE = Bytes.ofUtf8("{\"message\": \"the proof is lost\"}");

  /** A node sends this body with the status 503. */
  public static final Bytes NOT_READY = Bytes.ofUtf8("{\"message\": \"waiting for a quorum\"}");

  private static final ObjectMapper JSON = new ObjectMapper();

  static {
    System.setProperty("sun.net.httpserver.nodelay", "true");
  }

  private final HttpServer http;

  /** Answers a JSON-RPC request. An exception closes the connection. */
  public interface Rpc {
    Object answer(JsonNode request) throws IOException;
  }

  private interface Handler {
    Http.Response answer(HttpExchange exchange) throws IOException;
  }

  private Server(Handler handler) throws IOException {
    http = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    http.createContext(
        "/",
        exchange -> {
          try (exchange) {
            Http.Response answer = handler.answer(exchange);
            exchange.sendResponseHeaders(answer.status(), answer.body().length);
            exchange.getResponseBody().write(answer.body());
          }
        });
    http.start();
  }

  public static Server provider(Rpc rpc) throws IOException {
    return new Server(exchange -> {
      JsonNode request = JSON.readTree(exchange.getRequestBody());
      ObjectNode response = JSON.valueToTree(rpc.answer(request));
      response.set("id", request.get("id"));
      return new Http.Response(200, JSON.writeValueAsBytes(response));
    });
  }

  /** Returns a node that answers with the bytes for a route, and for whether JSON is wanted. */
  public static Server node(BiFunction<String, Boolean, byte[]> routes) throws IOException {
    return new Server(exchange -> {
      byte[] body =
          routes.apply(
              exchange.getRequestURI().getPath().substring(1 + API_KEY.length()),
              !String.valueOf(exchange.getRequestHeaders().getFirst("Accept"))
                  .contains("octet-stream"));
      return new Http.Response(
          Map.of(GONE, 410, NOT_READY, 503).getOrDefault(Bytes.wrap(body), 200), body);
    });
  }

  /** Returns a node that gives an honest node's answers to other routes than those requested. */
  static Server lyingNode(URI honest, Map<String, String> replacedRoutes) throws IOException {
    Http client = new Http("test", 1 << 20);
    return new Server(exchange -> {
      String route = exchange.getRequestURI().getPath().substring(1 + API_KEY.length());
      String accept = exchange.getRequestHeaders().getFirst("Accept");
      return client.send(
          HttpRequest.newBuilder(honest.resolve(replacedRoutes.getOrDefault(route, route)))
              .header("Accept", Objects.requireNonNullElse(accept, "application/json")),
          Duration.ofSeconds(30));
    });
  }

  public URI url() {
    return URI.create("http://127.0.0.1:" + http.getAddress().getPort() + "/" + API_KEY);
  }

  @Override
  public void close() {
    http.stop(0);
  }
}
