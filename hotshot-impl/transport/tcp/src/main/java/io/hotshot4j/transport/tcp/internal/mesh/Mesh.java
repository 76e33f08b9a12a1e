package io.hotshot4j.transport.tcp.internal.mesh;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.EpochEnd;
import io.hotshot4j.transport.InboundHandler;
import io.hotshot4j.transport.PeerId;
import io.hotshot4j.transport.ReportingTransport;
import io.hotshot4j.transport.SendResult;
import io.hotshot4j.transport.Topic;
import io.hotshot4j.transport.TransportException;
import io.hotshot4j.transport.netty.internal.Frames;
import io.hotshot4j.transport.netty.internal.Loops;
import io.hotshot4j.transport.tcp.internal.Directory;
import io.hotshot4j.transport.tcp.internal.Problem;
import io.hotshot4j.transport.tcp.internal.address.AddressFile;
import io.hotshot4j.transport.tcp.internal.address.AddressRecord;
import io.hotshot4j.transport.tcp.internal.address.Endpoint;
import io.hotshot4j.transport.tcp.internal.pieces.Coder;
import io.hotshot4j.transport.tcp.internal.pieces.Members;
import io.hotshot4j.transport.tcp.internal.pieces.Splitter;
import io.hotshot4j.transport.tcp.internal.relay.ExchangeKey;
import io.hotshot4j.transport.tcp.internal.tls.CipherWarmUp;
import io.hotshot4j.transport.tcp.internal.tls.Sockets;
import io.hotshot4j.transport.tcp.internal.tls.TlsContext;
import io.hotshot4j.transport.tcp.internal.wire.Outgoing;
import io.hotshot4j.transport.tcp.internal.wire.Topics;
import io.hotshot4j.transport.tcp.internal.wire.Wire;
import io.netty.channel.EventLoop;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The mesh transport of one node. Creates its components, and passes calls from other threads on to
 * them.
 */
public final class Mesh implements ReportingTransport, Directory {
  /** The components that the event loop uses. */
  record Parts(
      Settings settings,
      Identity identity,
      EventLoop loop,
      Executor onLoop,
      Executor handshakes,
      Sockets sockets,
      Listener listener,
      Addresses addresses,
      Map<PeerId, Peer> peers,
      Outbox outbox,
      Visits visits,
      Members members,
      Coder coder,
      Splitter splitter,
      Counters counters,
      Problem problem,
      int longestFrame,
      Predicate<PeerId> hasFallback,
      BooleanSupplier isClosed) {}

  private final Loops io = new Loops(1, "hotshot-mesh");
  private final Loops handshakes = new Loops(1, "hotshot-mesh-handshakes");
  private final Loops worker = new Loops(1, "hotshot-mesh-worker");
  private final EventLoop loop = io.next();
  private final CompletableFuture<Void> started = new CompletableFuture<>();
  private final AtomicBoolean isStarting = new AtomicBoolean();
  private final CompletableFuture<Identity.Keys> keys;
  private final Parts parts;
  private volatile boolean isClosed;
  private volatile Predicate<PeerId> hasFallback = any -> false;

  // Written by the event loop only.
  private volatile @Nullable PeerLinks links;
  private volatile Roster roster;
  private volatile long generation;
  private Set<Topic> topics = Set.of();
  private final List<Endpoint> configured = new ArrayList<>();

  /**
   * Binds the port.
   *
   * @throws TransportException if that is impossible
   */
  public Mesh(Settings settings) {
    this.roster = Roster.of(settings.genesis().committee());
    this.configured.addAll(settings.peers());
    this.keys = CompletableFuture.supplyAsync(Mesh::generateKeys, handshakes);
    try {
      this.parts = createParts(settings);
    } catch (RuntimeException e) {
      stopThreads();
      throw e;
    }
    CipherWarmUp.start(handshakes);
  }

  private static Identity.Keys generateKeys() {
    try {
      return new Identity.Keys(TlsContext.generate(), ExchangeKey.generate());
    } catch (GeneralSecurityException e) {
      throw new TransportException("this JVM cannot create a TLS 1.3 key on the curve P-256", e);
    }
  }

