package io.hotshot4j.examples.ethereum;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What servers do to an answer. */
class JsonRpcClientTest {
  private final CountDownLatch end = new CountDownLatch(1);
  private final HttpServer server =
      HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);

  JsonRpcClientTest() throws IOException {}

  @AfterEach
  void stop() {
    end.countDown();
    server.stop(0);
  }

  private JsonRpcClient client(HttpHandler handler, Duration patience) {
    server.createContext("/", handler);
    server.start();
    URI address =
        URI.create(
            "http://127.0.0.1:" + server.getAddress().getPort() + "/v2/made-up-key?token=s%33cret");
    return new JsonRpcClient(address, patience);
  }

  @Test
  void anAnswerIsRead() throws IOException {
    JsonRpcClient client =
        client(
            exchange -> {
              begin(exchange);
              exchange.close();
            },
            Duration.ofSeconds(30));
    assertEquals("0x1", client.call("eth_chainId").asText());
  }

  /** Whoever waits for it would wait forever, and others behind him. */
  @Test
  @Timeout(30)
  void anAnswerThatBeginsAndNeverEndsIsGivenUp() {
    JsonRpcClient client =
        client(
            exchange -> {
              begin(exchange);
              try {
                end.await();
              } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
              }
              exchange.close();
            },
            Duration.ofMillis(300));
    IOException failure = assertThrows(IOException.class, () -> client.call("eth_chainId"));
    assertEquals("no complete response within 300 ms", failure.getMessage());
  }

  private static void reply(HttpExchange exchange, int status, String body) throws IOException {
    byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
    exchange.getRequestBody().readAllBytes();
    exchange.sendResponseHeaders(status, bytes.length);
    exchange.getResponseBody().write(bytes);
    exchange.close();
  }

  @Test
  void errorsKeepCodeAndDataButNoSecretOfTheUrl() {
    String error =
        """
        {"error":{"code":-32005,"message":"%s: MADE-UP-KEY or s3cret is over its limit",
         "data":{"see":["made-up-key"],"output":"0x12"}}}""";
    JsonRpcClient client =
        client(
            exchange -> reply(exchange, 429, error.formatted(exchange.getRequestURI())),
            Duration.ofSeconds(30));
    JsonRpcException failure =
        assertThrows(
            JsonRpcException.class, () -> client.call(List.of(new JsonRpcClient.Call("a"))));
    assertEquals(-32005, failure.code());
    assertEquals("/.../...?...=...: ... or ... is over its limit", failure.getMessage());
    assertEquals("{\"see\":[\"...\"],\"output\":\"0x12\"}", failure.data().toString());
  }

  @Test
  void failuresNameOnlyTheOriginAndKeepTheConnection() {
    Set<Integer> ports = new HashSet<>();
    JsonRpcClient client =
        client(
            exchange -> {
              ports.add(exchange.getRemoteAddress().getPort());
              reply(exchange, 429, "Too Many Requests");
            },
            Duration.ofSeconds(30));
    String origin = "http://127.0.0.1:" + server.getAddress().getPort();
    assertEquals(origin, client.toString());
    for (int i = 0; i < 3; i++) {
      assertEquals(
          origin + " returned status 429 without a JSON-RPC body",
          assertThrows(IOException.class, () -> client.call("a")).getMessage());
    }
    assertEquals(1, ports.size());
  }

  @Test
  void aResponseAboveTheLimitIsRefused() {
    JsonRpcClient client =
        client(exchange -> reply(exchange, 200, " ".repeat(17 << 20)), Duration.ofSeconds(30));
    assertThrows(BoundedHttp.TooLargeException.class, () -> client.call("a"));
  }

  private static void begin(HttpExchange exchange) throws IOException {
    exchange.sendResponseHeaders(200, 0);
    exchange
        .getResponseBody()
        .write("{\"jsonrpc\":\"2.0\",\"result\":\"0x1\"}".getBytes(StandardCharsets.UTF_8));
    exchange.getResponseBody().flush();
  }
}
