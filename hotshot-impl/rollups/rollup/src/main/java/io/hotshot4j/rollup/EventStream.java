package io.hotshot4j.rollup;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.ethereum.internal.http.Http;
import io.hotshot4j.ethereum.internal.http.StreamedGet;
import io.hotshot4j.state.machine.Event;
import io.hotshot4j.support.internal.json.Json;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiPredicate;

/**
 * Streams the state machine's events from a node as server-sent events. After a failure, it resumes
 * after the last complete message, at any node.
 */
final class EventStream {
  /**
   * How long an event stream may be silent before it counts as failed: 3 of the node's heartbeats.
   */
  private static final Duration SILENCE = Duration.ofSeconds(15);

  /**
   * How long a stream may go without a new block: the time of four blocks of an idle network.
   * Silence is not enough, because a node that is cut off still sends heartbeats.
   */
  private static final long STALL_NANOS = 120_000_000_000L;

  private static final String DATA = "data:";

  /** About the heap that an event takes besides its data. */
  private static final long EVENT_OVERHEAD = 192;

  /** The most heap that one block's events may take, so that a faulty node cannot exhaust it. */
  long maxBlockBytes = Runtime.getRuntime().maxMemory() / 4;

  private final NodeRotation nodes;
  private final BiPredicate<BlockHeight, List<Event>> handler;
  private long next;
  private long progressNanos;
  private boolean isWanted = true;

  EventStream(NodeRotation nodes, BlockHeight from, BiPredicate<BlockHeight, List<Event>> handler) {
    this.nodes = nodes;
    this.next = Math.max(1, from.value());
    this.handler = handler;
  }

  void run() throws InterruptedException {
    while (isWanted) {
      nodes.firstStream(this::attempt);
    }
  }

  /**
   * Streams from one node, and returns the next height. A stream that fails after some progress
   * counts as a success, so the time limit for retries begins anew.
   */
  private long attempt(URI node) throws IOException {
    long from = next;
    URI url = Http.url(node, "/v0/events?from=" + from);
    try (var response = new StreamedGet(url, SILENCE)) {
      if (response.status() != Http.OK) {
        throw new NodeRotation.Refusal(
            NodeRotation.parse(response.status(), response.body().readNBytes(4096)));
      }
      read(response.body());
    } catch (IOException e) {
      if (next == from) {
        throw e;
      }
    }
    return next;
  }

  void read(InputStream in) throws IOException {
    progressNanos = nodes.time.nanoTime();
    long id = -1;
    Optional<List<Event>> events = Optional.of(List.of());
    while (isWanted) {
      Line line = new Line(in);
      String start = new String(line.readNBytes(DATA.length()), UTF_8);
      if (start.equals(DATA)) {
        events = readEvents(line);
        continue;
      }
      String text = (start + new String(line.readAllBytes(), UTF_8)).strip();
      if (text.startsWith("id:")) {
        id = NodeRotation.number(text.substring(3).strip());
      } else if (text.isEmpty()) {
        if (id >= next) {
          List<Event> all = events.orElseThrow(() -> new IOException("a message has no events"));
          isWanted = all.isEmpty() || handler.test(new BlockHeight(id), all);
          next = id + 1;
          progressNanos = nodes.time.nanoTime();
        } else if (id < 0 && events.filter(all -> !all.isEmpty()).isPresent()) {
          throw new IOException("a message with events has no id");
        }
        id = -1;
        events = Optional.of(List.of());
      }
    }
  }

  /**
   * Parses a message's events as they arrive, so that only the heap limits their number. Returns
   * empty if it has no such field, like the report of a failure.
   */
  private Optional<List<Event>> readEvents(Line line) throws IOException {
    List<Event> events = new ArrayList<>();
    AtomicLong room = new AtomicLong(maxBlockBytes);
    boolean hasField =
        Json.forEachItem(
            "a message",
            line,
            "events",
            item -> {
              Event event = event(item);
              if (room.addAndGet(-EVENT_OVERHEAD - event.data().length()) < 0) {
                throw new IOException("a block's events exceed a quarter of the heap; raise -Xmx");
              }
              events.add(event);
              line.length = 0;
              progressNanos = nodes.time.nanoTime();
            });
    return hasField ? Optional.of(List.copyOf(events)) : Optional.empty();
  }

  /** Parses the {@code events} field in the JSON of a call. */
  static List<Event> events(Json parent) throws IOException {
    List<Event> events = new ArrayList<>();
    for (Json each : parent.field("events").items()) {
      events.add(event(each));
    }
    return List.copyOf(events);
  }

  private static Event event(Json json) throws IOException {
    try {
      return new Event(json.field("type").text(), json.field("data").bytes());
    } catch (IllegalArgumentException e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  /** The bytes of a stream up to its next line break. */
  private final class Line extends InputStream {
    private final InputStream in;
    private boolean hasEnded;

    /** The bytes since the line's start or its last event. */
    private int length;

    Line(InputStream in) {
      this.in = in;
    }

    @Override
    public int read() throws IOException {
      if (hasEnded) {
        return -1;
      }
      if (!nodes.isActive() || nodes.time.nanoTime() - progressNanos >= STALL_NANOS) {
        throw new IOException("the stream has no new blocks");
      }
      int read = in.read();
      if (read < 0 || ++length > NodeRotation.MAX_RESPONSE_BYTES) {
        throw new IOException(read < 0 ? "the stream has ended" : "an event exceeds 16 MiB");
      }
      hasEnded = read == '\n';
      return hasEnded ? -1 : read;
    }

    /** Unlike the inherited method, this never swallows a failure. */
    @Override
    public int read(byte[] into, int offset, int max) throws IOException {
      for (int count = 0; count < max; count++) {
        int read = read();
        if (read < 0) {
          return count == 0 ? -1 : count;
        }
        into[offset + count] = (byte) read;
      }
      return max;
    }
  }
}
