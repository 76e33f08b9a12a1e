package io.hotshot4j.transport.cdn.internal.server;

import io.hotshot4j.api.crypto.Verifier;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.support.internal.warmup.WarmUpAwareLog;
import io.hotshot4j.transport.Topic;
import io.hotshot4j.transport.cdn.internal.protocol.CdnWireFormat;
import io.hotshot4j.transport.cdn.internal.protocol.CloseReason;
import io.hotshot4j.transport.cdn.internal.protocol.ConnectionRefusal;
import io.hotshot4j.transport.cdn.internal.protocol.ControlMessages;
import io.hotshot4j.transport.cdn.internal.protocol.EpochMessages;
import io.hotshot4j.transport.netty.internal.ConnectionLimiter;
import io.hotshot4j.transport.netty.internal.LogBudget;
import io.hotshot4j.transport.netty.internal.PartialFrameLimiter;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.util.internal.PlatformDependent;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * The state that a server's connections share: sessions, bootstrapping, epochs and presence. One
 * lock serializes all changes, and clients are notified in that order.
 */
final class SharedServerState {
  private static final WarmUpAwareLog LOG = new WarmUpAwareLog(SharedServerState.class);

  /** How long a client may be silent when another process claims its key. */
  private static final Duration SIGN_OF_LIFE = Duration.ofSeconds(2);

  /**
   * With more clients than this, progress and presence updates are batched until the next periodic
   * publish.
   */
  private static final int FEW = 100;

  /**
   * The memory limit for all downloads of epoch ends (proofs of an epoch's last block) from clients
   * together. At the limit, the oldest download is discarded after {@code HANDOVER_TIMEOUT}.
   */
  private static final long HANDOVER_BYTES = 16L << 20;

  private static final Duration HANDOVER_TIMEOUT = Duration.ofSeconds(2);

  private final ServerSettings options;
  private final HandshakeAndEpochVerifiers verifiers;
  private final Executor executor;
  private final ServerCounters counters = new ServerCounters();
  private final ConnectionLimiter connectionLimiter;
  private final FrameMemory memory;
  private final PartialFrameLimiter handovers =
      new PartialFrameLimiter(HANDOVER_BYTES, HANDOVER_TIMEOUT.toNanos());
  private final LogBudget strangers = new LogBudget(System::nanoTime);
  private final CompletableFuture<Genesis> startSignal = new CompletableFuture<>();
  private volatile RoutingTable routingTable = RoutingTable.NONE;
  private volatile @Nullable EpochChainSummary chain;
  private volatile int members;
  private volatile EpochMessages.Limits limits = new EpochMessages.Limits(0, 0);

  // Guarded by this.
  private final Map<PublicKey, ClientSession> sessions = new LinkedHashMap<>();
  private final GenesisAndStartRules bootstrap;
  private final ClientAdmission admission;
  private final AdmittedKeys keys;
  private final EpochChainSelector chainSelector;
  private final PresenceNotifier presence = new PresenceNotifier();
  private final Map<Boolean, ByteBuf> startSignals = new HashMap<>();
  private boolean progressed;
  private boolean rerouted;
  private boolean delayOver;

  /**
   * Creates the state of one server. The executor completes the start signal's future outside the
   * lock.
   */
  SharedServerState(
      ServerSettings options,
      HandshakeAndEpochVerifiers verifiers,
      FrameMemory memory,
      Executor executor) {
    this.options = options;
    this.verifiers = verifiers;
    this.memory = memory;
    this.executor = executor;
    this.connectionLimiter = new ConnectionLimiter(options.limits(options.nodes()));
    this.bootstrap = new GenesisAndStartRules(options, verifiers);
    this.admission = new ClientAdmission(options, bootstrap, sessions);
    this.chainSelector = new EpochChainSelector(bootstrap, strangers);
    this.keys =
        new AdmittedKeys(
            options.access().observers(), bootstrap, chainSelector, sessions.values(), strangers);
    assignRoles();
  }

  Verifier verifier() {
    return verifiers.verifier();
  }

  ServerSettings options() {
    return options;
  }

  ServerCounters counters() {
    return counters;
  }

  ConnectionLimiter admissions() {
    return connectionLimiter;
  }

  FrameMemory memory() {
    return memory;
  }

  /** Returns the limit on log lines caused by clients that need no permission to connect. */
  LogBudget strangers() {
    return strangers;
  }

  PartialFrameLimiter handovers() {
    return handovers;
  }

  /** Returns the longest payload that a client sends and accepts. */
  int maxPayload() {
    return CdnWireFormat.maxPayload(blockBytes());
  }

