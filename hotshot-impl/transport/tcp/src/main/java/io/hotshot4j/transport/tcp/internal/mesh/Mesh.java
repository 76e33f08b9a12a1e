package io.hotshot4j.transport.tcp.internal.mesh;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.EpochEnd;
import io.hotshot4j.support.internal.transport.FrameLimit;
import io.hotshot4j.transport.InboundHandler;
import io.hotshot4j.transport.PeerId;
import io.hotshot4j.transport.ReportingTransport;
import io.hotshot4j.transport.SendResult;
import io.hotshot4j.transport.Topic;
import io.hotshot4j.transport.TransportException;
import io.hotshot4j.transport.netty.internal.EventLoops;
import io.hotshot4j.transport.netty.internal.OutboundFrameChecks;
import io.hotshot4j.transport.netty.internal.tls.CipherWarmUp;
import io.hotshot4j.transport.netty.internal.tls.TlsContext;
import io.hotshot4j.transport.netty.internal.tls.TlsSocketFactory;
import io.hotshot4j.transport.tcp.internal.DisconnectReasonHolder;
import io.hotshot4j.transport.tcp.internal.PeerDiscovery;
import io.hotshot4j.transport.tcp.internal.address.AddressFile;
import io.hotshot4j.transport.tcp.internal.address.AddressRecord;
import io.hotshot4j.transport.tcp.internal.address.Endpoint;
import io.hotshot4j.transport.tcp.internal.pieces.AsyncErasureCoder;
import io.hotshot4j.transport.tcp.internal.pieces.ErasureCodedBroadcastSender;
import io.hotshot4j.transport.tcp.internal.pieces.PieceExchangeMeshAccess;
import io.hotshot4j.transport.tcp.internal.relay.DiffieHellmanKey;
import io.hotshot4j.transport.tcp.internal.wire.OutgoingFrame;
import io.hotshot4j.transport.tcp.internal.wire.TopicSubscriptionFrame;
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
public final class Mesh implements ReportingTransport, PeerDiscovery {
  /** The components that the event loop uses. */
  record Components(
      MeshTransportSettings settings,
      KeyAndAddressSignerVerifier identity,
      EventLoop loop,
      Executor onLoop,
      Executor handshakes,
      TlsSocketFactory sockets,
      SocketListener listener,
      AddressExchange addresses,
      Map<PeerId, Peer> peers,
      MeshFrameSender outbox,
      EpochSyncConnections epochSyncs,
      PieceExchangeMeshAccess members,
      AsyncErasureCoder coder,
      ErasureCodedBroadcastSender splitter,
      Counters counters,
      DisconnectReasonHolder problem,
      FrameLimit frameLimit,
      Predicate<PeerId> hasFallback,
      BooleanSupplier isClosed) {}

  private final EventLoops io = new EventLoops(1, "hotshot-mesh");
  private final EventLoops handshakes = new EventLoops(1, "hotshot-mesh-handshakes");
  private final EventLoops worker = new EventLoops(1, "hotshot-mesh-worker");
  private final EventLoop loop = io.next();
  private final CompletableFuture<Void> started = new CompletableFuture<>();
  private final AtomicBoolean isStarting = new AtomicBoolean();
  private final CompletableFuture<KeyAndAddressSignerVerifier.Keys> keys;
  private final Components components;
  private volatile boolean isClosed;
  private volatile Predicate<PeerId> hasFallback = _ -> false;

  // Written by the event loop only.
  private volatile @Nullable PeerLinkManager links;
  private volatile MeshMembership meshMembers;
  private volatile long generation;
  private Set<Topic> topics = Set.of();
  private final List<Endpoint> configured = new ArrayList<>();

  /**
   * Binds the port.
   *
   * @throws TransportException if that is impossible
   */
  public Mesh(MeshTransportSettings settings) {
    this.meshMembers = MeshMembership.of(settings.genesis().committee());
    this.configured.addAll(settings.peers());
    this.keys = CompletableFuture.supplyAsync(Mesh::generateKeys, handshakes);
    try {
      this.components = createParts(settings);
    } catch (RuntimeException e) {
      stopThreads();
      throw e;
    }
    CipherWarmUp.start(handshakes);
  }

  private static KeyAndAddressSignerVerifier.Keys generateKeys() {
    try {
      return new KeyAndAddressSignerVerifier.Keys(
          TlsContext.generate(), DiffieHellmanKey.generate());
    } catch (GeneralSecurityException e) {
      throw new TransportException("this JVM cannot create a TLS 1.3 key on the curve P-256", e);
    }
  }

