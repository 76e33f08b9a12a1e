package io.hotshot4j.server.internal.api;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.View;
import io.hotshot4j.program.internal.http.AddressRange;
import io.hotshot4j.program.internal.http.ApiError;
import io.hotshot4j.program.internal.http.Exchange;
import io.hotshot4j.program.internal.http.Quota;
import io.hotshot4j.program.internal.http.StreamBounds;
import io.hotshot4j.server.internal.api.EventPage.Position;
import io.hotshot4j.state.ReplicatedState;
import io.hotshot4j.support.internal.thread.DaemonThreads;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/**
 * Streams the state machine's events to all HTTP clients (readers) as server-sent events, with one
 * subscription to the node at a time. Nothing is queued for a reader: only its position is stored,
 * and readers at the same position share an {@link EventPage}. One thread reads pages and another
 * sends heartbeats, which also detect readers that have disconnected.
 */
final class EventStreams implements AutoCloseable {
  static final Quota QUOTA = new Quota(2_048, 256);

  private static final String TYPE = "text/event-stream";
  private static final long POLL_MILLIS = 50;
  private static final long RETRY_MILLIS = 1_000;

  /**
   * One client's open event stream, and the position from which it continues. Only the thread that
   * took it from {@code idle} may use it.
   */
  private record Reader(Exchange exchange, Position next, boolean hasBegun, long sentNanos) {}

  private final ReplicatedState<?> node;
  private final Duration heartbeat;
  private final CompletableFuture<Void> ended;
  private final StreamBounds bounds = new StreamBounds(QUOTA);
  private final ScheduledExecutorService threads =
      Executors.newScheduledThreadPool(2, DaemonThreads.named("event-streams"));

  /**
   * The open streams without a write in progress, in the order in which they are served. Guarded by
   * this.
   */
  private final List<Reader> idle = new ArrayList<>();

  /** The position of the streams that keep up with the chain. Only {@link #serve} uses it. */
  private Position live = Position.before(0);

  EventStreams(ReplicatedState<?> node, Duration heartbeat) {
    this.node = node;
    this.heartbeat = heartbeat;
    this.ended = node.ended().toCompletableFuture();
  }

  void start() {
    threads.scheduleWithFixedDelay(this::serve, 0, POLL_MILLIS, TimeUnit.MILLISECONDS);
    threads.scheduleWithFixedDelay(this::beat, 0, POLL_MILLIS, TimeUnit.MILLISECONDS);
  }

  void open(Exchange exchange) {
    long applied = applied();
    long from =
        new UrlQuery(exchange.query(), "from").number("from", 0, View.MAX_VALUE, applied + 1);
    String last = exchange.header("Last-Event-ID");
    Position next =
        Position.before(
            last == null
                ? Math.max(1, from)
                : UrlQuery.parse("Last-Event-ID", last, 0, View.MAX_VALUE - 1) + 1);
    if (exchange.isHead()) {
      exchange.answer(TYPE, ByteBuffer.allocate(0));
      return;
    }
    AddressRange client = exchange.client();
    bounds.enter(client);
    exchange.onEnd(() -> bounds.leave(client));
    exchange.leaveQuota();
    exchange.awaitNode();
    exchange.setHeader("X-Accel-Buffering", "no"); // Otherwise nginx holds messages back.
    if (next.height() > applied) {
      send(exchange, Bytes.EMPTY, next);
    } else {
      add(
          new Reader(
              exchange, next, false, System.nanoTime())); // Its first page decides the status.
    }
  }

  /** Returns the number of open streams. */
  int count() {
    return bounds.count();
  }

  private long applied() {
    return node.summary().height().value();
  }

  /**
   * Sends new events to the open streams. It alternates between those that keep up with the chain
   * and those at one older height, so that catching up cannot starve the former.
   */
  private void serve() {
    while (!threads.isShutdown()) {
      long last = applied();
      if (live.height() <= last) {
        live = sendPage(live, last).orElse(Position.before(last + 1));
      }
      Optional<Position> behind = longestWaiting(last);
      if (behind.isEmpty()) {
        return;
      }
      sendPage(behind.get(), last);
    }
  }

  /**
   * Sends the next {@link EventPage} to all idle streams at a position. Returns the position after
   * that page, or empty if no stream got it.
   */
  private Optional<Position> sendPage(Position from, long last) {
    List<Reader> readers = take(reader -> reader.next().isAt(from));
    if (readers.isEmpty()) {
      return Optional.empty();
    }
    EventPage.Text page;
    try {
      page = EventPage.read(node, from, last);
    } catch (InterruptedException | RuntimeException | Error e) {
      // Failure policy: only these streams end, and their clients resume.
      readers.forEach(
          reader -> fail(reader, e instanceof ApiError why ? why : EventPage.unavailable()));
      return Optional.empty();
    }
    Optional<Position> next = Optional.empty();
    for (Reader reader : readers) {
      if (!reader.exchange().tryReserve(page.bytes().length())) {
        // No memory: retry later with a heartbeat, which makes the reader idle again. Until then,
        // it takes no turns from the others.
        threads.schedule(
            () -> send(reader.exchange(), Bytes.EMPTY, from), RETRY_MILLIS, TimeUnit.MILLISECONDS);
        continue;
      }
      next = Optional.of(page.next());
      if (page.bytes().isEmpty() && reader.hasBegun()) {
        add(new Reader(reader.exchange(), page.next(), true, reader.sentNanos()));
      } else {
        send(reader.exchange(), page.bytes(), page.next());
      }
    }
    return next;
  }

  private void beat() {
    long due = System.nanoTime() - heartbeat.toNanos();
    for (Reader reader : take(it -> it.sentNanos() - due <= 0)) {
      if (ended.isDone()) {
        fail(reader, EventPage.unavailable());
      } else {
        send(reader.exchange(), Bytes.EMPTY, reader.next());
      }
    }
  }

  /** Sends messages, or a heartbeat if there are none. Inside a message, that is a space. */
  private void send(Exchange exchange, Bytes messages, Position next) {
    String heartbeat = next.isInsideMessage() ? " " : "id: " + (next.height() - 1) + "\n\n";
    Bytes text = messages.isEmpty() ? Bytes.ofUtf8(heartbeat) : messages;
    exchange.stream(
        TYPE,
        text.asReadOnlyBuffer(),
        () -> add(new Reader(exchange, next, true, System.nanoTime())));
  }

  private static void fail(Reader reader, ApiError why) {
    if (reader.hasBegun()) {
      // A client discards a message without its end, and learns the reason when it resumes.
      Bytes last = reader.next().isInsideMessage() ? Bytes.EMPTY : EventPage.failure(why);
      reader.exchange().answer(TYPE, last.asReadOnlyBuffer());
    } else {
      reader.exchange().refuse(why);
    }
  }

  private synchronized void add(Reader reader) {
    idle.add(reader);
  }

  private synchronized List<Reader> take(Predicate<Reader> wanted) {
    List<Reader> taken = idle.stream().filter(wanted).toList();
    idle.removeIf(wanted);
    return taken;
  }

  private synchronized Optional<Position> longestWaiting(long last) {
    return idle.stream().map(Reader::next).filter(next -> next.height() <= last).findFirst();
  }

  @Override
  public void close() {
    threads.shutdownNow();
  }
}
