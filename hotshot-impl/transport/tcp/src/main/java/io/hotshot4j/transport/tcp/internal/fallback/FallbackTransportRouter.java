package io.hotshot4j.transport.tcp.internal.fallback;

import io.hotshot4j.transport.Admission;
import io.hotshot4j.transport.InboundHandler;
import io.hotshot4j.transport.PeerId;
import io.hotshot4j.transport.SendResult;
import io.hotshot4j.transport.Topic;
import io.hotshot4j.transport.Transport;
import io.hotshot4j.transport.tcp.internal.PeerDiscovery;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/** Chooses the transport for each frame, and merges what the two deliver. Any thread. */
public final class FallbackTransportRouter {
  /** How often {@link #tick} should be called. */
  public static final long TICK_MILLIS = 50;

  private static final int LOCKS = 64;
  private static final long DUPLICATE_BYTES = 32 << 20;

  private final Transport first;
  private final Transport second;
  private final PeerDiscovery discovery;
  private final InboundHandler handler;
  private final LongSupplier nanoTime;
  private final AddressAnnouncer announcer;
  private final Map<PeerId, PeerFailoverState> routes = new ConcurrentHashMap<>();
  private final AtomicLong freeBytes = new AtomicLong(DUPLICATE_BYTES);
  private final AtomicInteger secondPeers = new AtomicInteger();

  /**
   * The routes of the few peers that the first transport reaches. {@code indirect} counts those
   * that only the second reaches.
   */
  private final Map<PeerId, PeerFailoverState> direct = new ConcurrentHashMap<>();

  private final AtomicInteger indirect = new AtomicInteger();

  /** Striped locks that serialize the handler calls for each peer, as the engine expects. */
  private final List<ReentrantLock> locks =
      Stream.generate(ReentrantLock::new).limit(LOCKS).toList();

  private volatile boolean isClosed;

  public FallbackTransportRouter(
      Transport first,
      Transport second,
      PeerDiscovery discovery,
      InboundHandler handler,
      LongSupplier nanoTime) {
    this.first = first;
    this.second = second;
    this.discovery = discovery;
    this.handler = handler;
    this.nanoTime = nanoTime;
    this.announcer = new AddressAnnouncer(discovery, second, nanoTime.getAsLong());
  }

  /**
   * Returns these topics plus the one for address announcements, for the backup transport to
   * subscribe to.
   */
  public static Set<Topic> withOwn(Set<Topic> topics) {
    Set<Topic> all = new HashSet<>(topics);
    all.add(AddressAnnouncer.TOPIC);
    return all;
  }

  /** Returns the handler for the first or the second transport. */
  public InboundHandler handler(boolean isFirst) {
    return new InboundHandler() {
      @Override
      public Admission onFrame(PeerId from, ByteBuffer frame) {
        if (!FallbackTransportFrame.isOne(frame)) {
          return deliver(isFirst, from, frame);
        }
        if (FallbackTransportFrame.kind(frame) == FallbackTransportFrame.ESCAPED) {
          return deliver(isFirst, from, FallbackTransportFrame.body(frame));
        }
        onOwnFrame(
            isFirst, from, FallbackTransportFrame.kind(frame), FallbackTransportFrame.body(frame));
        return Admission.ACCEPTED;
      }

      @Override
      public void onPeer(PeerId peer, boolean present) {
        if (lock(peer)) {
          try {
            note(isFirst, peer, present);
          } finally {
            lockOf(peer).unlock();
          }
        }
      }
    };
  }

  private ReentrantLock lockOf(PeerId peer) {
    return locks.get(Math.floorMod(peer.hashCode(), LOCKS));
  }

  /**
   * Acquires the peer's lock, or returns false once the router is closed. The holder may be a
   * callback that closes the transport and waits for this thread.
   */
  private boolean lock(PeerId peer) {
    ReentrantLock lock = lockOf(peer);
    boolean wasInterrupted = false;
    boolean isHeld = !isClosed && lock.tryLock();
    while (!isHeld && !isClosed) {
      try {
        isHeld = lock.tryLock(TICK_MILLIS, TimeUnit.MILLISECONDS);
      } catch (InterruptedException _) {
        wasInterrupted = true;
      }
    }
    if (wasInterrupted) {
      Thread.currentThread().interrupt();
    }
    return isHeld;
  }

  private void note(boolean isFirst, PeerId peer, boolean present) {
    long now = nanoTime.getAsLong();
    PeerFailoverState route =
        routes.computeIfAbsent(peer, _ -> new PeerFailoverState(freeBytes, now));
    boolean wasPresent = route.hasFirst || route.hasSecond;
    int wasIndirect = route.hasSecond && !route.hasFirst ? 1 : 0;
    if (isFirst) {
      route.roundTrips = new PrimaryPathFailureDetector(now);
      route.hasFirst = present;
      direct.compute(peer, (_, _) -> present ? route : null);
    } else if (route.hasSecond != present) {
      route.hasSecond = present;
      if (secondPeers.getAndAdd(present ? 1 : -1) == 0) {
        announcer.onConnected();
      }
    }
    indirect.addAndGet((route.hasSecond && !route.hasFirst ? 1 : 0) - wasIndirect);
    if (!present) {
      route.duplicates.expire(now + DuplicateFrameFilter.WINDOW_NANOS);
    }
    boolean isPresent = route.hasFirst || route.hasSecond;
    if (!isPresent) {
      routes.remove(peer);
    }
    if (isPresent != wasPresent) {
      handler.onPeer(peer, isPresent);
    }
  }