  private Components createParts(MeshTransportSettings settings) {
    KeyAndAddressSignerVerifier identity =
        new KeyAndAddressSignerVerifier(settings.genesis(), settings.crypto());
    Optional<AddressFile.Content> before = settings.addressFile().flatMap(AddressFile::read);
    TlsSocketFactory sockets = new TlsSocketFactory();
    SocketListener listener =
        new SocketListener(settings, before.map(AddressFile.Content::listened), loop);
    List<AddressRecord> remembered = before.map(AddressFile.Content::records).orElse(List.of());
    Map<PeerId, Peer> peers = new ConcurrentHashMap<>();
    Counters counters = new Counters();
    PieceExchangeMeshAccess members = new ConnectedMembers();
    Executor work = task -> execute(worker, task);
    AsyncErasureCoder coder = new AsyncErasureCoder(work);
    return new Components(
        settings,
        identity,
        loop,
        this::onLoop,
        task -> execute(handshakes, task),
        sockets,
        listener,
        new AddressExchange(settings, identity, listener, remembered, this::onLoop, work),
        peers,
        new MeshFrameSender(peers, counters, System::nanoTime),
        new EpochSyncConnections(),
        members,
        coder,
        new ErasureCodedBroadcastSender(identity.self, members, coder, settings.piecesFrom()),
        counters,
        new DisconnectReasonHolder(),
        new FrameLimit(settings.genesis()),
        member -> hasFallback.test(member),
        () -> isClosed);
  }

  private void onLoop(Runnable task) {
    execute(loop, task);
  }

  private void execute(Executor thread, Runnable task) {
    try {
      thread.execute(task);
    } catch (RejectedExecutionException _) {
      // Drop the task: the executor rejects it only when the transport is closed.
    }
  }

  private void ifStarted(Consumer<PeerLinkManager> action) {
    PeerLinkManager running = links;
    if (running != null) {
      action.accept(running);
    }
  }

  @Override
  public CompletionStage<Void> start(Set<Topic> wanted, InboundHandler handler) {
    if (wanted.size() > TopicSubscriptionFrame.MAX_TOPICS) {
      return CompletableFuture.failedFuture(new TransportException(tooMany(wanted)));
    }
    if (isClosed || isStarting.getAndSet(true)) {
      return CompletableFuture.failedFuture(
          new TransportException(
              isClosed ? "the transport is closed" : "the transport was already started"));
    }
    subscribe(wanted);
    var _ =
        keys.thenCompose(components.identity()::certify)
            .thenComposeAsync(
                credentials ->
                    components
                        .addresses()
                        .announce()
                        .thenRunAsync(() -> begin(credentials, handler), this::onLoop),
                this::onLoop)
            .whenComplete((_, failure) -> {
              if (failure == null) {
                started.complete(null);
              } else {
                Throwable cause = Objects.requireNonNullElse(failure.getCause(), failure);
                started.completeExceptionally(
                    new TransportException("cannot start the mesh: " + cause.getMessage(), cause));
              }
            });
    return started.minimalCompletionStage();
  }

  private void begin(KeyAndAddressSignerVerifier.Credentials credentials, InboundHandler handler) {
    PeerLinkManager created =
        new PeerLinkManager(components, credentials, meshMembers, topics, handler);
    configured.forEach(created::dial);
    links = created;
    generation++;
    components
        .listener()
        .follow(() -> components.addresses().announce().thenRun(() -> generation++));
  }

  private static String tooMany(Set<Topic> wanted) {
    return "at most "
        + TopicSubscriptionFrame.MAX_TOPICS
        + " topics are allowed, not "
        + wanted.size();
  }

  @Override
  public void subscribe(Set<Topic> wanted) {
    if (wanted.size() > TopicSubscriptionFrame.MAX_TOPICS) {
      throw new IllegalArgumentException(tooMany(wanted));
    }
    Set<Topic> copy = Set.copyOf(wanted);
    onLoop(() -> {
      topics = copy;
      ifStarted(running -> running.setTopics(copy));
    });
  }

  public void addPeer(Endpoint address) {
    onLoop(() -> {
      configured.add(address);
      ifStarted(running -> running.dial(address));
    });
  }

  @Override
  public void onEpochEnd(ByteBuffer end) {
    try {
      Committee next = EpochEnd.decode(Bytes.wrap(end)).next().committee();
      changeRoster(before -> before.followedBy(next));
    } catch (DecodeException e) {
      throw new IllegalArgumentException("not the end of an epoch: " + e.getMessage(), e);
    }
  }

  @Override
  public void onMembersNamed(Set<PeerId> members) {
    Set<PeerId> named = Set.copyOf(members);
    changeRoster(before -> before.with(keys -> keys.naming(named)));
  }

  @Override
  public void onFormerMembers(Set<PeerId> leaving) {
    Set<PeerId> former = Set.copyOf(leaving);
    changeRoster(before -> before.with(keys -> keys.keeping(former)));
  }

