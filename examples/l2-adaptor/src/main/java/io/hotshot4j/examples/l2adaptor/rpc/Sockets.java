package io.hotshot4j.examples.l2adaptor.rpc;

import io.hotshot4j.program.internal.http.AddressRange;
import io.hotshot4j.program.internal.http.ApiError;
import io.hotshot4j.program.internal.http.Quota;
import io.hotshot4j.program.internal.http.StreamBounds;
import io.hotshot4j.program.internal.http.TrustedProxies;
import io.javalin.websocket.WsConfig;
import io.javalin.websocket.WsContext;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.eclipse.jetty.websocket.api.Callback;
import org.eclipse.jetty.websocket.api.Session;
import org.eclipse.jetty.websocket.api.StatusCode;

/** JSON-RPC over WebSocket: admits clients and connects them to Jetty. Thread-safe. */
final class Sockets implements AutoCloseable {
  static final Quota QUOTA = new Quota(512, 64);

  private static final int THREADS = 12;
  private static final Duration PING = Duration.ofSeconds(20);
  private static final Duration STALL = Duration.ofSeconds(60);

  private record Open(Connection connection, AddressRange client) {}

  private final TrustedProxies proxies;
  private final Requests.Handler methods;
  private final Subscriptions subscriptions;
  private final StreamBounds bounds = new StreamBounds(QUOTA);
  private final Map<Session, Open> open = new ConcurrentHashMap<>();
  private final AtomicLong queued = new AtomicLong();
  private final ScheduledExecutorService threads =
      Executors.newScheduledThreadPool(THREADS, Thread.ofPlatform().name("rpc-socket").factory());

  @SuppressWarnings("FutureReturnValueIgnored") // The pings end with the executor.
  Sockets(TrustedProxies proxies, Requests.Handler methods, Subscriptions subscriptions) {
    this.proxies = proxies;
    this.methods = methods;
    this.subscriptions = subscriptions;
    threads.scheduleWithFixedDelay(
        this::ping, PING.toSeconds(), PING.toSeconds(), TimeUnit.SECONDS);
  }

  int size() {
    return open.size();
  }

  void configure(WsConfig socket) {
    socket.onConnect(this::connected);
    socket.onMessage(context -> received(context, context.message()));
    socket.onBinaryMessage(
        context -> received(context, StandardCharsets.UTF_8.decode(context.data()).toString()));
    socket.onClose(this::left);
    socket.onError(this::left);
  }

  private void connected(WsContext context) {
    Session session = context.session;
    session.setMaxTextMessageSize(Requests.MAX_BYTES);
    session.setMaxBinaryMessageSize(Requests.MAX_BYTES);
    session.setIdleTimeout(STALL);
    AddressRange client = StreamBounds.client(session, proxies);
    try {
      bounds.enter(client);
    } catch (ApiError e) {
      session.close(StatusCode.TRY_AGAIN_LATER, e.getMessage(), Callback.NOOP);
      return;
    }
    open.put(
        session,
        new Open(new Connection(line(session), threads, methods, subscriptions, queued), client));
  }

  private static Connection.Line line(Session session) {
    return new Connection.Line() {
      @Override
      public void send(String text, Runnable done) {
        session.sendText(text, Callback.from(done, _ -> done.run()));
      }

      @Override
      public void abort() {
        session.disconnect();
      }
    };
  }

  private void received(WsContext context, String request) {
    Open found = open.get(context.session);
    if (found != null) {
      found.connection().received(request);
    }
  }

  private void left(WsContext context) {
    Open found = open.remove(context.session);
    if (found != null) {
      found.connection().close();
      bounds.leave(found.client());
    }
  }

  /** Keeps quiet subscriptions open, here and in proxies. */
  private void ping() {
    open.keySet().forEach(session -> session.sendPing(ByteBuffer.allocate(0), Callback.NOOP));
  }

  @Override
  public void close() {
    threads.shutdownNow();
  }
}
