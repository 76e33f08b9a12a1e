package io.hotshot4j.transport.tcp.internal.mesh;

import io.hotshot4j.support.internal.thread.DaemonThreads;
import io.hotshot4j.support.internal.time.Backoff;
import io.hotshot4j.support.internal.warmup.WarmUpAwareLog;
import io.hotshot4j.transport.PeerId;
import io.hotshot4j.transport.netty.internal.Dialer;
import io.hotshot4j.transport.netty.internal.tls.TlsSocket;
import io.hotshot4j.transport.netty.internal.tls.TlsSocketFactory;
import io.hotshot4j.transport.tcp.internal.address.AddressRecord;
import io.hotshot4j.transport.tcp.internal.address.Endpoint;
import io.hotshot4j.transport.tcp.internal.wire.MeshTrafficLane;
import io.netty.channel.EventLoop;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Opens the connections that are missing: to each member whose address is known, and to each
 * configured address. Either end may dial, so it is enough that one can reach the other. Event loop
 * only.
 */
final class PeerDialer {
  private static final WarmUpAwareLog LOG = new WarmUpAwareLog(PeerDialer.class);

  /**
   * How long the node with the higher key waits before it dials, so that two members rarely dial
   * each other at once.
   */
  private static final long YIELD_NANOS = 300_000_000L;

  /** The longest time between two attempts to connect to an address. */
  static final Duration LONGEST_PAUSE = Duration.ofSeconds(10);

  private final MeshLink.Shared shared;
  private final EventLoop loop;
  private final Map<PeerId, Peer> peers;
  private final Dialer.Resolver resolver;
  private final SocketListener listener;
  private final DialFailureSummary failures = new DialFailureSummary();
  private final Map<PeerId, Target> members = new HashMap<>();
  private final List<Target> configured = new ArrayList<>();
  private final Map<MeshLink, Target> attempts = new HashMap<>();

  private static final class Target {
    final boolean isConfigured;
    final Backoff backoff = new Backoff(100, 2_000);

    /**
     * The longer backoff after a refusal, which costs both ends a handshake and whose cause rarely
     * goes away at once.
     */
    final Backoff afterRefusal = new Backoff(500, LONGEST_PAUSE.toMillis());

    /** The latest failure at each endpoint since the peer last answered. */
    final Map<Endpoint, DialFailureSummary.Failure> failed = new HashMap<>();

    List<Endpoint> endpoints = List.of();

    /**
     * The key of the member to dial or, for a configured address, of the peer that last answered
     * there.
     */
    @Nullable PeerId key;

    /**
     * Counts failed attempts, to rotate through the endpoints and through the addresses of a host
     * name.
     */
    int failures;

    /**
     * The endpoint that last answered. Every second attempt uses it, so that useless endpoints do
     * not prolong an outage.
     */
    @Nullable Endpoint answered;

    boolean skipsAnswered;
    boolean isBusy;
    boolean isWanted;
    long dueNanos;

    Target(boolean isConfigured) {
      this.isConfigured = isConfigured;
    }

    Endpoint next() {
      return answered != null && !skipsAnswered
          ? answered
          : endpoints.get(Math.floorMod(failures, endpoints.size()));
    }

    void advance() {
      skipsAnswered = answered != null && !skipsAnswered && endpoints.size() > 1;
      failures += skipsAnswered ? 0 : 1;
    }
  }

  PeerDialer(
      MeshLink.Shared shared,
      EventLoop loop,
      Map<PeerId, Peer> peers,
      Dialer.Resolver resolver,
      SocketListener listener) {
    this.shared = shared;
    this.loop = loop;
    this.peers = peers;
    this.resolver = resolver;
    this.listener = listener;
  }

  void add(Endpoint address) {
    if (configured.stream().noneMatch(target -> target.endpoints.contains(address))) {
      Target target = new Target(true);
      target.endpoints = List.of(address);
      configured.add(target);
    }
  }

  /** Replaces the members to connect to. One whose addresses have changed is tried at once. */
  void setMembers(List<AddressRecord> records) {
    members
        .keySet()
        .retainAll(records.stream().map(AddressRecord::key).collect(Collectors.toSet()));
    for (AddressRecord record : records) {
      Target target = members.computeIfAbsent(record.key(), _ -> new Target(false));
      List<Endpoint> endpoints = worthDialing(record.endpoints());
      if (!target.endpoints.equals(endpoints)) {
        target.key = record.key();
        target.endpoints = endpoints;
        target.answered = null;
        target.failures = 0;
        target.failed.clear();
        target.isWanted = false;
      }
    }
  }

  /**
   * Returns the announced endpoints without the loopback ones, unless there are no others. Loopback
   * works only on the member's own machine.
   */
  static List<Endpoint> worthDialing(List<Endpoint> announced) {
    List<Endpoint> others =
        announced.stream()
            .filter(at ->
                DetectedLocalAddresses.literal(at.host())
                    .filter(InetAddress::isLoopbackAddress)
                    .isEmpty())
            .toList();
    return others.isEmpty() ? announced : others;
  }

  /** Starts a connection attempt for each missing connection whose backoff has expired. */
  void run() {
    long now = System.nanoTime();
    members.values().forEach(target -> run(target, now));
    configured.forEach(target -> run(target, now));
  }

