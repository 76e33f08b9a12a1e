package io.hotshot4j.runtimesim.internal.link;

import io.hotshot4j.sim.kit.VirtualTime;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;

/** One direction of a host's link. Its connections take turns, one segment each. */
final class Port {
  private final VirtualTime time;
  private final Map<Integer, Connection> connections = new HashMap<>();

  /** The connections with queued segments. The first one is transmitting. */
  private final ArrayDeque<Connection> turns = new ArrayDeque<>();

  private long bytesPerSecond = Links.UNLIMITED;

  private record Segment(int bytes, Runnable transmitted) {}

  private static final class Connection {
    private final ArrayDeque<Segment> segments = new ArrayDeque<>();
    private long bytes;
  }

  Port(VirtualTime time) {
    this.time = time;
  }

  void setRate(long rate) {
    bytesPerSecond = rate;
  }

  /** Whether a segment would pass at once. */
  boolean isFree() {
    return bytesPerSecond == Links.UNLIMITED && turns.isEmpty();
  }

  long queuedBytes(int connection) {
    Connection known = connections.get(connection);
    return known == null ? 0 : known.bytes;
  }

  void add(int connection, int bytes, Runnable transmitted) {
    Connection queue = connections.computeIfAbsent(connection, _ -> new Connection());
    queue.bytes += bytes;
    queue.segments.add(new Segment(bytes, transmitted));
    if (queue.segments.size() == 1) {
      turns.add(queue);
      if (turns.size() == 1) {
        transmit();
      }
    }
  }

  private void transmit() {
    long bytes = turns.element().segments.element().bytes();
    time.after(bytes * 1_000 * VirtualTime.MILLI / bytesPerSecond, this::onTransmitted);
  }

  private void onTransmitted() {
    Connection queue = turns.remove();
    Segment segment = queue.segments.remove();
    queue.bytes -= segment.bytes();
    if (!queue.segments.isEmpty()) {
      turns.add(queue);
    }
    if (!turns.isEmpty()) {
      transmit();
    }
    segment.transmitted().run();
  }
}
