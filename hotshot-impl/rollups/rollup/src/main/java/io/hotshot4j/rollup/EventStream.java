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
import java.nio.ByteBuffer;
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
  private static final int BUFFER_BYTES = 16 << 10;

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
    ByteBuffer received = ByteBuffer.allocate(BUFFER_BYTES).limit(0);
    while (isWanted) {
      Line line = new Line(in, received);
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

    /** The bytes that have been read from the stream, and that no line has taken yet. */
    private final ByteBuffer received;

    private boolean hasEnded;

    /** The bytes since the line's start or its last event. */
    private int length;

    Line(InputStream in, ByteBuffer received) {
      this.in = in;
      this.received = received;
    }

    @Override
    public int read() throws IOException {
      byte[] one = new byte[1];
      return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
    }

    @Override
    public int read(byte[] into, int offset, int max) throws IOException {
      if (hasEnded || max == 0) {
        return max == 0 ? 0 : -1;
      }
      if (!nodes.isActive() || nodes.time.nanoTime() - progressNanos >= STALL_NANOS) {
        throw new IOException("the stream has no new blocks");
      }
      while (!received.hasRemaining()) {
        int read = in.read(received.array());
        if (read < 0) {
          throw new IOException("the stream has ended");
        }
        received.position(0).limit(read);
      }
      int most = Math.min(max, received.remaining());
      int count = 0;
      while (count < most && received.get(received.position() + count) != '\n') {
        count++;
      }
      received.get(into, offset, count);
      if (count < most) {
        received.get();
        hasEnded = true;
      }
      length += count;
      if (length > NodeRotation.MAX_RESPONSE_BYTES) {
        throw new IOException("an event exceeds 16 MiB");
      }
      return count == 0 ? -1 : count;
    }
  }
}
