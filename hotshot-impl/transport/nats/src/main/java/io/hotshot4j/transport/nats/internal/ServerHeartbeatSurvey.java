package io.hotshot4j.transport.nats.internal;

import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.transport.PeerId;
import java.net.InetAddress;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Listens briefly to the members' heartbeats on other servers, and on the node's own. They cannot
 * be authenticated without sessions, so only a node that lacks a quorum acts on them. Any thread.
 */
final class ServerHeartbeatSurvey {
  private static final Logger LOG = LoggerFactory.getLogger(ServerHeartbeatSurvey.class);

  /** How long to listen on each server. Every member sends two heartbeats in this time. */
  private static final long LISTEN_NANOS = TimeUnit.MILLISECONDS.toNanos(1_200);

  /**
   * The time limit of a survey, so that an unresponsive server delays the result by at most this
   * long.
   */
  private static final long LIMIT_NANOS = TimeUnit.SECONDS.toNanos(3);

  private static final int MAX_SERVERS = 8;
  private static final int MAX_ADDRESSES = 8;
  private static final int MAX_UNKNOWN_KEYS = 64;

  /** How often to dial a node's only address, which may be that of a load balancer. */
  private static final int DIALS_OF_ONE_ADDRESS = 4;

  /** The server that the node was on when the survey began. */
  final ReachedNatsServer home;

  private final NatsDialer dialer;
  private final String subject;
  private final Predicate<PeerId> isMember;
  private final long deadline = System.nanoTime() + LIMIT_NANOS;
  private final AtomicInteger running = new AtomicInteger();
  private final Set<PeerId> here = ConcurrentHashMap.newKeySet();
  private final Map<ReachedNatsServer, Set<PeerId>> elsewhere = new ConcurrentHashMap<>();

  ServerHeartbeatSurvey(
      NatsDialer dialer, ReachedNatsServer home, String subject, Predicate<PeerId> isMember) {
    this.dialer = dialer;
    this.home = home;
    this.subject = subject;
    this.isMember = isMember;
  }

  /**
   * Starts listening on a sample of the servers. The node's current address is dialed only if its
   * server is clustered, since otherwise it cannot lead to another server.
   */
  void start(boolean isClustered) {
    var targets = dialer.cluster.sample(MAX_SERVERS);
    for (ClusterServerList.Target target : targets) {
      spawn(() -> {
        var addresses = dialer.resolve(target).stream().limit(MAX_ADDRESSES).toList();
        for (InetAddress address : addresses) {
          boolean isHome = target.equals(home.target()) && address.equals(home.address());
          boolean isOnly = targets.size() == 1 && addresses.size() == 1;
          int dials = isHome && !isClustered ? 0 : isOnly ? DIALS_OF_ONE_ADDRESS : 1;
          for (int i = 0; i < dials; i++) {
            spawn(() -> listen(target, address));
          }
        }
      });
    }
  }

  private void spawn(Runnable task) {
    running.incrementAndGet();
    dialer.spawn(
        "survey",
        () -> {
          try {
            task.run();
          } finally {
            running.decrementAndGet();
          }
        });
  }

  private void listen(ClusterServerList.Target target, InetAddress address) {
    Set<PeerId> heard = ConcurrentHashMap.newKeySet();
    ServerLink link = new ServerLink(target, address, () -> {});
    try {
      dialer.dial(link, "survey", NatsTrafficLane.CONTROL, (_, message) -> note(heard, message));
      if (!link.place().isSameServer(home)) {
        link.subscribe(Set.of(subject));
        elsewhere.put(link.place(), heard);
        dialer.pause(LISTEN_NANOS);
      }
    } catch (ServerLink.Failure e) {
      LOG.debug("Cannot listen at the NATS server {}: {}", target.server(), e.getMessage());
    } finally {
      link.close();
    }
  }

  /** Takes a message that the node's own connection received on the subject of heartbeats. */
  void hearAtHome(byte[] message) {
    note(here, message);
  }

  private void note(Set<PeerId> heard, byte[] message) {
    try {
      NatsEnvelope envelope = NatsEnvelope.decode(message, NatsTrafficLane.MAX_CONTROL_FRAME);
      if (envelope.header().kind() == NatsEnvelope.Kind.HEARTBEAT) {
        PeerId peer = HandshakePayload.decode(envelope.payload()).certificate().key().toPeerId();
        if (isMember.test(peer) || heard.size() < MAX_UNKNOWN_KEYS) {
          heard.add(peer);
        }
      }
    } catch (DecodeException _) {
      // Ignore a malformed message: anyone may have published it.
    }
  }

  boolean isDone() {
    return running.get() == 0 || System.nanoTime() - deadline >= 0;
  }

  /** Returns whose heartbeats each other server has delivered. */
  Map<ReachedNatsServer, Set<PeerId>> elsewhere() {
    Map<ReachedNatsServer, Set<PeerId>> copy = new ConcurrentHashMap<>();
    elsewhere.forEach((place, heard) -> copy.put(place, Set.copyOf(heard)));
    return copy;
  }

  /** Returns the peers whose heartbeats the node's own server has delivered. */
  Set<PeerId> here() {
    return Set.copyOf(here);
  }
}