  /**
   * Returns the block size that buffers are made for: the default, or the latest epoch's if larger.
   */
  int blockBytes() {
    return limits.blockBytes();
  }

  /** Returns the size of the present committee. */
  int members() {
    return members;
  }

  RoutingTable routes() {
    return routingTable;
  }

  CompletableFuture<Genesis> startSignal() {
    return startSignal;
  }

  /** Returns the shared instance if a client presents the network's genesis, else the argument. */
  synchronized Genesis known(Genesis presented) {
    return bootstrap.genesis().filter(presented::equals).orElse(presented);
  }

  /** Whether the members are known and this is the key of one. */
  synchronized boolean isMember(PublicKey key) {
    return bootstrap.isMember(key);
  }

  synchronized void endDelay() {
    delayOver = true;
    startIfTime();
  }

  /** Returns the epochs that the server follows, or null while the genesis is unknown. */
  @Nullable EpochChainSummary chain() {
    return chain;
  }

  EpochChainSummary firstEpoch(Genesis genesis) {
    return EpochChainSummary.of(genesis, verifiers);
  }

  synchronized boolean knows(EpochMessages.Latest latest) {
    return chainSelector.knows(latest);
  }

  /**
   * Considers a chain of epochs that a client has proved, and follows it if it is chosen. {@code
   * isComplete} is true if the client knows no later epoch.
   */
  synchronized void offer(EpochChainSummary offered, boolean isComplete, PublicKey from) {
    chainSelector.offer(offered, isComplete, from);
    if (chain == null && chainSelector.change().isPresent()) {
      noteAdoption(from, offered.genesis());
    }
    followChange();
  }

  private void followChange() {
    Optional<EpochChainSummary> next = chainSelector.change();
    if (next.isPresent()) {
      Map<PublicKey, ConnectionRefusal> evicted = bootstrap.follow(next.get());
      evicted.forEach(this::evict);
      assignRoles();
      // At once, so that a former member that has connected first gets no frame of the real ones.
      evictUnadmitted();
      chainSelector.log(next.get());
      startIfTime();
    }
  }

  /**
   * Registers or refuses a client whose connection has authenticated its key.
   *
   * @param mayWait whether the client is still sending epoch ends, which may prove it a member
   * @return false if the client is refused, or the caller must try again after more ends have
   *     arrived
   */
  synchronized boolean register(ClientSession session, boolean mayWait) {
    ClientJoinRequest registrant = session.registrant();
    Optional<ConnectionRefusal> unadmitted = keys.objection(session);
    Optional<ConnectionRefusal> objection =
        bootstrap
            .objection(registrant)
            .or(() -> unadmitted)
            .or(() ->
                chainSelector.names(registrant.key())
                    ? Optional.empty()
                    : admission.objection(session));
    if (objection.isPresent() && mayWait) {
      return false;
    }
    unadmitted.ifPresent(_ -> keys.logRefusal(session));
    connectionLimiter.registered(session.control());
    if (bootstrap.mayResume(registrant)) {
      session
          .control()
          .post(CdnWireFormat.RESUME, new EpochMessages.Resume(options.timing()).encoded());
    }
    objection.ifPresentOrElse(session.control()::refuse, () -> admit(session));
    return sessions.get(registrant.key()) == session;
  }

  /** Records the keys that a client asks the server to admit. */
  void name(ClientSession session, EpochMessages.Names names) {
    if (session.isMember()) {
      KeyDigests named = keys.digests(names.keys());
      synchronized (this) {
        keys.name(session, names.epoch(), named);
      }
    }
  }

  /** Disconnects the clients whose keys are no longer admitted. Call this periodically. */
  synchronized void evictUnadmitted() {
    for (ClientSession session : sessions()) {
      keys.objection(session)
          .ifPresent(refusal -> {
            keys.logRefusal(session);
            evict(session.registrant().key(), refusal);
          });
    }
  }

  private void admit(ClientSession session) {
    ClientJoinRequest registrant = session.registrant();
    ClientSession older = sessions.get(registrant.key());
    if (older != null && older.isOtherProcess(registrant) && older.control().isOpen()) {
      refuseSecond(session, older);
      return;
    }
    if (older != null) {
      remove(older);
      older.control().close();
    }
    sessions.put(registrant.key(), session);
    boolean knew = bootstrap.genesis().isPresent();
    Map<PublicKey, ConnectionRefusal> evicted = bootstrap.join(registrant);
    if (!knew && bootstrap.genesis().isPresent()) {
      noteAdoption(registrant.key(), bootstrap.genesis().get());
      assignRoles();
    }
    evicted.forEach(this::evict);
    assignRole(session);
    followChange();
    if (older == null) {
      admission
          .displacedBy(session)
          .ifPresent(one -> evict(one.registrant().key(), admission.full()));
    }
    session.setLimits(limits);
    session.control().post(CdnWireFormat.PROGRESS, progress().encoded());
    if (bootstrap.started()) {
      note("{} joined", registrant);
      sendStart(session);
    } else {
      LOG.get()
          .info(
              "{} registered, {}/{} connected",
              describe(registrant),
              bootstrap.connected(),
              bootstrap.expected());
      tellProgress(session);
      startIfTime();
    }
  }

