package io.hotshot4j.chaos.process;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Clients that read streams: headers, or the blocks of a namespace. Each leaves without a word now
 * and then, begins again at some node behind the last height it has, and complains if a height is
 * left out, comes twice or too early.
 */
final class StreamReaders implements AutoCloseable {
  private static final Pattern HEIGHT = Pattern.compile("\"height\":(\\d+)");
  private static final Duration CONNECT = Duration.ofSeconds(10);
  private static final Executor LATER =
      CompletableFuture.delayedExecutor(200, TimeUnit.MILLISECONDS);

  private final HttpClient http = HttpClient.newBuilder().connectTimeout(CONNECT).build();
  private final List<Integer> ports;
  private final int longestStay;
  private final List<Reader> readers = new ArrayList<>();
  private final Queue<String> complaints = new ConcurrentLinkedQueue<>();
  private volatile boolean isClosed;

  /**
   * Begins to read.
   *
   * @param ports of the nodes
   * @param count how many readers
   * @param from the first height
   * @param longestStay most messages that a reader takes before it leaves
   * @param seed of who reads where, and for how long
   */
  StreamReaders(List<Integer> ports, int count, long from, int longestStay, long seed) {
    this.ports = ports;
    this.longestStay = longestStay;
    for (int i = 0; i < count; i++) {
      readers.add(new Reader(i % 2 == 0 ? "headers/" : "namespace/1/", from, new Random(seed + i)));
    }
    readers.forEach(Reader::connect);
  }

  /** The height up to which all have read everything. */
  long height() {
    return readers.stream().mapToLong(reader -> reader.next - 1).min().orElse(0);
  }

  /** How often somebody has connected. */
  int connections() {
    return readers.stream().mapToInt(reader -> reader.connections).sum();
  }

  /** What was wrong; empty if nothing. */
  List<String> complaints() {
    return List.copyOf(complaints);
  }

  /** Nobody reads until {@link #resume}. */
  void pause() {
    isClosed = true;
    readers.forEach(Reader::leave);
  }

  /** All go on where they were. */
  void resume() {
    isClosed = false;
    readers.forEach(Reader::connect);
  }

  @Override
  public void close() {
    pause();
  }

  private final class Reader {
    private final String stream;
    private final Random random;
    private volatile long next;
    private volatile int connections;
    private @Nullable Visit visit;

    Reader(String stream, long from, Random random) {
      this.stream = stream;
      this.next = from;
      this.random = random;
    }

    synchronized void connect() {
      if (isClosed) {
        return;
      }
      int port = ports.get(random.nextInt(ports.size()));
      URI uri = URI.create("ws://127.0.0.1:" + port + "/v0/availability/stream/" + stream + next);
      Visit begun = new Visit(this, 1 + random.nextInt(longestStay));
      visit = begun;
      connections++;
      http.newWebSocketBuilder()
          .connectTimeout(CONNECT)
          .buildAsync(uri, begun)
          .whenComplete((_, failure) -> {
            if (failure != null) {
              // The node does not run at the moment; some other does.
              ended(begun);
            }
          });
    }

    /** Whether a message of a visit is to be read on. */
    synchronized boolean take(Visit from, String message) {
      if (from != visit) {
        return false;
      }
      Matcher height = HEIGHT.matcher(message);
      if (!height.find() || Long.parseLong(height.group(1)) != next) {
        String what = message.substring(0, Math.min(200, message.length()));
        complaints.add(stream + ": expected height " + next + " and got " + what);
      }
      next++;
      return true;
    }

    synchronized void leave() {
      if (visit != null) {
        visit.abort();
        visit = null;
      }
    }

    synchronized void ended(Visit which) {
      if (which == visit) {
        visit = null;
        LATER.execute(this::connect);
      }
    }
  }

  /** From one connection to its end. */
  private static final class Visit implements WebSocket.Listener {
    private final Reader reader;
    private final StringBuilder text = new StringBuilder();
    private volatile @Nullable WebSocket socket;
    private int left;

    Visit(Reader reader, int messages) {
      this.reader = reader;
      this.left = messages;
    }

    void abort() {
      WebSocket open = socket;
      if (open != null) {
        open.abort();
      }
    }

    @Override
    public void onOpen(WebSocket from) {
      socket = from;
      from.request(1);
    }

    @Override
    public @Nullable CompletionStage<?> onText(WebSocket from, CharSequence part, boolean isLast) {
      text.append(part);
      if (isLast) {
        String message = text.toString();
        text.setLength(0);
        if (!reader.take(this, message)) {
          from.abort();
          return null;
        }
        if (--left == 0) {
          from.abort();
          reader.ended(this);
          return null;
        }
      }
      from.request(1);
      return null;
    }

    @Override
    public @Nullable CompletionStage<?> onClose(WebSocket from, int code, String reason) {
      reader.ended(this);
      return null;
    }

    @Override
    public void onError(WebSocket from, Throwable error) {
      reader.ended(this);
    }
  }
}
