package io.hotshot4j.transport.nats.internal;

import io.hotshot4j.api.crypto.CryptoSuite;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.EpochEnd;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.SigningDomain;
import io.hotshot4j.support.internal.text.FailureText;
import io.hotshot4j.support.internal.time.LongWaitLogger;
import io.hotshot4j.support.internal.transport.FrameLimit;
import io.hotshot4j.transport.Admission;
import io.hotshot4j.transport.InboundHandler;
import io.hotshot4j.transport.PeerId;
import io.hotshot4j.transport.ReportingTransport;
import io.hotshot4j.transport.SendResult;
import io.hotshot4j.transport.Topic;
import io.hotshot4j.transport.TransportException;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Implements the NATS transport over two connections, for control and for bulk traffic. Its own
 * thread obtains the session keys, verifies certificates, sends heartbeats, reports presence and
 * problems, and finally stops everything else.
 */
public final class NatsTransportClient implements ReportingTransport {
  private static final Logger LOG = LoggerFactory.getLogger(NatsTransportClient.class);

  private static final long TICK_NANOS = TimeUnit.MILLISECONDS.toNanos(500);
  private static final long STOP_NANOS = TimeUnit.SECONDS.toNanos(8);
  private static final String NOT_CONNECTED = "not connected yet";

  private final CryptoSuite crypto;
  private final SigningDomain domain;
  private final PeerId self;
  private final FrameLimit frameLimit;
  private final NatsOutbox bulkOutbox = new NatsOutbox(64 << 20, 24 << 20);
  private final Subjects subjects;
  private final PeerAdmission admission;
  private final PeerSessionTable peers;
  private final NatsThreadPools threads = new NatsThreadPools();
  private final CallbackGate gate = new CallbackGate();
  private final Wiring wiring = new Wiring();
  private final NatsDialer dialer;
  private final PublishingChannel control;
  private final PublishingChannel bulk;
  private final BetterServerSearch search;
  private final PermissionProbe permissionProbe;
  private final Thread thread;
  private final CompletableFuture<Void> ready = new CompletableFuture<>();
  private volatile @Nullable NatsSessionProtocol protocol;
  private volatile @Nullable InboundHandler handler;
  private volatile Map<String, Subjects.Route> routes = Map.of();
  private volatile Set<Topic> topics = Set.of();
  private volatile boolean announce;
  private volatile boolean isNamed;
  private volatile Optional<String> refusal = Optional.empty();

  // Guarded by this.
  private long lastEnd;

  // Guarded by reporting.
  private final Object reporting = new Object();
  private final LongWaitLogger waiting = new LongWaitLogger(System::nanoTime, LOG::info, LOG::warn);
  private Optional<String> problem = Optional.of(NOT_CONNECTED);
  private @Nullable Consumer<Optional<String>> listener;

  // These belong to the client's thread.
  private @Nullable CompletableFuture<LocalSessionKeys> signing;
  private Optional<String> signerProblem = Optional.of(NOT_CONNECTED);
  private long subscriptions;

  private NatsTransportClient(
      Genesis genesis,
      CryptoSuite crypto,
      ClusterAccessSettings access,
      String prefix,
      Predicate<PublicKey> observers) {
    this.crypto = crypto;
    domain = genesis.domain();
    self = crypto.signer().publicKey().toPeerId();
    frameLimit = new FrameLimit(genesis);
    subjects = new Subjects(prefix, genesis.hash());
    admission = new PeerAdmission(self, observers);
    peers =
        new PeerSessionTable(
            frameLimit::bytes, PeerSessionTable.MAX_OBSERVERS, admission, wiring::wake);
    peers.follow(genesis.committee());
    dialer = new NatsDialer(self, access, threads);
    fitFrameLimit();
    bulk = new PublishingChannel(NatsTrafficLane.BULK, dialer, bulkOutbox, wiring, null);
    control =
        new PublishingChannel(
            NatsTrafficLane.CONTROL, dialer, new NatsOutbox(8 << 20, 4 << 20), wiring, bulk);
    search = new BetterServerSearch(self, dialer, control, peers, subjects);
    permissionProbe = new PermissionProbe(dialer);
    thread = threads.create("sessions", this::run);
  }

  /** Returns a client that has begun to connect. */
  public static NatsTransportClient open(
      Genesis genesis,
      CryptoSuite crypto,
      ClusterAccessSettings access,
      String prefix,
      Predicate<PublicKey> observers) {
    NatsTransportClient client =
        new NatsTransportClient(genesis, crypto, access, prefix, observers);
    client.control.start();
    client.bulk.start();
    client.thread.start();
    return client;
  }

  @Override
  public synchronized CompletionStage<Void> start(Set<Topic> wanted, InboundHandler inbound) {
    if (gate.isClosed() || handler != null) {
      return CompletableFuture.failedFuture(
          new TransportException(
              gate.isClosed() ? "the transport is closed" : "the transport was already started"));
    }
    handler = inbound;
    subscribe(wanted);
    return ready.minimalCompletionStage();
  }

