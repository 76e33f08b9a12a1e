package io.hotshot4j.examples.sequencer.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpResponse;
import java.net.http.WebSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** The page for people comes whole, from here alone, and is told what changes. */
class LivePageTest {
  private final ApiFixture api = new ApiFixture();

  @AfterEach
  void close() {
    api.close();
  }

  @Test
  void everyPartComesFromHere() throws Exception {
    HttpResponse<byte[]> page = api.send(api.request("/"));
    assertEquals(200, page.statusCode());
    String policy = page.headers().firstValue("Content-Security-Policy").orElse("");
    assertTrue(policy.startsWith("default-src 'none'"), policy);
    assertFalse(policy.contains("unsafe"), policy);
    String html = new String(page.body(), StandardCharsets.UTF_8);
    Matcher parts = Pattern.compile("(?:href|src)=\"([^\"#]+)\"").matcher(html);
    int count = 0;
    while (parts.find()) {
      assertFalse(parts.group(1).startsWith("/"), "it would not work behind a path prefix");
      assertEquals(200, api.send(api.request("/" + parts.group(1))).statusCode(), parts.group(1));
      count++;
    }
    assertTrue(count >= 4, html);
    assertFalse(html.contains("//"), "something from elsewhere");
    try (Stream<Path> files = Files.list(Path.of("src/main/resources/web"))) {
      for (Path script : files.filter(file -> file.toString().endsWith(".js")).toList()) {
        String path = "/live/" + script.getFileName();
        assertEquals(200, api.send(api.request(path)).statusCode(), path);
        assertFalse(Files.readString(script).contains("from \"/"), path);
      }
    }
  }

  @Test
  void watchersAreToldWhatIsDecided() throws Exception {
    BlockingQueue<String> updates = new LinkedBlockingQueue<>();
    WebSocket socket =
        HttpClient.newHttpClient()
            .newWebSocketBuilder()
            .buildAsync(
                URI.create("ws://127.0.0.1:" + api.port() + "/live/updates"), new Listener(updates))
            .join();
    assertEquals(0, next(updates).path("blocks").size());
    var block = api.chain.next();
    api.node.activity.decided(block.block(), block.proof());
    while (next(updates).path("blocks").isEmpty()) {
      assertFalse(socket.isInputClosed());
    }
    socket.abort();
  }

  private static JsonNode next(BlockingQueue<String> updates) throws Exception {
    String update = updates.poll(20, TimeUnit.SECONDS);
    assertTrue(update != null, "no update");
    return new ObjectMapper().readTree(update);
  }

  private static final class Listener implements WebSocket.Listener {
    private final BlockingQueue<String> updates;
    private final StringBuilder text = new StringBuilder();

    Listener(BlockingQueue<String> updates) {
      this.updates = updates;
    }

    @Override
    public CompletionStage<?> onText(WebSocket socket, CharSequence part, boolean last) {
      text.append(part);
      if (last) {
        updates.add(text.toString());
        text.setLength(0);
      }
      return WebSocket.Listener.super.onText(socket, part, last);
    }
  }
}
