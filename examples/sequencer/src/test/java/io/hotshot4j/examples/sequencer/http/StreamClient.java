package io.hotshot4j.examples.sequencer.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;

import java.io.ByteArrayOutputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.nio.ByteBuffer;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** Reads a stream: messages as they come, then how it ended. */
final class StreamClient implements AutoCloseable {
  private static final ObjectMapper MAPPER = new ObjectMapper();
  private static final HttpClient CLIENT = HttpClient.newHttpClient();

  private final BlockingQueue<Object> events = new LinkedBlockingQueue<>();
  private final CompletableFuture<Void> pong = new CompletableFuture<>();
  private final WebSocket socket;

  /** The end of a stream. */
  record End(int code, String reason) {}

  /** Below {@code /v0/availability/stream/}, or any path that begins with a slash. */
  StreamClient(ApiFixture api, String path, String... headers) {
    WebSocket.Builder builder = CLIENT.newWebSocketBuilder();
    for (int i = 0; i < headers.length; i += 2) {
      builder.header(headers[i], headers[i + 1]);
    }
    String whole = path.startsWith("/") ? path : "/v0/availability/stream/" + path;
    URI uri = URI.create("ws://127.0.0.1:" + api.port() + whole);
    socket = builder.buildAsync(uri, new Listener()).join();
  }

  private final class Listener implements WebSocket.Listener {
    private final StringBuilder text = new StringBuilder();
    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();

    @Override
    public @Nullable CompletionStage<?> onText(WebSocket from, CharSequence part, boolean isLast) {
      text.append(part);
      if (isLast) {
        events.add(text.toString());
        text.setLength(0);
      }
      from.request(1);
      return null;
    }

    @Override
    public @Nullable CompletionStage<?> onBinary(WebSocket from, ByteBuffer part, boolean isLast) {
      byte[] read = new byte[part.remaining()];
      part.get(read);
      bytes.writeBytes(read);
      if (isLast) {
        events.add(bytes.toByteArray());
        bytes.reset();
      }
      from.request(1);
      return null;
    }

    @Override
    public @Nullable CompletionStage<?> onPong(WebSocket from, ByteBuffer message) {
      pong.complete(null);
      from.request(1);
      return null;
    }

    @Override
    public @Nullable CompletionStage<?> onClose(WebSocket from, int code, String reason) {
      events.add(new End(code, reason));
      return null;
    }

    @Override
    public void onError(WebSocket from, Throwable error) {
      events.add(error);
    }
  }

  /** Waits until the server has counted the stream, which it does after the handshake. */
  StreamClient admitted() throws Exception {
    socket.sendPing(ByteBuffer.allocate(0)).join();
    pong.get(20, TimeUnit.SECONDS);
    return this;
  }

  /** The next thing that happens. */
  Object event() throws InterruptedException {
    Object event = events.poll(20, TimeUnit.SECONDS);
    assertNotNull(event, "nothing came");
    return event;
  }

  JsonNode json() throws Exception {
    Object event = event();
    assertEquals(String.class, event.getClass(), event::toString);
    return MAPPER.readTree((String) event);
  }

  byte[] bytes() throws InterruptedException {
    Object event = event();
    assertEquals(byte[].class, event.getClass(), event::toString);
    return (byte[]) event;
  }

  /** Its reason; nothing else may come before. */
  String end(int code) throws InterruptedException {
    Object event = event();
    assertEquals(End.class, event.getClass(), event::toString);
    assertEquals(code, ((End) event).code(), event::toString);
    return ((End) event).reason();
  }

  /** Whether something came that was not asked for yet. */
  boolean hasMore() {
    return !events.isEmpty();
  }

  void send(String text) {
    socket.sendText(text, true).join();
  }

  @Override
  public void close() {
    socket.abort();
  }
}