  /**
   * Refuses a second process that uses a connected key, and probes the first. If the first does not
   * answer, it is disconnected, and the second is admitted when it retries.
   */
  private void refuseSecond(ClientSession session, ClientSession running) {
    ClientJoinRequest registrant = session.registrant();
    if (running.contest() && (bootstrap.isMember(registrant.key()) || strangers.allowsLine())) {
      LOG.get()
          .warn(
              "{} is already connected from {}; rejecting a second process with the same"
                  + " key at {}. Stop one of the two",
              describe(registrant),
              running.control().address(),
              session.control().address());
    }
    running.control().question(SIGN_OF_LIFE);
    String text = "this key is in use by another process, at " + running.control().address();
    session.control().refuse(new ConnectionRefusal(CloseReason.BUSY, text));
  }

  private void noteAdoption(PublicKey member, Genesis genesis) {
    LOG.get().info("adopted the genesis {} presented by member {}", genesis.hash(), member);
    if (genesis.committee().size() != options.nodes()) {
      LOG.get()
          .warn(
              "the adopted genesis has {} members; start the server for that number of nodes, not {}, or it rejects nodes that restart before it",
              genesis.committee().size(),
              options.nodes());
    }
    if (genesis.maxTransactions() != options.maxTransactions()) {
      LOG.get()
          .warn(
              "the adopted genesis allows {} transactions per block; ignoring"
                  + " max-transactions {}. Remove that setting",
              genesis.maxTransactions(),
              options.maxTransactions());
    }
  }

  private void evict(PublicKey key, ConnectionRefusal refusal) {
    ClientSession session = sessions.get(key);
    if (session != null) {
      remove(session);
      session.control().refuse(refusal);
    }
  }

  private void note(String what, ClientJoinRequest registrant) {
    if (bootstrap.isMember(registrant.key()) || strangers.allowsLine()) {
      LOG.get().info(what, describe(registrant));
    }
  }

  private String describe(ClientJoinRequest registrant) {
    String role =
        bootstrap.genesis().isEmpty()
            ? "node "
            : bootstrap.isMember(registrant.key()) ? "member " : "observer ";
    return role + registrant.key();
  }

  private void startIfTime() {
    if (!bootstrap.start(delayOver)) {
      return;
    }
    assignRoles();
    Genesis genesis = bootstrap.genesis().orElseThrow();
    LOG.get()
        .info(
            "start signal: {} members, chain {}, genesis {}",
            bootstrap.expected(),
            genesis.chainId(),
            genesis.hash());
    sessions.values().forEach(this::sendStart);
    executor.execute(() -> startSignal.complete(genesis));
  }

  private void assignRoles() {
    chain = bootstrap.chain();
    members = bootstrap.expected();
    followLimits();
    connectionLimiter.limit(options.limits(members));
    memory.growBy(members - options.nodes());
    sessions.values().forEach(this::assignRole);
  }

  /**
   * Takes the block size from the latest epoch, and tells the clients if the limits have changed.
   */
  private void followLimits() {
    EpochChainSummary followed = chain;
    int blockBytes =
        Math.max(
            Genesis.DEFAULT_MAX_BLOCK_BYTES,
            followed == null ? 0 : followed.latest().limits().maxBlockBytes());
    if (blockBytes != blockBytes()) {
      FrameMemory.shortage(PlatformDependent.maxDirectMemory(), blockBytes)
          .ifPresent(LOG.get()::warn);
    }
    boolean canFollow = followed == null || followed.isSupported();
    var now = new EpochMessages.Limits(blockBytes, canFollow ? memory.mostBlockBytes() : 0);
    if (!now.equals(limits)) {
      limits = now;
      sessions.values().forEach(session -> session.setLimits(now));
    }
  }

  private void assignRole(ClientSession session) {
    if (bootstrap.genesis().isPresent()) {
      boolean member = bootstrap.isMember(session.registrant().key());
      session.keyRole(member ? ClientSession.KeyRole.MEMBER : ClientSession.KeyRole.OBSERVER);
    }
  }

