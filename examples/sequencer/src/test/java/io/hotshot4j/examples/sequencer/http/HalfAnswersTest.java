package io.hotshot4j.examples.sequencer.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.program.internal.http.ApiError;
import io.hotshot4j.program.internal.http.HttpBounds;
import io.hotshot4j.program.internal.http.Json;
import io.hotshot4j.program.internal.http.TrustedProxies;
import io.javalin.Javalin;
import io.javalin.http.Context;
import java.io.IOException;
import java.net.SocketException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.eclipse.jetty.ee10.servlet.ServletContextRequest;
import org.eclipse.jetty.io.EndPoint;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Nobody gets half an answer that looks whole, and nobody who reads fast gets half of one. */
class HalfAnswersTest {
  private final HttpClient client = HttpClient.newHttpClient();
  private final CompletableFuture<List<Long>> limits = new CompletableFuture<>();
  private final Semaphore proceed = new Semaphore(0);
  private final Javalin server =
      Javalin.create(
              config -> {
                HttpBounds.configure(config, TrustedProxies.NONE);
                config.jetty.host = "127.0.0.1";
                config.jetty.port = 0;
                QueryErrors.register(config.routes, () -> false);
                config.routes.get("/range/{length}", HalfAnswersTest::failingRange);
                config.routes.get("/held/{end}", this::held);
                config.routes.get("/slow", this::slow);
              })
          .start();

  /** Three values of a length, then a fault. */
  private static void failingRange(Context context) throws IOException {
    String value = "x".repeat(Integer.parseInt(context.pathParam("length")));
    Json.writeRange(
        context,
        0,
        4,
        height -> {
          if (height == 3) {
            throw ApiError.unavailable("missing_payload", "not here");
          }
          return value;
        });
  }

  /** Sends the start of a cacheable body, waits for the test, and ends as the path says. */
  private void held(Context context) throws IOException, InterruptedException {
    context.header("Cache-Control", DecidedDataCaching.HEADER);
    context.outputStream().write(new byte[40_000]);
    proceed.acquire();
    switch (context.pathParam("end")) {
      case "exception" -> throw ApiError.unavailable("database", "unavailable");
      case "error" -> throw new OutOfMemoryError("thrown by the test");
      default -> context.outputStream().write(new byte[10]);
    }
  }

  /** Notes the time limit of the connection while the node is busy. */
  private void slow(Context context) throws IOException {
    EndPoint connection =
        ServletContextRequest.getServletContextRequest(context.req())
            .getConnectionMetaData()
            .getConnection()
            .getEndPoint();
    long before = connection.getIdleTimeout();
    context.outputStream().write(new byte[100_000]);
    context.outputStream().flush();
    limits.complete(List.of(before, connection.getIdleTimeout()));
  }

  private HttpResponse<byte[]> get(String path, String encoding) throws Exception {
    return client.send(
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + server.port() + path))
            .header("Accept-Encoding", encoding)
            .build(),
        BodyHandlers.ofByteArray());
  }

  @AfterEach
  void stop() {
    server.stop();
  }

  @Test
  void aFaultInTheMiddleReplacesWhatIsNotSentYet() throws Exception {
    for (String encoding : List.of("identity", "gzip")) {
      for (int length : new int[] {1, 5_000}) {
        HttpResponse<byte[]> response = get("/range/" + length, encoding);
        assertEquals(503, response.statusCode());
        assertEquals(
            "{\"status\":503,\"code\":\"missing_payload\",\"message\":\"not here\"}",
            new String(response.body()));
      }
    }
  }

  @Test
  void aFaultBehindWhatIsSentCutsTheConnection() {
    assertThrows(IOException.class, () -> get("/range/100000", "identity"));
  }

  @Test
  void overHttp10OnlyACompleteBodyEndsInOrderAndNoneIsCacheable() throws Exception {
    for (String end : List.of("complete", "exception", "error", "shutdown")) {
      try (RawClient proxy = new RawClient(server.port())) {
        String head =
            proxy.send("GET /held/" + end + " HTTP/1.0\r\nHost: localhost\r\n\r\n").head();
        if (end.equals("shutdown")) {
          server.jettyServer().server().getConnectors()[0].stop();
        }
        proceed.release();
        if (end.equals("complete")) {
          assertEquals(40_010, proxy.restBytes().length);
        } else {
          assertThrows(SocketException.class, proxy::restBytes, end);
        }
        assertTrue(head.contains("Cache-Control: no-store\n"), head);
      }
    }
  }

  @Test
  void runningOutOfMemoryCutsTheConnection() {
    proceed.release();
    assertThrows(IOException.class, () -> get("/held/error", "identity"));
  }

  /** Or the limit is over when the node goes on, and fails what it then writes. */
  @Test
  void noTimeLimitRunsWhileTheNodeIsBusy() throws Exception {
    assertEquals(100_000, get("/slow", "identity").body().length);
    assertEquals(List.of(0L, 0L), limits.get(20, TimeUnit.SECONDS));
  }
}
