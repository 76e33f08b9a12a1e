package io.hotshot4j.runtimesim.scale;

import static io.hotshot4j.sim.kit.VirtualTime.MILLI;

import io.hotshot4j.sim.kit.Dice;
import io.hotshot4j.sim.kit.VirtualTime;
import io.hotshot4j.transport.InboundHandler;
import io.hotshot4j.transport.PeerId;
import io.hotshot4j.transport.SendResult;
import io.hotshot4j.transport.Topic;
import io.hotshot4j.transport.Transport;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A model of the CDN server and its clients, with the limits of {@code cdn-protocol.md}. */
final class Relay {
  private static final long QUEUE_BYTES = 16 << 20;
  private static final long FULL_QUEUE_NANOS = 500 * MILLI;
  private static final long BATCH_NANOS = 100 * MILLI;
  private static final long FIRST_RETRY_NANOS = 100 * MILLI;
  private static final long LONGEST_RETRY_NANOS = 2_000 * MILLI;
  private static final int DIRECT_HEADER_BYTES = 71;
  private static final int BROADCAST_HEADER_BYTES = 46;

  /** By the code of a kind of frame: the copies for clients, including those that are dropped. */
  final long[] frames = new long[32];

  final long[] bytes = new long[32];
  int slowClients;

  private final VirtualTime time;
  private final Dice dice;
  private final long hopNanos;
  private final SharedLink inbound;
  private final SharedLink outbound;
  private final Map<PeerId, Connection> connections = new LinkedHashMap<>();
  private final Set<PeerId> changed = new LinkedHashSet<>();
  private boolean isUp = true;

  /** Creates a server through which a frame takes this long if the link is idle. */
  Relay(VirtualTime time, Dice dice, long delayNanos, long bitsPerSecond) {
    this.time = time;
    this.dice = dice;
    hopNanos = delayNanos / 2;
    inbound = new SharedLink(time, bitsPerSecond);
    outbound = new SharedLink(time, bitsPerSecond);
  }

  void setRate(long bitsPerSecond) {
    inbound.bitsPerSecond = bitsPerSecond;
    outbound.bitsPerSecond = bitsPerSecond;
  }

  /** Drops all connections with their frames, and accepts none for a time. */
  void restart(long downNanos) {
    isUp = false;
    List.copyOf(connections.values()).forEach(Connection::close);
    time.after(downNanos, () -> isUp = true);
  }

  private void onChanged(PeerId peer) {
    if (changed.isEmpty()) {
      time.after(BATCH_NANOS, this::announce);
    }
    changed.add(peer);
  }

  /** Tells new clients who is present, and the others what has changed. */
  private void announce() {
    Set<PeerId> present = new LinkedHashSet<>(connections.keySet());
    List<PeerId> news = List.copyOf(changed);
    for (Connection each : new ArrayList<>(connections.values())) {
      Collection<PeerId> told = changed.contains(each.client.id) ? present : news;
      each.deliver(
          told.size() * 40, () -> told.forEach(peer -> each.tell(peer, present.contains(peer))));
    }
    changed.clear();
  }

  /** One connection of a client. */
  private final class Connection {
    final Client client;
    final SharedLink.Queue up = inbound.new Queue();
    final SharedLink.Queue down = outbound.new Queue();
    final Set<PeerId> present = new LinkedHashSet<>();
    long fullSinceNanos = -1;
    boolean isClosed;

    Connection(Client client) {
      this.client = client;
    }

    void tell(PeerId peer, boolean isPresent) {
      if (!peer.equals(client.id) && (isPresent ? present.add(peer) : present.remove(peer))) {
        client.handler().onPeer(peer, isPresent);
      }
    }

    SendResult send(ByteBuffer frame, int header, Supplier<List<Connection>> receivers) {
      int length = header + frame.remaining();
      if (up.bytes() + length > QUEUE_BYTES) {
        return SendResult.BACK_PRESSURED;
      }
      int kind = frame.get(frame.position() + 1);
      Runnable relay =
          () -> {
            for (Connection to : receivers.get()) {
              frames[kind]++;
              bytes[kind] += length;
              to.deliver(length, () -> to.client.handler().onFrame(client.id, frame.duplicate()));
            }
          };
      up.add(length, () -> time.after(hopNanos, relay));
      return SendResult.SENT;
    }

    void deliver(int length, Runnable arrival) {
      if (down.bytes() + length <= QUEUE_BYTES) {
        fullSinceNanos = -1;
        down.add(length, () -> time.after(hopNanos, () -> unlessClosed(arrival)));
      } else if (fullSinceNanos < 0) {
        fullSinceNanos = time.nowNanos();
      } else if (time.nowNanos() - fullSinceNanos >= FULL_QUEUE_NANOS) {
        slowClients++;
        close();
      }
    }

    private void unlessClosed(Runnable arrival) {
      if (!isClosed) {
        arrival.run();
      }
    }

    void close() {
      isClosed = true;
      up.clear();
      down.clear();
      connections.remove(client.id);
      onChanged(client.id);
      client.connection = null;
      if (!client.isClosed) {
        List.copyOf(present).forEach(peer -> tell(peer, false));
        client.connectAfter(FIRST_RETRY_NANOS);
      }
    }
  }

  /** The transport of one process. */
  class Client implements Transport {
    private final PeerId id;
    private @Nullable InboundHandler handler;
    private @Nullable Connection connection;
    private boolean isClosed;

    Client(PeerId id) {
      this.id = id;
    }

    private InboundHandler handler() {
      return Objects.requireNonNull(handler);
    }

    @Override
    public CompletionStage<Void> start(Set<Topic> topics, InboundHandler to) {
      handler = to;
      connectAfter(FIRST_RETRY_NANOS);
      return CompletableFuture.allOf();
    }

    private void connectAfter(long pauseNanos) {
      time.after(
          dice.between(pauseNanos / 2, pauseNanos),
          () -> {
            if (isUp && !isClosed) {
              connection = new Connection(this);
              connections.put(id, connection);
              onChanged(id);
            } else if (!isClosed) {
              connectAfter(Math.min(2 * pauseNanos, LONGEST_RETRY_NANOS));
            }
          });
    }

    @Override
    public SendResult send(PeerId to, ByteBuffer frame) {
      return connection == null || !connection.present.contains(to)
          ? SendResult.UNREACHABLE
          : connection.send(
              frame,
              DIRECT_HEADER_BYTES,
              () -> connections.containsKey(to) ? List.of(connections.get(to)) : List.of());
    }

    @Override
    public SendResult broadcast(Topic topic, ByteBuffer frame) {
      return connection == null
          ? SendResult.UNREACHABLE
          : connection.send(
              frame,
              BROADCAST_HEADER_BYTES,
              () -> connections.values().stream().filter(to -> !to.client.id.equals(id)).toList());
    }

    @Override
    public boolean staysInJvm() {
      return true;
    }

    @Override
    public int maxFrameLength() {
      return 8 << 20;
    }

    @Override
    public void close() {
      isClosed = true;
      if (connection != null) {
        connection.close();
      }
    }
  }
}