  private void run(Target target, long now) {
    PeerId key = target.key;
    Peer peer = key == null ? null : peers.get(key);
    boolean hasControl = peer != null && peer.link(MeshTrafficLane.CONTROL) != null;
    if (Objects.equals(shared.identity().self, key) && !peers.isEmpty()
        || peer != null && hasControl && peer.link(MeshTrafficLane.BULK) != null) {
      target.isWanted = false;
      target.failed.clear();
      return;
    }
    if (!target.isWanted) {
      target.isWanted = true;
      target.backoff.reset();
      boolean yields =
          key != null && (target.isConfigured || shared.identity().self.compareTo(key) > 0);
      target.dueNanos = now + (yields ? YIELD_NANOS : 0);
    }
    if (!target.isBusy && now - target.dueNanos >= 0 && !target.endpoints.isEmpty()) {
      Endpoint at = target.next();
      Optional<PeerId> expected =
          Optional.ofNullable(key).filter(_ -> hasControl || !target.isConfigured);
      target.isBusy = true;
      resolve(
          target,
          new MeshLink.Purpose(
              hasControl ? MeshTrafficLane.BULK : MeshTrafficLane.CONTROL, expected, at));
    }
  }

  /**
   * Resolves the host and then connects. Each attempt looks a name up again, on its own thread, so
   * that one slow name delays no other.
   */
  private void resolve(Target target, MeshLink.Purpose purpose) {
    DetectedLocalAddresses.literal(purpose.at().host())
        .ifPresentOrElse(
            literal -> connect(target, purpose, List.of(literal)),
            () -> DaemonThreads.start("hotshot-mesh-resolver", () -> lookUp(target, purpose)));
  }

  private void lookUp(Target target, MeshLink.Purpose purpose) {
    Runnable next;
    try {
      List<InetAddress> found = List.of(resolver.resolve(purpose.at().host()));
      next = () -> connect(target, purpose, found);
    } catch (UnknownHostException | IllegalArgumentException _) {
      next = () -> failed(target, purpose, "the host name is unknown", target.backoff);
    }
    try {
      loop.execute(next);
    } catch (RejectedExecutionException _) {
      // Drop the result of the name lookup: the transport has been closed meanwhile.
    }
  }

  private void connect(Target target, MeshLink.Purpose purpose, List<InetAddress> found) {
    List<InetAddress> inTurn = new ArrayList<>(found);
    Collections.rotate(inTurn, -target.failures / Math.max(1, target.endpoints.size()));
    InetAddress[] allowed =
        inTurn.stream()
            .filter(each -> target.isConfigured || listener.mayDial(each, purpose.at().port()))
            .toArray(InetAddress[]::new);
    if (allowed.length == 0) {
      failed(target, purpose, "the address is local to that machine", target.backoff);
      return;
    }
    new Dialer(
            loop,
            _ -> allowed,
            purpose.at().host(),
            purpose.at().port(),
            TlsSocketFactory::outgoing)
        .dial(
            channel -> {
              MeshLink link = new MeshLink(shared, (TlsSocket) channel, Optional.of(purpose));
              attempts.values().remove(target);
              attempts.put(link, target);
              return link.handlers();
            },
            why -> failed(target, purpose, why, target.backoff));
  }

  /**
   * Records a link's successful handshake and dials what is still missing, so that the bulk
   * connection follows at once to the same address.
   */
  void onIdentified(MeshLink link) {
    failures.onAdmitted();
    Target target = attempts.remove(link);
    if (target != null) {
      target.key = link.peer();
      target.answered =
          link.purpose.map(MeshLink.Purpose::at).filter(target.endpoints::contains).orElse(null);
      target.skipsAnswered = false;
      target.failed.clear();
      target.isBusy = false;
      if (link.isLoopedBack()) {
        retry(target, target.afterRefusal);
      } else {
        target.afterRefusal.reset();
      }
    }
    run();
  }

  void onClosed(MeshLink link) {
    Target target = attempts.remove(link);
    if (target != null) {
      Backoff wait = link.isRefused() ? target.afterRefusal : target.backoff;
      failed(target, link.purpose.orElseThrow(), link.closeReason(), wait);
    } else if (link.purpose.isEmpty() && link.isRefused() && !link.isIdentified()) {
      failures.onRefused(link.remote(), link.closeReason(), System.nanoTime());
    }
  }

  /** Returns why the connections that are missing have failed. */
  List<String> failures() {
    return failures.lines(
        Stream.concat(configured.stream(), members.values().stream())
            .flatMap(target -> target.failed.values().stream()),
        System.nanoTime());
  }

  /** Returns whether every address leads to this node itself or to a peer that is present. */
  boolean hasReachedAll() {
    return Stream.concat(configured.stream(), members.values().stream())
        .allMatch(target -> target.key != null && isReached(target.key));
  }

  private boolean isReached(PeerId key) {
    Peer peer = peers.get(key);
    return key.equals(shared.identity().self) || peer != null && peer.isPresent;
  }

  /** Returns the configured address at which this key was the last to answer, if any. */
  Optional<Endpoint> configuredAddressOf(PeerId key) {
    return configured.stream()
        .filter(target -> Objects.equals(key, target.key))
        .map(target -> target.endpoints.getFirst())
        .findFirst();
  }

  private void failed(Target target, MeshLink.Purpose purpose, String why, Backoff wait) {
    attempts.values().remove(target);
    target.isBusy = false;
    retry(target, wait);
    var failure =
        new DialFailureSummary.Failure(purpose.at(), why, wait.equals(target.afterRefusal));
    LOG.get().debug("{}", failure);
    if (target.endpoints.contains(purpose.at())) {
      target.failed.put(purpose.at(), failure);
    }
  }

  private static void retry(Target target, Backoff wait) {
    target.advance();
    target.dueNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(wait.nextWithJitter());
  }
}
