package io.hotshot4j.rollup;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.ethereum.internal.http.Http;
import io.hotshot4j.ethereum.internal.http.StreamedGet;
import io.hotshot4j.state.machine.Event;
import io.hotshot4j.support.internal.json.Json;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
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

  private final NodeRotation nodes;
  private final BiPredicate<BlockHeight, List<Event>> handler;
  private long next;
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
    long progressNanos = nodes.time.nanoTime();
    long id = -1;
    String data = "";
    while (isWanted) {
      String line = line(in, progressNanos);
      if (line.startsWith("id:")) {
        id = NodeRotation.number(line.substring(3).strip());
      } else if (line.startsWith("data:")) {
        data = line.substring(5);
      } else if (line.isEmpty()) {
        if (id >= next) {
          List<Event> events =
              data.isEmpty() ? List.of() : events(Json.parse("an event", data.getBytes(UTF_8)));
          isWanted = events.isEmpty() || handler.test(new BlockHeight(id), events);
          next = id + 1;
          progressNanos = nodes.time.nanoTime();
        }
        data = "";
      }
    }
  }

  private String line(InputStream in, long progressNanos) throws IOException {
    var line = new ByteArrayOutputStream();
    while (nodes.isActive() && nodes.time.nanoTime() - progressNanos < STALL_NANOS) {
      int read = in.read();
      if (read == '\n') {
        return line.toString(UTF_8).strip();
      }
      if (read < 0 || line.size() == NodeRotation.MAX_RESPONSE_BYTES) {
        throw new IOException(read < 0 ? "the stream has ended" : "a block's events exceed 16 MiB");
      }
      line.write(read);
    }
    throw new IOException("the stream has no new blocks");
  }

  /** Parses the {@code events} field in the JSON of a block or a call. */
  static List<Event> events(Json parent) throws IOException {
    List<Event> events = new ArrayList<>();
    for (Json each : parent.field("events").items()) {
      try {
        events.add(new Event(each.field("type").text(), each.field("data").bytes()));
      } catch (IllegalArgumentException e) {
        throw new IOException(e.getMessage(), e);
      }
    }
    return List.copyOf(events);
  }
}