  @Override
  public synchronized void subscribe(Set<Topic> wanted) {
    topics = Set.copyOf(wanted);
    route();
  }

  private synchronized void route() {
    if (handler != null && protocol != null) {
      routes = subjects.wantedBy(self, peers.isMember(self), topics);
      control.wake();
      bulk.wake();
    }
    wiring.wake();
  }

  @Override
  public synchronized void onEpochEnd(ByteBuffer encoded) {
    try {
      EpochEnd end = EpochEnd.decode(Bytes.wrap(encoded.duplicate()));
      if (end.epoch().value() > lastEnd) {
        lastEnd = end.epoch().value();
        peers.follow(end.next().committee());
        announce = true;
        route();
      }
    } catch (DecodeException e) {
      throw new IllegalArgumentException("not the end of an epoch: " + e.getMessage(), e);
    }
  }

  @Override
  public void onMembersNamed(Set<PeerId> members) {
    if (!isNamed) {
      permissionProbe.reset();
    }
    isNamed = members.contains(self);
    admission.change(keys -> keys.naming(members));
    wiring.wake();
  }

  @Override
  public void onFormerMembers(Set<PeerId> leaving) {
    admission.change(keys -> keys.keeping(leaving));
  }

  @Override
  public boolean maySubmit(PeerId observer) {
    return admission.admits(observer);
  }

  @Override
  public Optional<String> submissionProblem() {
    return refusal;
  }

  private boolean isNewcomer() {
    return isNamed && !peers.isMember(self);
  }

  @Override
  public Optional<String> membershipProblem() {
    ServerLink link = control.link();
    return isNewcomer()
        ? permissionProbe.problem(link == null ? null : link.place())
        : Optional.empty();
  }

  private void checkPermissions() {
    ServerLink link = control.link();
    if (isNewcomer() && link != null) {
      Set<Topic> wanted = topics;
      permissionProbe.check(
          link.place(),
          subjects.wantedBy(self, true, wanted).keySet(),
          subjects.publishedByMember(self, wanted));
    }
  }

  @Override
  public SendResult send(PeerId to, ByteBuffer frame) {
    Bytes bytes = checked(frame);
    NatsSessionProtocol current = protocol;
    if (gate.isClosed() || handler == null) {
      return SendResult.CLOSED;
    }
    return current == null ? SendResult.UNREACHABLE : current.send(to, bytes);
  }

  @Override
  public SendResult broadcast(Topic topic, ByteBuffer frame) {
    Bytes bytes = checked(frame);
    NatsSessionProtocol current = protocol;
    if (gate.isClosed() || handler == null) {
      return SendResult.CLOSED;
    }
    return current == null ? SendResult.UNREACHABLE : current.broadcast(topic, bytes);
  }

  private Bytes checked(ByteBuffer frame) {
    int maxFrame = frameLimit.bytes();
    if (!frame.hasArray() || frame.remaining() > maxFrame) {
      throw new IllegalArgumentException(
          "a frame must be a writable heap buffer of at most " + maxFrame + " bytes, not " + frame);
    }
    return Bytes.wrap(frame.duplicate());
  }

  @Override
  public int maxFrameLength() {
    return frameLimit.bytes();
  }

  @Override
  public void onBlockLimit(int maxBlockBytes) {
    if (frameLimit.allowBlocksOf(maxBlockBytes)) {
      fitFrameLimit();
    }
  }

  private void fitFrameLimit() {
    bulkOutbox.growTo(8L * frameLimit.bytes(), 3L * frameLimit.bytes());
    peers.fitFrameLimit();
  }

  @Override
  public void reportTo(Consumer<Optional<String>> next) {
    synchronized (reporting) {
      listener = next;
      next.accept(problem);
    }
  }

  @Override
  public void close() {
    gate.close();
    wiring.wake();
    threads.join();
  }

  private void run() {
    try {
      long nextTick = System.nanoTime();
      while (!gate.isClosed()) {
        boolean isTick = System.nanoTime() - nextTick >= 0;
        if (isTick) {
          nextTick = System.nanoTime() + TICK_NANOS;
        }
        if (!step(isTick)) {
          LockSupport.parkNanos(nextTick - System.nanoTime());
        }
      }
    } finally {
      stop();
    }
  }

