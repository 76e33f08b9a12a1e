package io.hotshot4j.examples.sequencer.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.hotshot4j.examples.common.http.ApiError;
import io.hotshot4j.examples.common.http.Json;
import io.hotshot4j.examples.common.http.ReaderTimeout;
import io.javalin.Javalin;
import io.javalin.http.Context;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.eclipse.jetty.ee10.servlet.ServletContextRequest;
import org.eclipse.jetty.io.EndPoint;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Nobody gets half an answer that looks whole, and nobody who reads fast gets half of one. */
class HalfAnswersTest {
  private static final long LIMIT_MILLIS = 60_000;

  private final HttpClient client = HttpClient.newHttpClient();
  private final CompletableFuture<List<Long>> limits = new CompletableFuture<>();
  private final Javalin server =
      Javalin.create(
              config -> {
                config.startup.showJavalinBanner = false;
                config.jetty.host = "127.0.0.1";
                config.jetty.port = 0;
                config.jetty.modifyServer(
                    jetty -> jetty.setHandler(new ReaderTimeout(LIMIT_MILLIS)));
                QueryErrors.register(config.routes, () -> false);
                config.routes.get("/range/{length}", HalfAnswersTest::failingRange);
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

  /** Or the limit is over when the node goes on, and fails what it then writes. */
  @Test
  void noTimeLimitRunsWhileTheNodeIsBusy() throws Exception {
    assertEquals(100_000, get("/slow", "identity").body().length);
    assertEquals(List.of(0L, 0L), limits.get(20, TimeUnit.SECONDS));
  }
}