  @Override
  public Optional<String> submissionProblem() {
    PeerLinkManager running = links;
    return running == null ? Optional.empty() : running.submissionProblem;
  }

  @Override
  public void deny(Set<PeerId> peers) {
    Set<PeerId> denied = Set.copyOf(peers);
    changeRoster(before -> before.with(known -> known.denying(denied)));
  }

  @Override
  public boolean maySubmit(PeerId observer) {
    Peer peer = components.peers().get(observer);
    return peer != null && peer.maySubmit || components.outbox().isRelayed(observer);
  }

  private void changeRoster(UnaryOperator<MeshMembership> change) {
    onLoop(() -> {
      MeshMembership next = change.apply(meshMembers);
      if (!next.equals(meshMembers)) {
        meshMembers = next;
        ifStarted(running -> running.setRoster(next));
        generation++;
      }
    });
  }

  @Override
  public SendResult send(PeerId to, ByteBuffer frame) {
    OutboundFrameChecks.check(frame, maxFrameLength());
    if (!isRunning()) {
      return SendResult.CLOSED;
    }
    SendResult result = components.outbox().send(to, OutgoingFrame.data(frame));
    return result == SendResult.UNREACHABLE ? sendToVisitor(to, frame) : result;
  }

  @Override
  public SendResult sendToVisitor(PeerId to, ByteBuffer frame) {
    return components.epochSyncs().send(to, frame);
  }

  /**
   * Returns how long after the start a peer may still appear: forever until all known addresses
   * have answered. After that, the longest dial backoff if this node's port or address is fixed,
   * since only then can peers dial it first; otherwise zero.
   */
  @Override
  public Duration discoveryTime() {
    PeerLinkManager running = links;
    if (running == null || !running.hasReachedAll) {
      return ChronoUnit.FOREVER.getDuration();
    }
    boolean isKnown =
        components.settings().port() != 0 || !components.settings().advertised().isEmpty();
    return isKnown ? PeerDialer.LONGEST_PAUSE : Duration.ZERO;
  }

  @Override
  public SendResult broadcast(Topic topic, ByteBuffer frame) {
    OutboundFrameChecks.check(frame, maxFrameLength());
    return isRunning()
        ? components.outbox().broadcast(topic, frame, components.splitter())
        : SendResult.CLOSED;
  }

  private boolean isRunning() {
    return !isClosed && isStarting.get();
  }

  @Override
  public Bytes announcement() {
    return components
        .addresses()
        .own()
        .filter(record -> meshMembers.isMember(record.key()))
        .map(AddressRecord::encoded)
        .orElse(Bytes.EMPTY);
  }

  @Override
  public void learn(PeerId from, Bytes announcement) {
    try {
      AddressRecord record = AddressRecord.decode(announcement);
      if (record.key().equals(from) && meshMembers.isMember(from)) {
        components.addresses().offer(record);
      }
    } catch (DecodeException _) {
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
    return components.frameLimit().bytes();
  }

  @Override
  public void onBlockLimit(int maxBlockBytes) {
    if (components.frameLimit().allowBlocksOf(maxBlockBytes)) {
      onLoop(() -> ifStarted(PeerLinkManager::fitFrameLimit));
    }
  }

  public Endpoint endpoint() {
    return components.listener().endpoint();
  }

  public Set<PeerId> connected() {
    return components.peers().values().stream()
        .filter(peer -> peer.isPresent)
        .map(peer -> peer.id)
        .collect(Collectors.toUnmodifiableSet());
  }

  public boolean isRelayed(PeerId member) {
    return components.outbox().isRelayed(member);
  }

  public List<String> failures() {
    PeerLinkManager running = links;
    return running == null ? List.of() : running.failures;
  }

  public Counters counters() {
    return components.counters();
  }

  @Override
  public void reportTo(Consumer<Optional<String>> listener) {
    components.problem().reportTo(listener);
  }

  @Override
  public void close() {
    isClosed = true;
    onLoop(() -> components.addresses().store());
    stopThreads();
    started.completeExceptionally(new TransportException("the transport is closed"));
  }

  private void stopThreads() {
    io.stop();
    handshakes.stop();
    worker.stop();
  }

  private final class ConnectedMembers implements PieceExchangeMeshAccess {
    @Override
    public boolean isConnected(PeerId id) {
      Peer peer = components.peers().get(id);
      return peer != null && peer.isPresent && peer.isMember && !components.outbox().isRelayed(id);
    }

    @Override
    public void send(PeerId to, OutgoingFrame frame) {
      components.outbox().send(to, frame);
    }

    @Override
    public boolean relay(PeerId to, OutgoingFrame frame) {
      return components.outbox().relay(to, frame);
    }

    @Override
    public void deliver(PeerId origin, Bytes frame) {
      ifStarted(running -> running.deliver(origin, frame.toFrame()));
    }
  }
}