  /** Runs the due work of the client's thread, and returns whether more may be waiting. */
  private boolean step(boolean isTick) {
    if (protocol == null) {
      obtainIdentity(isTick);
    }
    PublishingChannel.State first = control.state();
    PublishingChannel.State second = bulk.state();
    Optional<String> now =
        first.problem().or(second::problem).or(() -> signerProblem).or(() -> refusal);
    report(now);
    if (handler != null && (first.isRefused() || second.isRefused())) {
      PublishingChannel.State refused = first.isRefused() ? first : second;
      ready.completeExceptionally(new TransportException(refused.problem().orElseThrow()));
    }
    NatsSessionProtocol current = protocol;
    InboundHandler inbound = handler;
    if (current == null
        || inbound == null
        || first.subscriptions() == 0
        || second.subscriptions() == 0) {
      return false;
    }
    ready.complete(null);
    if (isTick) {
      current.tick();
      search.tick();
      refusal = peers.isRefused() ? Optional.of(admission.refusal()) : Optional.empty();
    }
    if (isTick || announce || first.subscriptions() != subscriptions) {
      announce = false;
      subscriptions = first.subscriptions();
      current.heartbeat();
    }
    checkPermissions();
    for (PeerSessionTable.Change change : peers.changes()) {
      callBack(() -> inbound.onPeer(change.peer(), change.present()));
    }
    return current.verifyNext();
  }

  /**
   * Creates the session keys and has them signed, on another thread because the signer may block.
   * After a failure, retries on the next tick.
   */
  private void obtainIdentity(boolean isTick) {
    CompletableFuture<LocalSessionKeys> pending = signing;
    if (pending == null) {
      if (isTick) {
        signing =
            CompletableFuture.supplyAsync(
                    () -> LocalSessionKeys.create(crypto.signer(), domain), threads.pool)
                .thenCompose(stage -> stage);
        var _ = signing.whenComplete((_, _) -> wiring.wake());
      }
    } else if (pending.isDone()) {
      signing = null;
      try {
        LocalSessionKeys localSessionKeys = pending.join();
        protocol =
            new NatsSessionProtocol(
                localSessionKeys, this::isGenuine, subjects, peers, frameLimit::bytes, wiring);
        signerProblem = Optional.empty();
        route();
      } catch (CompletionException e) {
        signerProblem =
            Optional.of(
                "the signer did not sign the session keys: " + FailureText.describe(e.getCause()));
      }
    }
  }

  private boolean isGenuine(SessionCertificate certificate) {
    boolean valid =
        crypto
            .verifier()
            .verify(certificate.key(), certificate.statement(domain), certificate.signature());
    if (!peers.isMember(certificate.key().toPeerId())) {
      crypto.verifier().forget(certificate.key());
    }
    return valid;
  }

  private void report(Optional<String> now) {
    synchronized (reporting) {
      if (now.isEmpty()) {
        waiting.end();
      } else if (!now.get().equals(NOT_CONNECTED)) {
        waiting.warn(
            "The NATS transport has a problem: "
                + now.get()
                + ". The node tries again; see doc/network/networking.md#nats-problems");
      }
      if (now.equals(problem)) {
        return;
      }
      problem = now;

      Consumer<Optional<String>> current = listener;
      if (current != null) {
        callBack(() -> current.accept(now));
      }
    }
  }

  private void callBack(Runnable callback) {
    if (gate.enter()) {
      try {
        callback.run();
      } catch (RuntimeException e) {
        LOG.error(
            "A callback of the NATS transport failed; fix the code that the stack trace" + " shows",
            e);
      } finally {
        gate.leave();
      }
    }
  }

  private void stop() {
    gate.close();
    ready.completeExceptionally(new TransportException("the transport is closed"));
    NatsSessionProtocol current = protocol;
    if (current != null && handler != null) {
      current.goodbye();
    }
    control.stop();
    bulk.stop();
    dialer.stop();
    long deadline = System.nanoTime() + STOP_NANOS;
    control.join(deadline);
    bulk.join(deadline);
    dialer.join(deadline);
    threads.shutDown();
  }

  /** Connects the protocol, the channels and the handler. */
  private final class Wiring implements NatsSessionProtocol.Host, PublishingChannel.Owner {
    @Override
    public SendResult queue(OutgoingItem item) {
      return (item.lane() == NatsTrafficLane.CONTROL ? control : bulk).queue(item);
    }

    @Override
    public Admission deliver(PeerId from, ByteBuffer frame) {
      Admission[] answer = {Admission.ACCEPTED};
      callBack(() -> answer[0] = Objects.requireNonNull(handler).onFrame(from, frame));
      return answer[0];
    }

    @Override
    public void wake() {
      LockSupport.unpark(thread);
    }

    @Override
    public long nanos() {
      return System.nanoTime();
    }

    @Override
    public Map<String, Subjects.Route> routes() {
      return routes;
    }

    @Override
    public AuthenticatingFragmenter.Sealed seal(OutgoingItem item, long maxPayload) {
      return Objects.requireNonNull(protocol).seal(item, maxPayload);
    }

    @Override
    public void receive(String subject, byte[] message) {
      Subjects.Route route = routes.get(subject);
      NatsSessionProtocol current = protocol;
      if (route != null && current != null && !gate.isClosed()) {
        search.receive(subject, message);
        current.receive(subject, route, message);
      }
    }

    @Override
    public String heartbeats() {
      return subjects.heartbeats();
    }

    @Override
    public boolean isKnown(byte[] heartbeat) {
      NatsSessionProtocol current = protocol;
      return current != null && current.isFromKnownProcess(heartbeat);
    }
  }
}
