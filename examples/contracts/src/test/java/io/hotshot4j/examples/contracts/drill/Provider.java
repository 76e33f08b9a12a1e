package io.hotshot4j.examples.contracts.drill;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.hotshot4j.harness.Eventually;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;

/** One client's proxy to L1. */
final class Provider implements AutoCloseable {
  /** How it treats requests. */
  enum Mode {
    WORKS,
    REFUSES,
    DISCONNECTS,
    HANGS
  }

  private static final Runnable NOTHING = () -> {};

  private final L1Chain l1;
  private final HttpServer server;
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final AtomicLong failed = new AtomicLong();
  private final AtomicReference<Runnable> onTransaction = new AtomicReference<>(NOTHING);
  private volatile Mode mode = Mode.WORKS;

  Provider(L1Chain l1) throws IOException {
    this.l1 = l1;
    server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    server.createContext("/", this::serve);
    server.setExecutor(threads);
    server.start();
  }

  URI url() {
    return URI.create("http://127.0.0.1:" + server.getAddress().getPort());
  }

  void set(Mode next) {
    failed.set(0);
    mode = next;
  }

  /** Returns the number of requests that it has failed in this mode. */
  long failed() {
    return failed.get();
  }

  /** Runs an action once, when L1 has taken a transaction and the client does not know that yet. */
  void onNextTransaction(Runnable action) {
    onTransaction.set(action);
  }

  private void serve(HttpExchange http) throws IOException {
    try (http) {
      byte[] request = http.getRequestBody().readAllBytes();
      Mode now = mode;
      if (now == Mode.WORKS) {
        byte[] response = l1.forward(request);
        if (new String(request, UTF_8).contains("eth_sendRawTransaction")
            && new String(response, UTF_8).contains("\"result\"")) {
          onTransaction.getAndSet(NOTHING).run();
        }
        http.getResponseHeaders().add("Content-Type", "application/json");
        http.sendResponseHeaders(200, response.length);
        http.getResponseBody().write(response);
        return;
      }
      failed.incrementAndGet();
      if (now == Mode.REFUSES) {
        http.sendResponseHeaders(503, -1);
      } else if (now == Mode.HANGS) {
        Eventually.until("the outage ends", () -> mode != Mode.HANGS);
      }
    }
  }

  @Override
  public void close() {
    server.stop(0);
    threads.shutdownNow();
  }
}