  private Parts createParts(Settings settings) {
    Identity identity = new Identity(settings.genesis(), settings.crypto());
    Optional<AddressFile.Content> before = settings.addressFile().flatMap(AddressFile::read);
    Sockets sockets = new Sockets();
    Listener listener =
        new Listener(settings, before.map(AddressFile.Content::listened), loop, sockets);
    List<AddressRecord> remembered = before.map(AddressFile.Content::records).orElse(List.of());
    Map<PeerId, Peer> peers = new ConcurrentHashMap<>();
    Counters counters = new Counters();
    Members members = new ConnectedMembers();
    Executor work = task -> execute(worker, task);
    Coder coder = new Coder(work);
    return new Parts(
        settings,
        identity,
        loop,
        this::onLoop,
        task -> execute(handshakes, task),
        sockets,
        listener,
        new Addresses(settings, identity, listener, remembered, this::onLoop, work),
        peers,
        new Outbox(peers, counters, System::nanoTime),
        new Visits(),
        members,
        coder,
        new Splitter(identity.self, members, coder, settings.piecesFrom()),
        counters,
        new Problem(),
        Wire.maxPayload(settings.genesis()),
        member -> hasFallback.test(member),
        () -> isClosed);
  }

  private void onLoop(Runnable task) {
    execute(loop, task);
  }

  private void execute(Executor thread, Runnable task) {
    try {
      thread.execute(task);
    } catch (RejectedExecutionException e) {
      // The transport is closed.
    }
  }

  private void ifStarted(Consumer<PeerLinks> action) {
    PeerLinks running = links;
    if (running != null) {
      action.accept(running);
    }
  }

  @Override
  public CompletionStage<Void> start(Set<Topic> wanted, InboundHandler handler) {
    if (wanted.size() > Topics.MAX_TOPICS) {
      return CompletableFuture.failedFuture(new TransportException(tooMany(wanted)));
    }
    if (isClosed || isStarting.getAndSet(true)) {
      return CompletableFuture.failedFuture(
          new TransportException(
              isClosed ? "the transport is closed" : "the transport was already started"));
    }
    subscribe(wanted);
    var unused =
        keys.thenCompose(parts.identity()::certify)
            .thenComposeAsync(
                credentials ->
                    parts
                        .addresses()
                        .announce()
                        .thenRunAsync(() -> begin(credentials, handler), this::onLoop),
                this::onLoop)
            .whenComplete(
                (nothing, failure) -> {
                  if (failure == null) {
                    started.complete(null);
                  } else {
                    Throwable cause = Objects.requireNonNullElse(failure.getCause(), failure);
                    started.completeExceptionally(
                        new TransportException(
                            "cannot start the mesh: " + cause.getMessage(), cause));
                  }
                });
    return started.minimalCompletionStage();
  }

  private void begin(Identity.Credentials credentials, InboundHandler handler) {
    PeerLinks created = new PeerLinks(parts, credentials, roster, topics, handler);
    configured.forEach(created::dial);
    links = created;
    generation++;
    parts.listener().follow(() -> parts.addresses().announce().thenRun(() -> generation++));
  }

  private static String tooMany(Set<Topic> wanted) {
    return "at most " + Topics.MAX_TOPICS + " topics are allowed, not " + wanted.size();
  }

  @Override
  public void subscribe(Set<Topic> wanted) {
    if (wanted.size() > Topics.MAX_TOPICS) {
      throw new IllegalArgumentException(tooMany(wanted));
    }
    Set<Topic> copy = Set.copyOf(wanted);
    onLoop(
        () -> {
          topics = copy;
          ifStarted(running -> running.setTopics(copy));
        });
  }

  public void addPeer(Endpoint address) {
    onLoop(
        () -> {
          configured.add(address);
          ifStarted(running -> running.dial(address));
        });
  }

  @Override
  public void onEpochEnd(ByteBuffer end) {
    try {
      Committee next = EpochEnd.decode(Bytes.wrap(end)).next().committee();
      boolean isDispersed = parts.settings().genesis().availability().isDispersed();
      changeRoster(before -> before.followedBy(next, isDispersed));
    } catch (DecodeException e) {
      throw new IllegalArgumentException("not the end of an epoch: " + e.getMessage(), e);
    }
  }

  @Override
  public void onMembersNamed(Set<PeerId> members) {
    Set<PeerId> named = Set.copyOf(members);
    changeRoster(before -> before.naming(named));
  }

  @Override
  public Optional<String> submissionProblem() {
    PeerLinks running = links;
    return running == null ? Optional.empty() : running.submissionProblem;
  }

  @Override
  public void deny(Set<PeerId> peers) {
    Set<PeerId> denied = Set.copyOf(peers);
    changeRoster(before -> before.denying(denied));
  }

