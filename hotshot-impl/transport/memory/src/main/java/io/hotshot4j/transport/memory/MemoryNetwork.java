package io.hotshot4j.transport.memory;

import io.hotshot4j.transport.PeerId;
import io.hotshot4j.transport.Transport;
import io.hotshot4j.transport.TransportException;
import java.util.Collection;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import org.jspecify.annotations.Nullable;

/**
 * Connects endpoints within one JVM. Frames are not copied, and are dropped only when an inbound
 * queue is full ({@link #MAX_QUEUED_FRAMES}, {@link #MAX_QUEUED_BYTES}).
 */
public final class MemoryNetwork {
  /**
   * The maximum frame length in bytes: the largest block that a genesis can allow, plus 64 KiB for
   * its header and certificates.
   */
  public static final int MAX_FRAME_BYTES = (16 << 20) + (64 << 10);

  /** The maximum number of frames queued for one endpoint. */
  public static final int MAX_QUEUED_FRAMES = 4_096;

  /** The maximum number of bytes queued for one endpoint. */
  public static final long MAX_QUEUED_BYTES = 64L << 20;

  private final Map<PeerId, MemoryEndpoint> running = new ConcurrentSkipListMap<>();

  private MemoryNetwork() {}

  /** Creates an empty network. */
  public static MemoryNetwork create() {
    return new MemoryNetwork();
  }

  /**
   * Returns a new, unstarted transport for the peer. Only one endpoint per peer can run at a time;
   * once it is closed, another may be started.
   */
  public Transport endpoint(PeerId self) {
    return new MemoryEndpoint(this, self);
  }

  /**
   * Adds an endpoint and introduces it and the running ones to each other. Joins and leaves are
   * serialized, so that all endpoints see them in the same order.
   */
  synchronized void join(MemoryEndpoint endpoint) {
    MemoryEndpoint other = running.putIfAbsent(endpoint.self(), endpoint);
    if (other != null) {
      throw new TransportException(
          "peer " + endpoint.self() + " is already running in this network; close it first");
    }
    for (MemoryEndpoint peer : running.values()) {
      if (!peer.self().equals(endpoint.self())) {
        endpoint.notePeer(peer.self(), true);
        peer.notePeer(endpoint.self(), true);
      }
    }
  }

  synchronized void leave(MemoryEndpoint endpoint) {
    if (running.remove(endpoint.self(), endpoint)) {
      running.values().forEach(peer -> peer.notePeer(endpoint.self(), false));
    }
  }

  @Nullable MemoryEndpoint find(PeerId peer) {
    return running.get(peer);
  }

  Collection<MemoryEndpoint> running() {
    return running.values();
  }
}
