package io.hotshot4j.ethereum.internal.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import io.hotshot4j.ethereum.internal.http.JsonRpc.Call;
import io.hotshot4j.support.internal.json.Json;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class JsonRpcTest {
  private static final int LIMIT = 4096;
  private static final Duration LONG = Duration.ofMinutes(1);
  private static final String SECRET_PATH = "/v2/made-up-key?token=s%33cret";

  private final HttpServer server =
      HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
  private final Http http = new Http("json-rpc-test", LIMIT);
  private final String origin = "http://127.0.0.1:" + server.getAddress().getPort();
  private final URI url = URI.create(origin.replace("//", "//user:hidden@") + SECRET_PATH);
  private final Set<Integer> clientPorts = ConcurrentHashMap.newKeySet();
  private volatile HttpHandler handler = HttpExchange::close;

  JsonRpcTest() throws IOException {
    server.createContext(
        "/",
        exchange -> {
          clientPorts.add(exchange.getRemoteAddress().getPort());
          exchange.getRequestBody().readAllBytes();
          handler.handle(exchange);
        });
    server.start();
  }

  @AfterEach
  void close() {
    http.close();
    server.stop(0);
  }

  private JsonRpc rpc() {
    return new JsonRpc(http, url, LONG);
  }

  private static HttpHandler body(int status, String text) {
    return exchange -> {
      exchange.sendResponseHeaders(status, 0);
      exchange.getResponseBody().write(text.replace('\'', '"').getBytes(UTF_8));
      exchange.close();
    };
  }

  private RpcException failure(HttpHandler answer, String message) {
    handler = answer;
    RpcException failure = assertThrows(RpcException.class, () -> rpc().call("m"));
    String text = String.valueOf(failure.getMessage());
    assertTrue(text.startsWith("m at " + origin + ": ") && text.contains(message), text);
    assertFalse(text.matches("(?is).*(hidden|made-up-key|s3cret).*"), text);
    assertFalse(
        failure.kind() == RpcException.Kind.TIMEOUT
            || failure.kind() == RpcException.Kind.UNREACHABLE);
    return failure;
  }

  private RpcErrorException error(HttpHandler answer, String message) {
    return assertInstanceOf(RpcErrorException.class, failure(answer, message));
  }

  @Test
  void nonsenseIsAFailureWithoutACode() throws IOException {
    Map.of(
            "", "exactly one JSON value",
            "<html>", "not valid JSON",
            "[]", "must be an object",
            "{'result':1}", "'id' is missing",
            "{'id':2,'result':1}", "belongs to another request",
            "{'id':1}", "neither a result nor an error",
            "{'id':1,'error':'busy'}", "but is the string busy",
            "{'id':'made-up-key'}", "but is the string ...",
            "{'id':1,'error':{}}", "'code' is missing")
        .forEach((text, message) ->
            assertFalse(failure(body(200, text), message) instanceof RpcErrorException));

    handler = body(200, "{'id':1,'result':null,'error':null}");
    assertTrue(rpc().call("m").isNull());
  }

  @Test
  void anErrorKeepsItsCodeWithAnyStatus() {
    for (int status : List.of(200, 400, 401, 500)) {
      HttpHandler error = body(status, "{'id':null,'error':{'code':-5,'message':'two\\nlines'}}");
      assertEquals(-5, error(error, "error -5: two lines").code());
    }
  }

  @Test
  void theReasonInAnErrorsDataIsShown() {
    String start = "{'id':1,'error':{'code':-38003,'message':'Invalid','data':";

    error(body(200, start + "{'err':'too\\nearly'}}}"), "Invalid (too early)");
    error(body(200, start + "'too early'}}"), "Invalid (too early)");
    for (String other : List.of("[1]", "7", "{'err':7}", "null")) {
      assertEquals("Invalid", error(body(200, start + other + "}}"), "Invalid").reason());
    }
  }

  @Test
  void anErrorKeepsItsDataButNoSecretOfTheUrl() throws IOException {
    String text =
        """
        {'error':{'code':-32005,'message':'%s: MADE-UP-KEY or s3cret is over its limit',
         'data':{'see':['made-up-key',null],'output':'0x12'}}}\
        """;

    RpcErrorException error = error(body(429, text.formatted(SECRET_PATH)), "error -32005");

    assertEquals("/.../...?...=...: ... or ... is over its limit", error.reason());
    assertEquals(
        "{\"see\":[\"...\",null],\"output\":\"0x12\"}",
        new String(Json.write(error.data()), UTF_8));
  }

  @Test
  void aBatchIsMatchedByIdAndFailsWithAnyOfItsCalls() throws IOException {
    List<Call> calls = List.of(new Call("a"), new Call("b", 1, null));
    handler = body(200, "[{'id':2,'result':'B'},{'id':1,'result':'A'}]");
    List<Json> results = rpc().call(calls);
    assertEquals("AB", results.get(0).text() + results.get(1).text());

    Map.of(
            "[{'id':1,'result':1},{'id':2,'error':{'code':3}}]", "b at %s: error 3: ",
            "[{'id':1,'result':1},{'id':null}]",
                "b at %s: the response to the batch omits this call",
            "{'error':{'code':4,'message':'no batches'}}", "a at %s: error 4: no batches")
        .forEach((text, message) -> {
          handler = body(200, text);
          assertEquals(
              message.formatted(origin),
              assertThrows(RpcException.class, () -> rpc().call(calls)).getMessage());
        });
  }

  @Test
  void anotherHttpStatusIsNamedAndKeepsTheConnection() {
    failure(body(503, "{'id':1,'result':1}"), "HTTP status 503");
    failure(body(404, "no " + SECRET_PATH + " here"), "HTTP status 404");
    failure(body(403, ""), "access denied with HTTP status 403");

    assertEquals(1, clientPorts.size());
  }

  @Test
  void aTokenIsSentAndTheAdviceIsGiven() {
    JsonRpc.Access access = new JsonRpc.Access(Optional.of(() -> "t"), "; start it", "; log in");
    JsonRpc rpc = new JsonRpc(http, url, LONG, access);
    handler =
        exchange -> {
          boolean hasToken =
              "Bearer t".equals(exchange.getRequestHeaders().getFirst("Authorization"));
          exchange.getResponseHeaders().add("Connection", "close");
          body(hasToken ? 401 : 500, "{'error':{'code':1}}").handle(exchange);
        };
    assertEquals(
        "m at " + origin + ": access denied with HTTP status 401; log in",
        assertThrows(RpcException.class, () -> rpc.call("m")).getMessage());

    server.stop(0);
    RpcException failure = assertThrows(RpcException.class, () -> rpc.call("m"));
    assertEquals("m at " + origin + ": cannot connect; start it", failure.getMessage());
    assertTrue(failure.kind() == RpcException.Kind.UNREACHABLE);
  }

  @Test
  void aBrokenConnectionFailsOneCall() throws IOException {
    failure(HttpExchange::close, "the connection failed");
    failure(
        exchange -> {
          exchange.sendResponseHeaders(200, 100);
          exchange.getResponseBody().flush();
          throw new IOException("the server closes the connection");
        },
        "the connection failed");

    handler = body(200, "{'id':1,'result':'0x10'}");
    assertEquals(16, rpc().call("m").counter());
  }

  @Test
  void aResponseAboveTheLimitIsRefusedWhetherAnnouncedOrNot() {
    String message = "exceeds the limit of 4096 bytes";

    assertTrue(
        failure(body(200, " ".repeat(LIMIT + 1)), message).kind() == RpcException.Kind.TOO_LARGE);
    HttpHandler announces =
        exchange -> {
          exchange.sendResponseHeaders(200, LIMIT + 1);
          exchange.getResponseBody().flush();
        };
    assertTrue(failure(announces, message).kind() == RpcException.Kind.TOO_LARGE);
  }

  @Test
  @Tag("slow")
  void aResponseThatNeverEndsTimesOutAndLosesItsConnection() throws IOException {
    try (ServerSocket stalling = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      URI address = URI.create("http://127.0.0.1:" + stalling.getLocalPort());
      JsonRpc rpc = new JsonRpc(http, address, Duration.ofSeconds(1));
      handler = body(200, "{'id':1,'result':1}");
      rpc().call("loads the client's classes");
      CompletableFuture<RpcException> failure =
          CompletableFuture.supplyAsync(
              () -> assertThrows(RpcException.class, () -> rpc.call("m")));
      try (Socket connection = stalling.accept()) {
        connection.getInputStream().read();
        connection
            .getOutputStream()
            .write("HTTP/1.1 200 OK\r\nContent-Length: 9\r\n\r\n{".getBytes(UTF_8));
        connection.getInputStream().readAllBytes();
      }

      assertTrue(failure.join().kind() == RpcException.Kind.TIMEOUT);
      assertEquals("m at " + address + ": no response within 1000 ms", failure.join().getMessage());
    }
  }

  @Test
  void anotherProtocolIsNamedAndNotQuoted() throws IOException {
    try (ServerSocket other = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
      new Thread(
              () -> {
                try (Socket socket = other.accept()) {
                  socket.getOutputStream().write(new byte[] {0, 1, 2, '\r', '\n'});
                  socket.getInputStream().readAllBytes();
                } catch (IOException _) {
                  // The client has closed the connection.
                }
              })
          .start();
      URI url = URI.create("http://127.0.0.1:" + other.getLocalPort());
      RpcException failure =
          assertThrows(RpcException.class, () -> http.getBinary(url, "/", Duration.ofSeconds(30)));
      assertTrue(failure.kind() == RpcException.Kind.NOT_HTTP, failure::toString);
      assertEquals("the response is not HTTP", failure.getMessage());
    }
  }

  @Test
  void anUnusableUrlIsNotQuoted() {
    JsonRpc rpc = new JsonRpc(http, URI.create("ws://127.0.0.1/hidden"), LONG);

    assertEquals(
        "m at ws://127.0.0.1: the URL must start with http:// or https:// and name a valid host",
        assertThrows(RpcException.class, () -> rpc.call("m")).getMessage());
  }

  @Test
  void aNodesRefusalHasItsMessage() throws IOException {
    URI node = URI.create(origin + "/");
    handler = body(200, "{'height':7}");
    assertEquals(7, http.getJson(node, "/status", LONG).field("height").integer());

    Map.of("{'message':'too old'}", "too old", "<html>", "HTTP status 410")
        .forEach((text, message) -> {
          handler = body(410, text);
          assertEquals(
              message,
              assertThrows(RpcException.class, () -> http.getJson(node, "/", LONG)).getMessage());
        });
  }

  @Test
  void closeAbortsACall() {
    failure(_ -> http.close(), "the connection is closed");
  }

  @Test
  void aMalformedResultIsQuotedWithoutTheSecret() throws Exception {
    handler = body(200, "{'id':1,'result':[{'a':'%s made-up-key'}]}".formatted("x".repeat(390)));
    var field = rpc().call("m").items().getFirst().field("a");
    String message = assertThrows(IOException.class, field::counter).toString();
    assertTrue(message.endsWith("x ..."), message);
  }
}
