package io.hotshot4j.ethereum.internal.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpRequest;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ProviderUrlsTest {
  @ParameterizedTest
  @ValueSource(
      strings = {"http://l1_geth:8545", "HTTPS://a/?hints=hash,logs", "http://u:p%2C@[::1]:1/k"})
  void aListInOneUriIsSplit(String text) {
    List<URI> urls = List.of(URI.create(text), URI.create("https://b/key"));
    assertEquals(urls, ProviderUrls.parse(text + " , https://b/key\n"));
    assertEquals(urls, ProviderUrls.of(List.of(URI.create(text + ",https://b/key"))));
    assertEquals(urls, ProviderUrls.of(List.of(ProviderUrls.join(urls))));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "secret",
        "wss://a/secret",
        "http://a:65536/secret",
        "http://u:secret/@a",
        "http://a/k,b.example/secret",
        "http://a/k,wss://b/secret",
        "http://a/k;http://b/secret",
        "http://a/k http://b/secret",
        "http://u:secret%@a"
      })
  void aRefusalQuotesNothing(String text) {
    String message =
        assertThrows(IllegalArgumentException.class, () -> ProviderUrls.parse(text)).toString();
    assertTrue(message.contains("must start with http") && !message.contains("secret"), message);
  }

  @Test
  void aPasswordLeavesThisMachineInPlainTextOnlyWithConsent() throws IOException {
    HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    server.start();
    // The wildcard address reaches this machine, but does not count as loopback.
    String url = "http://u:p@0.0.0.0:" + server.getAddress().getPort();
    try (Http http = Http.withoutProxy("test", 1000)) {
      Rpc refused = new JsonRpc(http, URI.create(url), Duration.ofMinutes(1));
      String message = assertThrows(RpcException.class, () -> refused.call("m")).toString();
      assertTrue(message.contains("unencrypted") && message.contains("#allow-plaintext"), message);
      URI consenting = ProviderUrls.parse(url + "#allow-plaintext").getFirst();
      Rpc allowed = new JsonRpc(http, consenting, Duration.ofMinutes(1));
      assertEquals(404, assertThrows(RpcException.class, () -> allowed.call("m")).status());
    } finally {
      server.stop(0);
    }
  }

  /** As with an underscore, {@link URI} finds no host in "127.1", which needs no name server. */
  @ParameterizedTest
  @ValueSource(strings = {"127.0.0.1", "127.1"})
  void aPasswordIsSentAndNeverShown(String host) throws IOException {
    List<String> seen = new CopyOnWriteArrayList<>();
    HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    server.createContext(
        "/",
        exchange -> {
          try (exchange) {
            exchange.getRequestBody().readAllBytes();
            String token = exchange.getRequestHeaders().getFirst("Authorization");
            seen.add(
                exchange.getRequestHeaders().getFirst("Host")
                    + exchange.getRequestURI()
                    + " "
                    + token);
            String body =
                seen.size() == 1
                    ? "{\"error\":{\"code\":1,\"message\":\"" + token + "\"}}"
                    : seen.size() == 2 ? "x".repeat(200) : "{\"id\":3,\"result\":true}";
            exchange.getResponseHeaders().set("Retry-After", "3");
            exchange.sendResponseHeaders(List.of(429, 200, 200, 401).get(seen.size() - 1), 0);
            exchange.getResponseBody().write(body.getBytes(StandardCharsets.UTF_8));
          }
        });
    server.start();
    String place = host + ":" + server.getAddress().getPort();
    try (Http http = Http.withoutProxy("test", 100)) {
      Rpc rpc =
          new JsonRpc(http, URI.create("http://u:p%40+@" + place + "/k?q"), Duration.ofMinutes(1));
      RpcException limit = assertThrows(RpcException.class, () -> rpc.call("m"));
      assertEquals(List.of(place + "/k?q Basic dTpwQCs="), seen);
      assertEquals("m at http://" + place + ": error 1: Basic ...=", limit.getMessage());
      assertEquals("429 3", limit.status() + " " + limit.retryAfter());
      assertTrue(
          assertThrows(RpcException.class, () -> rpc.call("m")).kind()
              == RpcException.Kind.TOO_LARGE);
      assertTrue(rpc.call("m").isTrue());
      assertEquals(401, assertThrows(RpcException.class, () -> rpc.call("m")).status());
    } finally {
      server.stop(0);
    }
  }

  @Test
  void aRequestReachesAHostWhoseNameIsNoUriHost() throws IOException {
    HttpRequest request = Http.request(URI.create("http://127.1:81/a/"), "/b").build();
    assertEquals(URI.create("http://127.1@container.invalid:81/a/b"), request.uri());
    assertEquals(URI.create("http://127.0.0.1:81/a/b"), ContainerHosts.resolve(request).uri());
    assertEquals(
        List.of(true, false, false, false),
        Stream.of(
                "http://l2_node:1/a",
                "https://l2_node",
                "http://u:p@l2_node",
                "http://l2_node:70000")
            .map(URI::create)
            .map(Http::hasHost)
            .toList());
  }
}
