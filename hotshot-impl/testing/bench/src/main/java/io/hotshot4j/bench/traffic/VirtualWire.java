package io.hotshot4j.bench.traffic;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.sim.kit.VirtualTime;
import io.hotshot4j.transport.Admission;
import io.hotshot4j.transport.InboundHandler;
import io.hotshot4j.transport.PeerId;
import io.hotshot4j.transport.SendResult;
import io.hotshot4j.transport.Topic;
import io.hotshot4j.transport.Transport;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** A network without faults: every frame is counted and arrives, in order on each link. */
final class VirtualWire {
  private static final int MAX_FRAME_BYTES = 64 << 20;

  private final VirtualTime time;
  private final Delays delays;
  private final Traffic traffic;
  private final List<Endpoint> endpoints = new ArrayList<>();
  private final Map<PeerId, Endpoint> byPeer = new HashMap<>();

  /** How long a frame takes between two endpoints, which are given by index. */
  interface Delays {
    long nanos(int from, int to);
  }

  VirtualWire(VirtualTime time, Delays delays, Traffic traffic, List<PeerId> peers) {
    this.time = time;
    this.delays = delays;
    this.traffic = traffic;
    for (PeerId peer : peers) {
      Endpoint endpoint = new Endpoint(endpoints.size(), peer, peers.size());
      endpoints.add(endpoint);
      byPeer.put(peer, endpoint);
    }
  }

  Transport endpoint(int index) {
    return endpoints.get(index);
  }

  private final class Endpoint implements Transport {
    private final int index;
    private final PeerId self;

    /** When the latest frame to each endpoint arrives. */
    private final long[] arrivalNanos;

    private @Nullable InboundHandler handler;

    Endpoint(int index, PeerId self, int endpoints) {
      this.index = index;
      this.arrivalNanos = new long[endpoints];
      this.self = self;
    }

    @Override
    public CompletionStage<Void> start(Set<Topic> topics, InboundHandler inbound) {
      handler = inbound;
      for (Endpoint other : endpoints) {
        if (other != this) {
          time.after(delays.nanos(index, other.index), () -> appear(other));
        }
      }
      return CompletableFuture.completedStage(null);
    }

    @Override
    public SendResult send(PeerId to, ByteBuffer frame) {
      Endpoint receiver = byPeer.get(to);
      if (receiver == null || receiver == this) {
        return SendResult.UNREACHABLE;
      }
      traffic.add(Bytes.wrap(frame), 1, time.nowNanos());
      transmit(receiver, frame);
      return SendResult.SENT;
    }

    @Override
    public SendResult broadcast(Topic topic, ByteBuffer frame) {
      traffic.add(Bytes.wrap(frame), endpoints.size() - 1, time.nowNanos());
      for (Endpoint receiver : endpoints) {
        if (receiver != this) {
          transmit(receiver, frame);
        }
      }
      return SendResult.SENT;
    }

    private void transmit(Endpoint receiver, ByteBuffer frame) {
      int to = receiver.index;
      arrivalNanos[to] = Math.max(arrivalNanos[to], time.nowNanos() + delays.nanos(index, to));
      time.at(arrivalNanos[to], () -> receiver.deliver(self, frame));
    }

    /** Both of two endpoints that are there are told of each other. */
    private void appear(Endpoint other) {
      InboundHandler here = handler;
      InboundHandler there = other.handler;
      if (here != null && there != null) {
        here.onPeer(other.self, true);
        there.onPeer(self, true);
      }
    }

    private void deliver(PeerId from, ByteBuffer frame) {
      InboundHandler to = handler;
      if (to != null && to.onFrame(from, frame.duplicate()) != Admission.ACCEPTED) {
        throw new IllegalStateException("A node rejected a frame");
      }
    }

    @Override
    public boolean staysInJvm() {
      return true;
    }

    @Override
    public int maxFrameLength() {
      return MAX_FRAME_BYTES;
    }

    @Override
    public void close() {
      handler = null;
    }
  }
}
