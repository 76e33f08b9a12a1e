package io.hotshot4j.transport.cdn.internal.server;

import io.hotshot4j.api.crypto.Verifier;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.support.internal.warmup.NodeLog;
import io.hotshot4j.transport.Topic;
import io.hotshot4j.transport.cdn.internal.protocol.CloseReason;
import io.hotshot4j.transport.cdn.internal.protocol.EpochMessages;
import io.hotshot4j.transport.cdn.internal.protocol.Messages;
import io.hotshot4j.transport.cdn.internal.protocol.Refusal;
import io.hotshot4j.transport.cdn.internal.protocol.Wire;
import io.hotshot4j.transport.netty.internal.Admissions;
import io.hotshot4j.transport.netty.internal.LogBudget;
import io.hotshot4j.transport.netty.internal.UnfinishedFrames;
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
final class Hub {
  private static final NodeLog LOG = new NodeLog(Hub.class);

  /** How long a client may be silent when another process claims its key. */
  private static final Duration SIGN_OF_LIFE = Duration.ofSeconds(2);

  /**
   * With more clients than this, progress and presence updates are batched until the next periodic
   * publish.
   */
  private static final int FEW = 100;

  /**
   * The memory limit for all downloads of epoch ends together. At the limit, the oldest download is
   * discarded after {@code HANDOVER_TIMEOUT}.
   */
  private static final long HANDOVER_BYTES = 16L << 20;

  private static final Duration HANDOVER_TIMEOUT = Duration.ofSeconds(2);

  private final ServerSettings options;
  private final Trust trust;
  private final Executor executor;
  private final ServerCounters counters = new ServerCounters();
  private final Admissions admissions;
  private final FrameMemory memory;
  private final UnfinishedFrames handovers =
      new UnfinishedFrames(HANDOVER_BYTES, HANDOVER_TIMEOUT.toNanos());
  private final LogBudget strangers = new LogBudget(System::nanoTime);
  private final CompletableFuture<Genesis> startSignal = new CompletableFuture<>();
  private volatile Routes routes = Routes.NONE;
  private volatile @Nullable Chain chain;
  private volatile int members;
  private volatile int genesisPayload;
  private volatile int blockBytes;

  // Guarded by this.
  private final Map<PublicKey, Session> sessions = new LinkedHashMap<>();
  private final Founding founding;
  private final ClientAdmission admission;
  private final Succession succession;
  private final Presence presence = new Presence();
  private final Map<Boolean, ByteBuf> startSignals = new HashMap<>();
  private boolean progressed;
  private boolean rerouted;
  private boolean delayOver;

  /** Creates a hub. The executor completes the start signal's future outside the lock. */
  Hub(ServerSettings options, Trust trust, FrameMemory memory, Executor executor) {
    this.options = options;
    this.trust = trust;
    this.memory = memory;
    this.executor = executor;
    this.admissions = new Admissions(options.connections().apply(options.nodes()));
    this.founding = new Founding(options, trust);
    this.admission = new ClientAdmission(options, founding, sessions);
    this.succession = new Succession(founding, strangers);
    assignRoles();
  }

  Verifier verifier() {
    return trust.verifier();
  }

  ServerSettings options() {
    return options;
  }

  ServerCounters counters() {
    return counters;
  }

  Admissions admissions() {
    return admissions;
  }

  FrameMemory memory() {
    return memory;
  }

  /** Returns the limit on log lines caused by clients that need no permission to connect. */
  LogBudget strangers() {
    return strangers;
  }

  UnfinishedFrames handovers() {
    return handovers;
  }

  /** Returns the longest payload on a connection of this protocol version. */
  int maxPayload(int version) {
    return version >= Wire.EPOCHS_VERSION
        ? Wire.maxPayload(blockBytes, Committee.MAX_MEMBERS)
        : genesisPayload;
  }

  /** Returns the block size that buffers are made for. */
  int blockBytes() {
    return blockBytes;
  }

  /** Returns the size of the present committee. */
  int members() {
    return members;
  }

  Routes routes() {
    return routes;
  }

  CompletableFuture<Genesis> startSignal() {
    return startSignal;
  }

  /** Returns the shared instance if a client presents the network's genesis, else the argument. */
  synchronized Genesis known(Genesis presented) {
    return founding.genesis().filter(presented::equals).orElse(presented);
  }

