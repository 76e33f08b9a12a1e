package io.hotshot4j.examples.l2adaptor.rpc;

import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicLong;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.BooleanNode;
import tools.jackson.databind.node.StringNode;

/** One WebSocket client: queues its requests and limits the memory that it holds. Thread-safe. */
final class Connection {
  /** Requests and responses that one client may have queued, in characters. */
  static final long MAX_QUEUED = 8 << 20;

  /** The same for all clients. Above it, each may have only {@link #SHARE}. */
  private static final long MAX_QUEUED_IN_TOTAL = 64 << 20;

  private static final long SHARE = 64 << 10;

  /** What a queued message costs besides its text. */
  private static final int OVERHEAD = 128;

  private static final int CONCURRENT_REQUESTS = 4;

  /** The socket. No method blocks. */
  interface Line {
    /** Calls {@code done} when the text has been written or dropped. */
    void send(String text, Runnable done);

    /** Closes at once, since a closing message would queue behind unread ones. */
    void abort();
  }

  private final Line line;
  private final Executor threads;
  private final Requests.Handler methods;
  private final Subscriptions subscriptions;
  private final AtomicLong total;
  private final AtomicLong queued = new AtomicLong();

  // Guarded by this.
  private final Deque<String> requests = new ArrayDeque<>();
  private int running;
  private boolean isClosed;

  /** {@code total} counts what all connections have queued. */
  Connection(
      Line line,
      Executor threads,
      Requests.Handler methods,
      Subscriptions subscriptions,
      AtomicLong total) {
    this.line = line;
    this.threads = threads;
    this.methods = methods;
    this.subscriptions = subscriptions;
    this.total = total;
  }

  void received(String request) {
    if (reserve(request)) {
      synchronized (this) {
        if (isClosed) {
          release(request.length());
        } else {
          requests.add(request);
        }
      }
      runNext();
    }
  }

  private void runNext() {
    String request;
    synchronized (this) {
      if (running == CONCURRENT_REQUESTS || requests.isEmpty()) {
        return;
      }
      running++;
      request = requests.remove();
    }
    try {
      threads.execute(() -> run(request));
    } catch (RejectedExecutionException _) {
      abort(); // The server is closing.
    }
  }

  private void run(String request) {
    List<Subscriptions.Subscription> added = new ArrayList<>();
    try {
      Optional<String> response =
          Requests.answer(
              request.getBytes(StandardCharsets.UTF_8),
              (method, parameters) -> call(method, parameters, added));
      response.ifPresent(this::send);
      added.forEach(Subscriptions.Subscription::start);
    } finally {
      release(request.length());
      if (finish()) {
        subscriptions.removeAll(this);
      }
      runNext();
    }
  }

  /** Returns whether the connection was closed meanwhile. */
  private synchronized boolean finish() {
    running--;
    return isClosed;
  }

  private JsonNode call(String method, JsonNode parameters, List<Subscriptions.Subscription> added)
      throws RpcError {
    return switch (method) {
      case "eth_subscribe" -> {
        Subscriptions.Subscription subscription = subscriptions.add(this, parameters);
        added.add(subscription);
        yield StringNode.valueOf(subscription.id());
      }
      case "eth_unsubscribe" ->
          BooleanNode.valueOf(subscriptions.remove(this, parameters.path(0).asString("")));
      default -> methods.call(method, parameters);
    };
  }

  void send(String text) {
    if (reserve(text)) {
      sendReserved(text);
    }
  }

  /** Sends a text for which {@link #reserve} returned true. */
  void sendReserved(String text) {
    int length = text.length();
    line.send(text, () -> release(length));
  }

  /** Accounts for a message, or disconnects a client that has too much queued already. */
  boolean reserve(String text) {
    if (queued.get() > (total.get() > MAX_QUEUED_IN_TOTAL ? SHARE : MAX_QUEUED)) {
      abort();
      return false;
    }
    queued.addAndGet(text.length() + OVERHEAD);
    total.addAndGet(text.length() + OVERHEAD);
    return true;
  }

  private void release(int length) {
    queued.addAndGet(-length - OVERHEAD);
    total.addAndGet(-length - OVERHEAD);
  }

  void abort() {
    if (close()) {
      subscriptions.countDisconnect();
      line.abort();
    }
  }

  /** Releases what the client holds, and returns whether it was open. */
  boolean close() {
    synchronized (this) {
      if (isClosed) {
        return false;
      }
      isClosed = true;
      requests.forEach(request -> release(request.length()));
      requests.clear();
    }
    subscriptions.removeAll(this);
    return true;
  }
}