  @Override
  public boolean maySubmit(PeerId observer) {
    Peer peer = parts.peers().get(observer);
    return peer != null && peer.maySubmit || parts.outbox().isRelayed(observer);
  }

  private void changeRoster(UnaryOperator<Roster> change) {
    onLoop(
        () -> {
          Roster next = change.apply(roster);
          if (!next.equals(roster)) {
            roster = next;
            ifStarted(running -> running.setRoster(next));
            generation++;
          }
        });
  }

  @Override
  public SendResult send(PeerId to, ByteBuffer frame) {
    Frames.check(frame, parts.longestFrame());
    if (!isRunning()) {
      return SendResult.CLOSED;
    }
    SendResult result = parts.outbox().send(to, Outgoing.data(frame));
    return result == SendResult.UNREACHABLE ? sendToVisitor(to, frame) : result;
  }

  @Override
  public SendResult sendToVisitor(PeerId to, ByteBuffer frame) {
    return parts.visits().send(to, frame);
  }

  /**
   * Returns how long after the start a peer may still appear: forever until all known addresses
   * have answered. After that, the longest dial backoff if this node's port or address is fixed,
   * since only then can peers dial it first; otherwise zero.
   */
  @Override
  public Duration discoveryTime() {
    PeerLinks running = links;
    if (running == null || !running.hasReachedAll) {
      return ChronoUnit.FOREVER.getDuration();
    }
    boolean isKnown = parts.settings().port() != 0 || !parts.settings().advertised().isEmpty();
    return isKnown ? Dialing.LONGEST_PAUSE : Duration.ZERO;
  }

  @Override
  public SendResult broadcast(Topic topic, ByteBuffer frame) {
    Frames.check(frame, parts.longestFrame());
    return isRunning()
        ? parts.outbox().broadcast(topic, frame, parts.splitter())
        : SendResult.CLOSED;
  }

  private boolean isRunning() {
    return !isClosed && isStarting.get();
  }

  @Override
  public Bytes announcement() {
    return parts
        .addresses()
        .own()
        .filter(record -> roster.isMember(record.key()))
        .map(AddressRecord::encoded)
        .orElse(Bytes.EMPTY);
  }

  @Override
  public void learn(PeerId from, Bytes announcement) {
    try {
      AddressRecord record = AddressRecord.decode(announcement);
      if (record.key().equals(from) && roster.isMember(from)) {
        parts.addresses().offer(record);
      }
    } catch (DecodeException e) {
      // Ignore the announcement: it is empty, or from a later release.
    }
  }

  @Override
  public void useFallback(Predicate<PeerId> reaches) {
    hasFallback = reaches;
  }

  @Override
  public long generation() {
    return generation;
  }

  @Override
  public int maxFrameLength() {
    return parts.longestFrame();
  }

  @Deprecated
  @Override
  public long unsentBytes() {
    return parts.outbox().unsentBytes();
  }

  public Endpoint endpoint() {
    return parts.listener().endpoint();
  }

  public Set<PeerId> connected() {
    return parts.peers().values().stream()
        .filter(peer -> peer.isPresent)
        .map(peer -> peer.id)
        .collect(Collectors.toUnmodifiableSet());
  }

  public boolean isRelayed(PeerId member) {
    return parts.outbox().isRelayed(member);
  }

  public List<String> failures() {
    PeerLinks running = links;
    return running == null ? List.of() : running.failures;
  }

  public Counters counters() {
    return parts.counters();
  }

  @Override
  public void reportTo(Consumer<Optional<String>> listener) {
    parts.problem().reportTo(listener);
  }

  @Override
  public void close() {
    isClosed = true;
    onLoop(() -> parts.addresses().store());
    stopThreads();
    started.completeExceptionally(new TransportException("the transport is closed"));
  }

  private void stopThreads() {
    io.stop();
    handshakes.stop();
    worker.stop();
  }

  private final class ConnectedMembers implements Members {
    @Override
    public boolean isConnected(PeerId id) {
      Peer peer = parts.peers().get(id);
      return peer != null && peer.isPresent && peer.isMember && !parts.outbox().isRelayed(id);
    }

    @Override
    public void send(PeerId to, Outgoing frame) {
      parts.outbox().send(to, frame);
    }

    @Override
    public boolean relay(PeerId to, Outgoing frame) {
      return parts.outbox().relay(to, frame);
    }

    @Override
    public void deliver(PeerId origin, Bytes frame) {
      ifStarted(running -> running.deliver(origin, frame.toFrame()));
    }
  }
}