  /** Whether the members are known and this is the key of one. */
  synchronized boolean isMember(PublicKey key) {
    return founding.isMember(key);
  }

  synchronized void endDelay() {
    delayOver = true;
    startIfTime();
  }

  /** Returns the epochs that the server follows, or null while the genesis is unknown. */
  @Nullable Chain chain() {
    return chain;
  }

  Chain firstEpoch(Genesis genesis) {
    return Chain.of(genesis, trust);
  }

  synchronized boolean knows(EpochMessages.Latest latest) {
    return succession.knows(latest);
  }

  /**
   * Considers a chain of epochs that a client has proved, and follows it if it is chosen. {@code
   * isComplete} is true if the client knows no later epoch.
   */
  synchronized void offer(Chain offered, boolean isComplete, PublicKey from) {
    succession.offer(offered, isComplete, from);
    if (chain == null && succession.change().isPresent()) {
      noteAdoption(from, offered.genesis());
    }
    followChange();
  }

  private void followChange() {
    Optional<Chain> next = succession.change();
    if (next.isPresent()) {
      Map<PublicKey, Refusal> evicted = founding.follow(next.get());
      evicted.forEach(this::evict);
      assignRoles();
      succession.log(next.get());
      startIfTime();
    }
  }

  /**
   * Registers or refuses a client whose connection has authenticated its key.
   *
   * @param mayWait whether the client is still sending epoch ends, which may prove it a member
   * @return false if the caller must try again after more ends have arrived
   */
  synchronized boolean register(Session session, boolean mayWait) {
    Registrant registrant = session.registrant();
    Optional<Refusal> objection =
        founding
            .objection(registrant)
            .or(
                () ->
                    succession.names(registrant.key())
                        ? Optional.empty()
                        : admission.objection(session));
    if (objection.isPresent() && mayWait) {
      return false;
    }
    admissions.registered(session.control());
    if (session.control().hasEpochs() && founding.mayResume(registrant)) {
      session.control().post(Wire.RESUME, new EpochMessages.Resume(options.timing()).encoded());
    }
    objection.ifPresentOrElse(session.control()::refuse, () -> admit(session));
    return true;
  }