  private Admission deliver(boolean isFirst, PeerId from, ByteBuffer frame) {
    if (!lock(from)) {
      return Admission.ACCEPTED;
    }
    try {
      PeerFailoverState route = direct.get(from);
      if (route == null) {
        return handler.onFrame(from, frame);
      }
      long now = nanoTime.getAsLong();
      if (!route.admits(isFirst, frame, now)) {
        return Admission.ACCEPTED;
      }
      Admission admission = handler.onFrame(from, frame.duplicate());
      if (admission == Admission.ACCEPTED) {
        route.onDelivered(isFirst, frame, now);
      }
      return admission;
    } finally {
      lockOf(from).unlock();
    }
  }

  /**
   * Handles an address announcement, a round-trip probe or a probe's answer. Unknown kinds are
   * ignored, because they may come from a later release.
   */
  private void onOwnFrame(boolean isFirst, PeerId from, byte kind, ByteBuffer body) {
    long now = nanoTime.getAsLong();
    PeerFailoverState route = routes.get(from);
    boolean isClock = isFirst && body.remaining() == Long.BYTES;
    if (kind == FallbackTransportFrame.GREETING && !isFirst) {
      announcer.onGreeting(from, body);
    } else if (kind == FallbackTransportFrame.PROBE
        && isClock
        && route != null
        && route.roundTrips.mayAnswer(now)) {
      first.send(from, FallbackTransportFrame.of(FallbackTransportFrame.ANSWER, body));
    } else if (kind == FallbackTransportFrame.ANSWER && isClock && route != null) {
      route.roundTrips.onAnswer(body.getLong(), now);
    }
    if (route != null) {
      route.hasGreeted = true;
      if (isFirst) {
        route.answersProbes = true;
      }
    }
  }

  /**
   * Sends the address announcements and round-trip probes that are due, and expires the frames kept
   * for duplicate detection. Must not be called concurrently.
   */
  public void tick() {
    long now = nanoTime.getAsLong();
    announcer.tick(now, !direct.isEmpty());
    direct.forEach((peer, route) -> {
      if (route.hasGreeted && route.roundTrips.isProbeDue(now)) {
        first.send(
            peer,
            FallbackTransportFrame.of(
                FallbackTransportFrame.PROBE, ByteBuffer.allocate(Long.BYTES).putLong(0, now)));
      }
      ReentrantLock lock = lockOf(peer);
      if (lock.tryLock()) {
        try {
          route.duplicates.expire(now);
        } finally {
          lock.unlock();
        }
      }
    });
  }

  public SendResult send(PeerId to, ByteBuffer frame) {
    ByteBuffer escaped = FallbackTransportFrame.escape(frame);
    PeerFailoverState route = direct.get(to);
    if (route == null) {
      return better(send(second, to, escaped), discovery.sendToVisitor(to, frame));
    }
    route.roundTrips.onUsed();
    if (!route.needsSecond()) {
      SendResult result = send(first, to, escaped);
      return result == SendResult.UNREACHABLE ? send(second, to, escaped) : result;
    }
    SendResult result = send(second, to, escaped);
    boolean isDone =
        result == SendResult.SENT
            && frame.remaining() > PeerFailoverState.SMALL_BYTES
            && route.reliesOnSecond();
    return isDone ? result : better(send(first, to, escaped), result);
  }

  private static SendResult send(Transport over, PeerId to, ByteBuffer frame) {
    return frame.remaining() > over.maxFrameLength()
        ? SendResult.UNREACHABLE
        : running(over.send(to, frame));
  }

  /**
   * Broadcasts over the first transport, and also over the second if that fails or any peer needs
   * it. Directly reached peers therefore never depend on the second transport for a broadcast.
   */
  public SendResult broadcast(Topic topic, ByteBuffer frame) {
    ByteBuffer escaped = FallbackTransportFrame.escape(frame);
    SendResult result = broadcast(first, topic, escaped);
    boolean needsSecond = indirect.get() > 0 || result != SendResult.SENT;
    for (PeerFailoverState route : direct.values()) {
      route.roundTrips.onUsed();
      needsSecond |= route.needsSecond();
    }
    return needsSecond ? better(result, broadcast(second, topic, escaped)) : result;
  }

  private static SendResult broadcast(Transport over, Topic topic, ByteBuffer frame) {
    return frame.remaining() > over.maxFrameLength()
        ? SendResult.UNREACHABLE
        : running(over.broadcast(topic, frame));
  }

  /**
   * Maps {@code CLOSED} to {@code UNREACHABLE}: one transport that is closed, or not started yet,
   * does not make the pair closed.
   */
  private static SendResult running(SendResult result) {
    return result == SendResult.CLOSED ? SendResult.UNREACHABLE : result;
  }

  private static SendResult better(SendResult one, SendResult other) {
    return one == SendResult.SENT || other == SendResult.UNREACHABLE ? one : other;
  }

  /**
   * Returns whether the observer may submit transactions. Only a transport on which it is present
   * can grant that.
   */
  public boolean maySubmit(PeerId observer) {
    PeerFailoverState route = routes.get(observer);
    return route != null
        && (route.hasFirst && first.maySubmit(observer)
            || route.hasSecond && second.maySubmit(observer));
  }

  public boolean hasSecond(PeerId peer) {
    PeerFailoverState route = routes.get(peer);
    return route != null && route.hasSecond;
  }

  public boolean usesFirst(PeerId peer) {
    return direct.containsKey(peer);
  }

  public boolean usesSecond(PeerId peer) {
    PeerFailoverState route = routes.get(peer);
    return route != null && route.needsSecond();
  }

  /** Nothing is delivered from now on. */
  public void close() {
    isClosed = true;
  }
}
