package io.hotshot4j.program.internal.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.Socket;
import java.util.List;
import java.util.Scanner;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LoopbackHostCheckTest {
  private static final String UPGRADE =
      "Connection: Upgrade\r\nUpgrade: websocket\r\nSec-WebSocket-Version: 13\r\n"
          + "Sec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==\r\n";
  private static final WebServer SERVER = start(ApiSettings.LOOPBACK, TrustedProxies.NONE);

  @AfterAll
  static void stop() {
    SERVER.close();
  }

  private static WebServer start(String host, TrustedProxies proxies) {
    return WebServer.start(
        new ApiSettings(host, 0, proxies, PageOrigins.OWN, Access.OPEN, "test"),
        Guards.open(Access.OPEN),
        List.of(),
        config -> {
          DirectRoutes direct = new DirectRoutes(proxies, false);
          direct.get("/direct", exchange -> exchange.send(200, new byte[0]));
          config.jetty.modifyServer(jetty -> jetty.insertHandler(direct));
          config.routes.get("/healthz", context -> context.result("{}"));
          config.routes.ws("/socket", _ -> {});
        });
  }

  private static int status(WebServer server, String head) throws IOException {
    try (Socket socket = new Socket(ApiSettings.LOOPBACK, server.port())) {
      socket.getOutputStream().write((head + "\r\n").getBytes(ISO_8859_1));
      return new Scanner(socket.getInputStream(), ISO_8859_1).skip("\\S+").nextInt();
    }
  }

  /** Returns the statuses of an ordinary route, a direct one and a WebSocket. */
  private static List<Integer> statuses(WebServer server, String host) throws IOException {
    String rest = " HTTP/1.1\r\nHost: " + host + "\r\n";
    return List.of(
        status(server, "GET /healthz" + rest),
        status(server, "GET /direct" + rest),
        status(server, "GET /socket" + rest + UPGRADE));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "localhost",
        "LOCALHOST:9",
        "localhost.",
        "app.localhost:80",
        "127.0.0.1",
        "127.9.8.7:65535",
        "[::1]",
        "[0:0:0:0:0:0:0:1]:9",
        "[::ffff:127.0.0.1]"
      })
  void answersForLoopbackNames(String host) throws IOException {
    assertEquals(List.of(200, 200, 101), statuses(SERVER, host));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "page.example",
        "page.example:80",
        "localhost.page.example",
        "127.0.0.1.page.example",
        "notlocalhost",
        "127.0.0.256",
        "0.0.0.0",
        "192.0.2.1",
        "[::]",
        "[2001:db8::1]:9"
      })
  void refusesOtherNames(String host) throws IOException {
    assertEquals(List.of(403, 403, 403), statuses(SERVER, host));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "/direct HTTP/1.0",
        "/direct HTTP/1.1",
        "/direct HTTP/1.1\r\nHost:",
        "/direct HTTP/1.1\r\nHost: ::1",
        "/direct HTTP/1.1\r\nHost: page.example@localhost",
        "/direct HTTP/1.1\r\nHost: page.example,localhost",
        "/direct HTTP/1.1\r\nHost: page.example/.localhost",
        "/direct HTTP/1.1\r\nHost: localhost\r\nHost: page.example",
        "/direct HTTP/1.0\r\nHost: localhost\r\nHost: page.example",
        "/direct HTTP/1.1\r\nHost: page.example\r\nX-Forwarded-Host: localhost",
        "http://page.example/direct HTTP/1.1\r\nHost: localhost",
        "http://localhost/direct HTTP/1.1\r\nHost: page.example"
      })
  void refusesMissingAndAmbiguousNames(String request) throws IOException {
    int status = status(SERVER, "GET " + request + "\r\n");
    assertTrue(status == 400 || status == 403, "status " + status);
  }

  @Test
  void answersForAnyNameBehindATrustedProxy() throws IOException {
    try (WebServer server = start(ApiSettings.LOOPBACK, TrustedProxies.parse("127.0.0.1"))) {
      assertEquals(List.of(200, 200, 101), statuses(server, "node.example"));
    }
  }

  @Test
  void answersForAnyNameBeyondLoopback() throws IOException {
    try (WebServer server = start("0.0.0.0", TrustedProxies.NONE)) {
      assertEquals(List.of(200, 200, 101), statuses(server, "node.example"));
    }
  }
}