  /**
   * Sends the start signal to a client. The frame is encoded once for the members that bootstrapped
   * the network and once for all others, because a genesis can be large.
   */
  private void sendStart(ClientSession session) {
    ByteBuf signal =
        startSignals.computeIfAbsent(
            bootstrap.isFounder(session.registrant()),
            founder -> {
              Genesis genesis = bootstrap.genesis().orElseThrow();
              ControlMessages.Start start =
                  new ControlMessages.Start(founder, options.timing(), genesis);
              ByteBuf frame = CdnWireFormat.frame(CdnWireFormat.START, start.encoded());
              return Unpooled.directBuffer(frame.readableBytes()).writeBytes(frame);
            });
    session.control().post(signal.retainedDuplicate());
  }

  private ControlMessages.Progress progress() {
    return new ControlMessages.Progress(bootstrap.connected(), bootstrap.expected());
  }

  private void tellProgress(@Nullable ClientSession except) {
    List<ClientSession> others = sessions.values().stream().filter(one -> one != except).toList();
    progressed = others.size() > FEW;
    if (!progressed) {
      SharedFrameBroadcast.send(
          others, CdnWireFormat.frame(CdnWireFormat.PROGRESS, progress().encoded()));
    }
  }

  private void tellPresence() {
    if (sessions.size() <= FEW) {
      publishPresence();
    }
  }

  private void publishPresence() {
    rerouted = false;
    routingTable = new RoutingTable(sessions.values());
    if (presence.hasChanged()) {
      presence.tell(sessions.values());
    }
  }

  /**
   * Sends the batched progress and presence updates and refreshes the routes. Call this
   * periodically.
   */
  synchronized void publish() {
    if (progressed) {
      progressed = false;
      SharedFrameBroadcast.send(
          sessions.values(), CdnWireFormat.frame(CdnWireFormat.PROGRESS, progress().encoded()));
    }
    if (rerouted || presence.hasChanged()) {
      publishPresence();
    }
  }

  /** Removes a session whose control connection has closed. */
  synchronized void unregister(ClientSession session) {
    if (sessions.get(session.registrant().key()) == session) {
      remove(session);
      note("{} left", session.registrant());
      followChange();
      if (!bootstrap.started()) {
        tellProgress(null);
        startIfTime();
      }
    }
  }

  private void remove(ClientSession session) {
    sessions.remove(session.registrant().key());
    bootstrap.leave(session.registrant().key());
    AcceptedClientConnection bulk = session.bulk();
    if (bulk != null) {
      bulk.close();
    }
    if (session.topics() != null) {
      presence.leave(session);
      tellPresence();
    }
  }

  /** Ties a bulk connection to its session; null if there is no such session of that key. */
  synchronized @Nullable ClientSession attach(
      PublicKey key, long id, AcceptedClientConnection bulk) {
    ClientSession session = sessions.get(key);
    if (session == null || session.id() != id) {
      return null;
    }
    AcceptedClientConnection older = session.bulk();
    bulk.sizeQueue(blockBytes());
    session.bulk(bulk);
    if (older != null) {
      older.close();
    }
    return session;
  }

  synchronized void detach(ClientSession session, AcceptedClientConnection bulk) {
    if (session.bulk() == bulk) {
      session.bulk(null);
    }
  }

  /**
   * Sets a client's topics. Only the first call sends it the list of connected peers and announces
   * it to them: repeated answers would pile up for a client that does not read them.
   */
  synchronized void subscribe(ClientSession session, List<Topic> topics) {
    if (sessions.get(session.registrant().key()) != session) {
      return;
    }
    if (session.topics() == null) {
      presence.come(session);
    }
    session.topics(topics);
    rerouted = true;
    tellPresence();
  }

  /** Releases the cached start signal frames, once no client can connect any more. */
  synchronized void close() {
    startSignals.values().forEach(ByteBuf::release);
    startSignals.clear();
  }

  synchronized List<ClientSession> sessions() {
    return List.copyOf(sessions.values());
  }

  synchronized ServerStatus status() {
    int connected = bootstrap.connected();
    return new ServerStatus(
        connectionLimiter.present(),
        connected,
        bootstrap.expected(),
        sessions.size() - connected,
        bootstrap.started(),
        bootstrap.genesis(),
        counters.relayedFrames.sum(),
        counters.relayedBytes.sum(),
        counters.droppedFrames.sum(),
        counters.refusedConnections.sum(),
        counters.slowClients.sum());
  }
}
