package io.hotshot4j.examples.sequencer.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.program.internal.http.Json;
import io.hotshot4j.program.internal.http.Throttle;
import io.javalin.Javalin;
import io.javalin.config.RoutesConfig;
import io.javalin.http.Handler;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class ThrottleTest {
  private final HttpClient client = HttpClient.newHttpClient();

  private static HttpRequest request(int port, String path) {
    return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
        .timeout(Duration.ofSeconds(20))
        .build();
  }

  private static Javalin serve(Consumer<RoutesConfig> routes) {
    return Javalin.create(
            config -> {
              config.startup.showJavalinBanner = false;
              config.jetty.host = "127.0.0.1";
              config.jetty.port = 0;
              QueryErrors.register(config.routes, () -> false);
              routes.accept(config.routes);
            })
        .start();
  }

  /** H-17: what is too much is told so at once and asked to come again; the rest goes on. */
  @Test
  void h17_moreReadersOfBlocksThanAllowedAreSent503AndRetryAfter() throws Exception {
    CountDownLatch reading = new CountDownLatch(2);
    CountDownLatch goOn = new CountDownLatch(1);
    Throttle throttle = new Throttle(2, Duration.ofMillis(1));
    Javalin server =
        serve(routes -> {
          routes.get(
              "/block",
              throttle.around(context -> {
                reading.countDown();
                goOn.await(20, TimeUnit.SECONDS);
                Json.write(context, "read");
              }));
          routes.get("/small", context -> Json.write(context, "small"));
        });
    try {
      HttpRequest block = request(server.port(), "/block");
      CompletableFuture<HttpResponse<String>> first =
          client.sendAsync(block, BodyHandlers.ofString());
      CompletableFuture<HttpResponse<String>> second =
          client.sendAsync(block, BodyHandlers.ofString());
      assertTrue(reading.await(20, TimeUnit.SECONDS));
      for (int i = 0; i < 20; i++) {
        HttpResponse<String> refused = client.send(block, BodyHandlers.ofString());
        assertEquals(503, refused.statusCode());
        assertEquals("1", refused.headers().firstValue("Retry-After").orElse(""));
      }
      assertEquals(
          200, client.send(request(server.port(), "/small"), BodyHandlers.ofString()).statusCode());
      goOn.countDown();
      assertEquals(200, first.get(20, TimeUnit.SECONDS).statusCode());
      assertEquals(200, second.get(20, TimeUnit.SECONDS).statusCode());
      assertEquals(200, client.send(block, BodyHandlers.ofString()).statusCode());
    } finally {
      goOn.countDown();
      server.stop();
    }
  }

  /** An answer without end: no buffer between the two takes all of it. */
  @Test
  @Tag("slow")
  void whoDoesNotReadMakesRoomForWhoWaits() throws Exception {
    Throttle throttle = new Throttle(1, Duration.ofSeconds(15));
    CountDownLatch writing = new CountDownLatch(1);
    Javalin server =
        serve(routes -> {
          routes.get(
              "/endless",
              throttle.around(context -> {
                writing.countDown();
                while (true) {
                  context.outputStream().write(new byte[64 * 1024]);
                }
              }));
          routes.get("/block", throttle.around(context -> Json.write(context, "read")));
        });
    try (RawClient idle = new RawClient(server.port())) {
      idle.send("GET /endless HTTP/1.1\r\nHost: localhost\r\n\r\n");
      assertTrue(writing.await(20, TimeUnit.SECONDS));
      HttpRequest block = request(server.port(), "/block");
      assertEquals(200, client.send(block, BodyHandlers.ofString()).statusCode());
    } finally {
      server.stop();
    }
  }

  @Test
  void anAnswerInBytesIsSentBeforeItsPlaceIsFree() throws Exception {
    CompletableFuture<Boolean> sent = new CompletableFuture<>();
    Handler answer =
        context -> {
          Binary.write(context, Bytes.wrap(new byte[1 << 20]));
          sent.complete(context.res().isCommitted());
        };
    Javalin server = serve(routes -> routes.get("/bytes", new Throttle(1).around(answer)));
    try {
      HttpResponse<byte[]> response =
          client.send(request(server.port(), "/bytes"), BodyHandlers.ofByteArray());
      assertEquals(1 << 20, response.body().length);
      assertTrue(sent.get(20, TimeUnit.SECONDS));
    } finally {
      server.stop();
    }
  }
}