  private void admit(Session session) {
    Registrant registrant = session.registrant();
    Session older = sessions.get(registrant.key());
    if (older != null && older.isOtherProcess(registrant) && older.control().isOpen()) {
      refuseSecond(session, older);
      return;
    }
    if (older != null) {
      remove(older);
      older.control().close();
    }
    sessions.put(registrant.key(), session);
    boolean knew = founding.genesis().isPresent();
    Map<PublicKey, Refusal> evicted = founding.join(registrant);
    if (!knew && founding.genesis().isPresent()) {
      noteAdoption(registrant.key(), founding.genesis().get());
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
    session.control().post(Wire.PROGRESS, progress().encoded());
    if (founding.started()) {
      note("{} joined", registrant);
      sendStart(session);
    } else {
      LOG.get()
          .info(
              "{} registered, {}/{} connected",
              describe(registrant),
              founding.connected(),
              founding.expected());
      tellProgress(session);
      startIfTime();
    }
  }

  /**
   * Refuses a second process that uses a connected key, and probes the first. If the first does not
   * answer, it is disconnected, and the second is admitted when it retries.
   */
  private void refuseSecond(Session session, Session running) {
    Registrant registrant = session.registrant();
    if (running.contest() && (founding.isMember(registrant.key()) || strangers.allowsLine())) {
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
    session.control().refuse(new Refusal(CloseReason.BUSY, text));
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

  private void evict(PublicKey key, Refusal refusal) {
    Session session = sessions.get(key);
    if (session != null) {
      remove(session);
      session.control().refuse(refusal);
    }
  }

  private void note(String what, Registrant registrant) {
    if (founding.isMember(registrant.key()) || strangers.allowsLine()) {
      LOG.get().info(what, describe(registrant));
    }
  }

  private String describe(Registrant registrant) {
    String role =
        founding.genesis().isEmpty()
            ? "node "
            : founding.isMember(registrant.key()) ? "member " : "observer ";
    return role + registrant.key();
  }

  private void startIfTime() {
    if (!founding.start(delayOver)) {
      return;
    }
    assignRoles();
    Genesis genesis = founding.genesis().orElseThrow();
    LOG.get()
        .info(
            "start signal: {} members, chain {}, genesis {}",
            founding.expected(),
            genesis.chainId(),
            genesis.hash());
    sessions.values().forEach(this::sendStart);
    executor.execute(() -> startSignal.complete(genesis));
  }

  private void assignRoles() {
    chain = founding.chain();
    members = founding.expected();
    genesisPayload = Wire.maxPayload(Wire.MIN_VERSION, founding.genesis());
    if (blockBytes != Wire.blockBytes(founding.genesis())) {
      blockBytes = Wire.blockBytes(founding.genesis());
      FrameMemory.shortage(PlatformDependent.maxDirectMemory(), blockBytes)
          .ifPresent(LOG.get()::warn);
    }
    admissions.limit(options.connections().apply(members));
    memory.growBy(members - options.nodes());
    sessions.values().forEach(this::assignRole);
  }

  private void assignRole(Session session) {
    if (founding.genesis().isPresent()) {
      boolean member = founding.isMember(session.registrant().key());
      session.standing(member ? Session.Standing.MEMBER : Session.Standing.OBSERVER);
    }
  }

  /**
   * Sends the start signal to a client. The frame is encoded once for the founders and once for all
   * others, because a genesis can be large.
   */
  private void sendStart(Session session) {
    ByteBuf signal =
        startSignals.computeIfAbsent(
            founding.isFounder(session.registrant()),
            founder -> {
              Genesis genesis = founding.genesis().orElseThrow();
              Messages.Start start = new Messages.Start(founder, options.timing(), genesis);
              ByteBuf frame = Wire.frame(Wire.START, start.encoded());
              return Unpooled.directBuffer(frame.readableBytes()).writeBytes(frame);
            });
    session.control().post(signal.retainedDuplicate());
  }

  private Messages.Progress progress() {
    return new Messages.Progress(founding.connected(), founding.expected());
  }

  private void tellProgress(@Nullable Session except) {
    List<Session> others = sessions.values().stream().filter(one -> one != except).toList();
    progressed = others.size() > FEW;
    if (!progressed) {
      Announcement.send(others, Wire.frame(Wire.PROGRESS, progress().encoded()));
    }
  }

  private void tellPresence() {
    if (sessions.size() <= FEW) {
      publishPresence();
    }
  }

  private void publishPresence() {
    rerouted = false;
    routes = new Routes(sessions.values());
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
      Announcement.send(sessions.values(), Wire.frame(Wire.PROGRESS, progress().encoded()));
    }
    if (rerouted || presence.hasChanged()) {
      publishPresence();
    }
  }

  /** Removes a session whose control connection has closed. */
  synchronized void unregister(Session session) {
    if (sessions.get(session.registrant().key()) == session) {
      remove(session);
      note("{} left", session.registrant());
      followChange();
      if (!founding.started()) {
        tellProgress(null);
        startIfTime();
      }
    }
  }

  private void remove(Session session) {
    sessions.remove(session.registrant().key());
    founding.leave(session.registrant().key());
    ServerConnection bulk = session.bulk();
    if (bulk != null) {
      bulk.close();
    }
    if (session.topics() != null) {
      presence.leave(session);
      tellPresence();
    }
  }

  /** Ties a bulk connection to its session; null if there is no such session of that key. */
  synchronized @Nullable Session attach(PublicKey key, long id, ServerConnection bulk) {
    Session session = sessions.get(key);
    if (session == null || session.id() != id) {
      return null;
    }
    ServerConnection older = session.bulk();
    session.bulk(bulk);
    if (older != null) {
      older.close();
    }
    return session;
  }

  synchronized void detach(Session session, ServerConnection bulk) {
    if (session.bulk() == bulk) {
      session.bulk(null);
    }
  }

  /**
   * Sets a client's topics. Only the first call sends it the list of connected peers and announces
   * it to them: repeated answers would pile up for a client that does not read them.
   */
  synchronized void subscribe(Session session, List<Topic> topics) {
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

  synchronized List<Session> sessions() {
    return List.copyOf(sessions.values());
  }

  synchronized ServerStatus status() {
    int connected = founding.connected();
    return new ServerStatus(
        admissions.present(),
        connected,
        founding.expected(),
        sessions.size() - connected,
        founding.started(),
        founding.genesis(),
        counters.relayedFrames.sum(),
        counters.relayedBytes.sum(),
        counters.droppedFrames.sum(),
        counters.refusedConnections.sum(),
        counters.slowClients.sum());
  }
}
