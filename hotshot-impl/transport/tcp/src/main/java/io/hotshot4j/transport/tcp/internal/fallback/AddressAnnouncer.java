package io.hotshot4j.transport.tcp.internal.fallback;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.support.internal.time.Backoff;
import io.hotshot4j.transport.PeerId;
import io.hotshot4j.transport.SendResult;
import io.hotshot4j.transport.Topic;
import io.hotshot4j.transport.Transport;
import io.hotshot4j.transport.tcp.internal.PeerDiscovery;
import java.nio.ByteBuffer;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Broadcasts this node's addresses over the backup transport, such as the CDN. The topic is one
 * that only fallback transports subscribe to, so neither other nodes nor the relay server have to
 * know about it.
 */
final class AddressAnnouncer {
  static final Topic TOPIC = new Topic("hotshot-peers");

  /**
   * The minimum time between broadcasts of this node's addresses, however many peers ask for them.
   */
  private static final long MIN_PAUSE_NANOS = 500_000_000L;

  /**
   * The maximum interval between broadcasts of this node's addresses. They may be lost, so they are
   * repeated at intervals that double up to this.
   */
  private static final long LONGEST_PAUSE_NANOS = 32_000_000_000L;

  private static final int LONGEST_ANNOUNCEMENT = 4 << 10;

  private final PeerDiscovery discovery;
  private final Transport second;
  private final AtomicBoolean isAsked = new AtomicBoolean();
  private final AtomicBoolean mustAsk = new AtomicBoolean(true);

  // On the timer thread only.
  private final Backoff pauses = new Backoff(2 * MIN_PAUSE_NANOS, LONGEST_PAUSE_NANOS);
  private long generation;
  private Bytes announced = Bytes.EMPTY;
  private long sentNanos;
  private long pauseNanos;

  AddressAnnouncer(PeerDiscovery discovery, Transport second, long now) {
    this.discovery = discovery;
    this.second = second;
    this.sentNanos = now - MIN_PAUSE_NANOS;
  }

  /**
   * Makes the next address broadcast also request the peers' addresses, which this node may have
   * missed before the backup transport connected. Thread-safe.
   */
  void onConnected() {
    mustAsk.set(true);
  }

  /**
   * Passes the addresses that a peer has broadcast to peer discovery, and notes whether the peer
   * requests this node's addresses. Thread-safe.
   */
  void onGreeting(PeerId from, ByteBuffer body) {
    if (body.hasRemaining() && body.remaining() <= LONGEST_ANNOUNCEMENT) {
      if (body.get() != 0) {
        isAsked.set(true);
      }
      discovery.learn(from, Bytes.wrap(body));
    }
  }

  /**
   * Broadcasts this node's addresses if that is due. A node with no addresses to announce and no
   * direct peers only requests the others' addresses, and neither answers nor repeats, so that many
   * observers cause little traffic.
   */
  void tick(long now, boolean hasDirectPeers) {
    if (now - sentNanos < MIN_PAUSE_NANOS) {
      return;
    }
    long current = discovery.generation();
    Bytes announcement = discovery.announcement();
    boolean asks =
        mustAsk.getAndSet(false) || current != generation || !announcement.equals(announced);
    boolean isOfInterest = hasDirectPeers || !announcement.isEmpty();
    if (!asks && !(isOfInterest && (isAsked.get() || now - sentNanos >= pauseNanos))) {
      return;
    }
    isAsked.set(false);
    generation = current;
    announced = announcement;
    sentNanos = now;
    if (asks) {
      pauses.reset();
    }
    pauseNanos = pauses.next();
    ByteBuffer body =
        new CanonicalWriter(256).u8(asks ? 1 : 0).raw(announcement).toBytes().toFrame();
    if (second.broadcast(TOPIC, FallbackTransportFrame.of(FallbackTransportFrame.GREETING, body))
            != SendResult.SENT
        && asks) {
      mustAsk.set(true);
    }
  }
}
