package io.hotshot4j.transport.tcp.internal.mesh;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.support.internal.warmup.WarmUpAwareLog;
import io.hotshot4j.transport.Admission;
import io.hotshot4j.transport.InboundHandler;
import io.hotshot4j.transport.PeerId;
import io.hotshot4j.transport.Topic;
import io.hotshot4j.transport.netty.internal.ConnectionGroupCpuLimiter;
import io.hotshot4j.transport.netty.internal.InboundFrameAllocatorAndLimits;
import io.hotshot4j.transport.netty.internal.LogBudget;
import io.hotshot4j.transport.tcp.internal.address.AddressRecord;
import io.hotshot4j.transport.tcp.internal.address.Endpoint;
import io.hotshot4j.transport.tcp.internal.pieces.BroadcastAssembler;
import io.hotshot4j.transport.tcp.internal.relay.RelayFrameBody;
import io.hotshot4j.transport.tcp.internal.relay.RelayedPeerSession;
import io.hotshot4j.transport.tcp.internal.wire.MeshTrafficLane;
import io.hotshot4j.transport.tcp.internal.wire.MeshWireFormat;
import io.hotshot4j.transport.tcp.internal.wire.TopicSubscriptionFrame;
import io.netty.channel.EventLoop;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Decides who may connect, keeps each peer's links together, and dispatches what arrives on them.
 * Event loop only.
 */
final class PeerLinkManager implements MeshLink.Owner, MeshRelayAdapter.Owner {
  private static final WarmUpAwareLog LOG = new WarmUpAwareLog(PeerLinkManager.class);

  private static final String TOO_FEW = "too few members are connected directly";
  private static final String ONLY_FOLLOWS =
      "the members admit it only by its address, and have no free place for an observer";
  private static final long TICK_MILLIS = 100;
  private static final long BAN_NANOS = 60_000_000_000L;
  private static final int MAX_BANNED = 1_024;

  /** The part of the event loop's time that the frames of all non-members may take. */
  private static final double OBSERVERS_TIME = 0.1;

  /** Memory for a non-member's frame is allocated as it arrives, in parts of at most this size. */
  private static final int OBSERVER_PART_BYTES = 1 << 20;

  private final Mesh.Components parts;
  private final Map<PeerId, Peer> peers;
  private final InboundHandler handler;
  private final PeerDialer peerDialer;
  private final BroadcastAssembler assembler;
  private final MeshRelayAdapter relayAdapter;
  private final InboundFrameAllocatorAndLimits memberRoom =
      InboundFrameAllocatorAndLimits.of(MeshLink.HEAP, Integer.MAX_VALUE);
  private final InboundFrameAllocatorAndLimits observerRoom;
  private final LogBudget logBudget = new LogBudget(System::nanoTime);
  private final SequencedMap<PeerId, Long> bannedUntil = new LinkedHashMap<>();

  /** The peers that the engine was told are present, directly or through a relay. */
  private final Set<PeerId> reported = new HashSet<>();

  private MeshMembership meshMembers;
  private Set<Topic> topics;
  private long dialedRevision = -1;

  private long claimedEpoch;

  /**
   * Whether all known addresses have answered, and no refused peer may know a later epoch than this
   * node. Any thread.
   */
  volatile boolean hasReachedAll;

  /** Why connections fail. Any thread. */
  volatile List<String> failures = List.of();

  /**
   * Why this node cannot submit transactions: present if all members that were last connected
   * refuse them. Any thread.
   */
  volatile Optional<String> submissionProblem = Optional.empty();

  PeerLinkManager(
      Mesh.Components parts,
      KeyAndAddressSignerVerifier.Credentials credentials,
      MeshMembership meshMembers,
      Set<Topic> topics,
      InboundHandler handler) {
    this.parts = parts;
    this.peers = parts.peers();
    this.meshMembers = meshMembers;
    this.topics = topics;
    this.handler = handler;
    this.observerRoom =
        InboundFrameAllocatorAndLimits.of(
            MeshLink.HEAP,
            OBSERVER_PART_BYTES,
            new ConnectionGroupCpuLimiter(OBSERVERS_TIME, System.nanoTime()));
    fitFrameLimit();
    EventLoop loop = parts.loop();
    MeshLink.Shared shared =
        new MeshLink.Shared(
            parts.identity(),
            credentials,
            parts.sockets(),
            parts.handshakes(),
            parts.frameLimit(),
            this);
    this.assembler =
        new BroadcastAssembler(
            parts.identity().self,
            parts.members(),
            parts.coder(),
            parts.onLoop(),
            parts.frameLimit()::bytes);
    this.relayAdapter = new MeshRelayAdapter(parts, credentials, this);
    this.peerDialer =
        new PeerDialer(shared, loop, peers, parts.settings().resolver(), parts.listener());
    parts.addresses().forgetAllBut(meshMembers);
    parts.listener().accept(shared);
    loop.scheduleWithFixedDelay(this::tick, 0, TICK_MILLIS, TimeUnit.MILLISECONDS);
    report();
  }

  /** Sizes the memory for non-members and the send queues for the maximum frame length. */
  void fitFrameLimit() {
    observerRoom.unfinished().limit(observersBytes());
    peers.values().forEach(peer -> peer.links().forEach(MeshLink::fitFrameLimit));
  }

  private long observersBytes() {
    return parts.settings().observersBytes().applyAsLong(parts.frameLimit().bytes());
  }

  private void tick() {
    long now = System.nanoTime();
    AddressExchange addresses = parts.addresses();
    addresses.learnOffered(meshMembers);
    if (dialedRevision != addresses.revision()) {
      dialedRevision = addresses.revision();
      peerDialer.setMembers(addresses.toDial(meshMembers));
    }
    peerDialer.run();
    if (!failures.equals(peerDialer.failures())) {
      report();
    }
    hasReachedAll = peerDialer.hasReachedAll() && claimedEpoch <= meshMembers.epoch();
    peers.values().forEach(peer -> addresses.tell(peer, now));
    addresses.storeIfDue(now);
    assembler.tick(now);
    relayAdapter.tick();
    dropSlowestObservers();
  }

  /**
   * Disconnects the non-members with the largest queues when their total exceeds the memory limit.
   * Each queue is bounded, but a thousand non-members may stop reading.
   */
  private void dropSlowestObservers() {
    long observersBytes = observersBytes();
    List<Peer> others = peers.values().stream().filter(peer -> !peer.isMember).toList();
    if (others.stream().mapToLong(Peer::heldBytes).sum() > observersBytes) {
      // Sending threads change the sizes, so they are read once for sorting.
      List<Map.Entry<Peer, Long>> held =
          others.stream()
              .map(peer -> Map.entry(peer, peer.heldBytes()))
              .sorted(Map.Entry.comparingByValue())
              .toList();
      long total = 0;
      for (Map.Entry<Peer, Long> each : held) {
        total += each.getValue();
        if (total > observersBytes) {
          disconnect(each.getKey(), "it reads too slowly");
        }
      }
    }
  }

  private void dropExcessObservers(String why) {
    long excess = observers() - parts.settings().observers();
    peers.values().stream()
        .filter(this::isObserver)
        .limit(Math.max(0, excess))
        .toList()
        .forEach(peer -> disconnect(peer, why));
  }

  void dial(Endpoint address) {
    peerDialer.add(address);
  }

  void setTopics(Set<Topic> wanted) {
    topics = wanted;
    writeToAll(MeshWireFormat.TOPICS, TopicSubscriptionFrame.encode(topics));
  }

  /**
   * Applies a change of members. Also asks the peers for their address records again, because those
   * of new members were ignored until now.
   */
  void setRoster(MeshMembership next) {
    meshMembers = next;
    dialedRevision = -1;
    parts.addresses().forgetAllBut(meshMembers);
    peers.values().forEach(this::assignRole);
    dropExcessObservers("it is no longer a member");
    assignRights();
    parts.epochSyncs().onEpoch(meshMembers.epoch());
    parts.outbox().update();
    report();
    writeToAll(MeshWireFormat.ADDRESS_REQUEST, Bytes.EMPTY);
  }

  private void writeToAll(int type, Bytes body) {
    for (Peer peer : peers.values()) {
      MeshLink link = peer.link(MeshTrafficLane.CONTROL);
      if (link != null) {
        link.write(type, body);
      }
    }
  }

  private void assignRole(Peer peer) {
    peer.isMember = meshMembers.isMember(peer.id);
    peer.links().forEach(link -> link.readInto(peer.isMember ? memberRoom : observerRoom));
  }

  /**
   * Decides which peers may submit transactions, and notifies them. A non-member that is admitted
   * only for its configured address may follow the chain, but may submit only while an observer
   * slot is free.
   */
  private void assignRights() {
    boolean hasFreePlace = observers() < parts.settings().observers();
    for (Peer peer : peers.values()) {
      boolean isObserver = isObserver(peer);
      peer.maySubmit = peer.isMember || isObserver || hasFreePlace;
      peer.tellRights();
      if (meshMembers.isKnown(peer.id)) {
        peer.isLogged = false;
      } else if (!peer.isLogged && (!isObserver || logBudget.allowsLine())) {
        peer.isLogged = true;
        LOG.get()
            .info(
                "admitted key {} {}: it is not a member of epoch {}, and {} submit transactions",
                HexFormat.of().formatHex(peer.id.toByteArray()),
                peerDialer
                    .configuredAddressOf(peer.id)
                    .map(at -> "for its address " + at)
                    .orElse("as an observer"),
                meshMembers.epoch(),
                peer.maySubmit ? "may" : "cannot");
      }
    }
  }

  /**
   * Returns whether a peer occupies an observer slot. A node at a configured address does not: it
   * may be a member of an epoch that this node does not know yet.
   */
  private boolean isObserver(Peer peer) {
    return !meshMembers.isKnown(peer.id) && peerDialer.configuredAddressOf(peer.id).isEmpty();
  }

  private long observers() {
    return peers.values().stream().filter(this::isObserver).count();
  }

  @Override
  public boolean isDenied(PeerId key) {
    return meshMembers.keys().denied().contains(key);
  }

  @Override
  public boolean isBanned(PeerId key) {
    Long until = bannedUntil.get(key);
    return until != null && System.nanoTime() - until < 0;
  }

  @Override
  public MeshMembership roster() {
    return meshMembers;
  }

  @Override
  public Set<Topic> topics() {
    return topics;
  }

  @Override
  public Optional<String> objectionTo(MeshLink link, PeerId key) {
    if (isBanned(key)) {
      return Optional.of("the key is banned for a minute");
    }
    int limit = parts.settings().observers();
    boolean isAdmitted =
        meshMembers.isKnown(key)
            || peers.containsKey(key)
            || link.purpose.filter(purpose -> purpose.expected().isEmpty()).isPresent()
            || key.equals(parts.identity().self)
            || observers() < limit;
    return isAdmitted
        ? Optional.empty()
        : Optional.of(
            limit == 0
                ? RefusalReasons.ONLY_MEMBERS
                : "the limit of " + limit + RefusalReasons.NO_PLACE);
  }

  @Override
  public Optional<String> conflictWith(MeshLink link, PeerId key) {
    Peer peer = peers.get(key);
    if (key.equals(parts.identity().self)) {
      return link.isLoopedBack()
          ? Optional.empty()
          : Optional.of("another process uses the same key");
    }
    if (peer != null && !peer.process.equals(link.process())) {
      // Refuse the second process with this key, and check that the first is alive. If the first
      // stays silent, its links close, and the second is admitted when it retries.
      peer.links().forEach(MeshLink::question);
      return Optional.of("another process with the same key is connected");
    }
    return Optional.empty();
  }

  @Override
  public long epoch() {
    return meshMembers.epoch();
  }

  /**
   * Records the highest epoch that a rejected peer claims. The accepting end states no epoch (0) if
   * it admits this node, and may then be a member of the next one.
   */
  @Override
  public void onUnadmitted(long epoch) {
    claimedEpoch = Math.max(claimedEpoch, epoch == 0 ? meshMembers.epoch() + 1 : epoch);
    hasReachedAll &= claimedEpoch <= meshMembers.epoch();
  }

  /**
   * Starts an exchange of proofs of epoch changes with a peer that is not admitted. The link still
   * counts as a handshake, which limits the number of such links.
   */
  @Override
  public void onVisit(MeshLink link, long epoch, String whyRefused) {
    link.readInto(observerRoom);
    parts.epochSyncs().begin(link, epoch, meshMembers.epoch(), whyRefused);
  }

  @Override
  public void onIdentified(MeshLink link) {
    parts.listener().admissions.registered(link);
    if (link.isLoopedBack()) {
      peerDialer.onIdentified(link);
      if (link.purpose.isPresent()) {
        link.close("the address is this node's own");
        dropExcessObservers("there are too many observers");
      }
      return;
    }
    Peer peer = peers.computeIfAbsent(link.peer(), key -> new Peer(key, link.process()));
    peer.add(link);
    assignRole(peer);
    peerDialer.onIdentified(link);
    if (link.purpose.isPresent()) {
      // Enforce the observer limit again: a peer is exempt while it is the last to have answered at
      // a configured address, and this link may have taken that place.
      dropExcessObservers("there are too many observers");
    }
    assignRights(); // Before the topics, so that a peer knows its rights once this node is present.
    if (link.lane() == MeshTrafficLane.CONTROL) {
      link.write(MeshWireFormat.TOPICS, TopicSubscriptionFrame.encode(topics));
      peer.gossip.toldRevision = 0;
    }
    updatePresence(peer, "");
  }

  @Override
  public void onClosed(MeshLink link) {
    peerDialer.onClosed(link);
    if (parts.epochSyncs().onClosed(link) || !link.isIdentified()) {
      if (link.purpose.isEmpty()) {
        parts.counters().refusedConnections.increment();
      }
      if (link.isRefused() && logBudget.allowsLine()) {
        LOG.get().info("no connection with {}: {}", link.remote(), link.closeReason());
      }
      return;
    }
    Peer peer = peerOf(link);
    if (peer != null) {
      peer.remove(link);
      if (peer.links().isEmpty()) {
        peers.remove(peer.id);
        assignRights();
      }
      updatePresence(peer, link.closeReason());
    }
  }

  private @Nullable Peer peerOf(MeshLink link) {
    Peer peer = peers.get(link.peer());
    return peer != null && peer.has(link) ? peer : null;
  }

  private void disconnect(Peer peer, String why) {
    for (MeshLink link : peer.links()) {
      peer.remove(link);
      link.refuse(why);
    }
    peers.remove(peer.id);
    updatePresence(peer, why);
  }

  private void updatePresence(Peer peer, String whyAbsent) {
    if (peer.isPresent == peer.isComplete() || parts.isClosed().getAsBoolean()) {
      return;
    }
    peer.isPresent = !peer.isPresent;

    parts.outbox().update();
    if (peer.isMember && logBudget.allowsLine()) {
      if (peer.isPresent) {
        LOG.get().info("connected directly to member {}", peer.id);
      } else {
        LOG.get().info("lost the direct connection to member {}: {}", peer.id, whyAbsent);
      }
    }
    reportPresence(peer.id);
  }

  @Override
  public void onPaths(Map<PeerId, RelayedPeerSession> paths) {
    Map<PeerId, RelayedPeerSession> before = parts.outbox().setPaths(paths);
    paths.forEach((member, path) -> {
      if (!before.containsKey(member)) {
        if (logBudget.allowsLine()) {
          LOG.get()
              .info(
                  "reaching member {} through member {}; if this lasts, check the direct" + " link",
                  member,
                  path.relay());
        }
        reportPresence(member);
      }
    });
    before.keySet().stream().filter(key -> !paths.containsKey(key)).forEach(this::reportPresence);
  }

  private void reportPresence(PeerId key) {
    if (parts.isClosed().getAsBoolean()) {
      return;
    }
    report();
    Peer peer = peers.get(key);
    boolean isPresent = peer != null && peer.isPresent || parts.outbox().isRelayed(key);
    if (isPresent ? reported.add(key) : reported.remove(key)) {
      handler.onPeer(key, isPresent);
    }
  }

  /**
   * Updates the reported failures and problems. A problem is reported while the reachable members
   * do not make up a quorum.
   */
  private void report() {
    failures = peerDialer.failures();
    String why = failures.isEmpty() ? TOO_FEW : String.join("; ", failures);
    boolean hasQuorum =
        meshMembers.isQuorum(key ->
            key.equals(parts.identity().self)
                || parts.members().isConnected(key)
                || parts.outbox().isRelayed(key));
    parts.problem().set(Optional.of(why).filter(_ -> !hasQuorum));
    checkRights();
  }

  private void checkRights() {
    List<Peer> members = peers.values().stream().filter(it -> it.isMember && it.isPresent).toList();
    if (!members.isEmpty()) {
      boolean isRefused = members.stream().allMatch(it -> it.refusesTransactions);
      submissionProblem = isRefused ? Optional.of(ONLY_FOLLOWS) : Optional.empty();
    }
  }

  @Override
  public void onFrame(MeshLink link, int type, ByteBuffer body) throws DecodeException {
    if (parts.isClosed().getAsBoolean()) {
      return;
    }
    Peer peer = peerOf(link);
    if (peer == null) {
      parts.epochSyncs().onFrame(link, type, body, handler);
      return;
    }
    parts.counters().receivedBytes.add(body.remaining());
    switch (type) {
      case MeshWireFormat.DATA -> deliver(peer, link, body);
      case MeshWireFormat.PING -> {
        if (peer.takeRights(body) && peer.isMember) {
          checkRights();
        }
      }
      case MeshWireFormat.TOPICS -> {
        peer.topics = TopicSubscriptionFrame.decode(Bytes.wrap(body));
        updatePresence(peer, "");
      }
      case MeshWireFormat.ADDRESS -> learn(peer, AddressRecord.decode(Bytes.wrap(body)));
      case MeshWireFormat.ADDRESS_REQUEST -> peer.gossip.onRequest();
      case MeshWireFormat.MANIFEST -> {
        if (peer.isMember) {
          assembler.onManifest(peer.id, Bytes.wrap(body));
        } else {
          assembler.decline(peer.id, Bytes.wrap(body));
        }
      }
      case MeshWireFormat.PIECE -> {
        if (peer.isMember) {
          assembler.onPiece(peer.id, Bytes.wrap(body));
        }
      }
      case MeshWireFormat.WHOLE_REQUEST ->
          parts.splitter().onWholeRequest(peer.id, Bytes.wrap(body));
      case MeshWireFormat.RELAY ->
          relayAdapter.onRelay(peer, link.lane(), RelayFrameBody.decode(Bytes.wrap(body)));
      case MeshWireFormat.RELAYED ->
          relayAdapter.onRelayed(peer, RelayFrameBody.decode(Bytes.wrap(body)));
      default -> throw new DecodeException("unknown frame type " + type);
    }
  }

  private void learn(Peer from, AddressRecord record) {
    if (parts.addresses().isNews(record, meshMembers) && from.gossip.mayVerify()) {
      parts.addresses().learn(record);
    }
  }

  /** Delivers a frame that was restored from the erasure-coded pieces of a broadcast. */
  void deliver(PeerId origin, ByteBuffer frame) {
    Peer peer = peers.get(origin);
    MeshLink link = peer == null ? null : peer.link(MeshTrafficLane.BULK);
    if (peer != null && link != null && !parts.isClosed().getAsBoolean()) {
      deliver(peer, link, frame);
    }
  }

  private void deliver(Peer peer, MeshLink link, ByteBuffer frame) {
    Admission admission = handler.onFrame(peer.id, frame);
    if (admission == Admission.OVERLOADED && peer.isMember) {
      // Pause reading on overload only for members: the frame decoder already throttles
      // non-members, and resuming after this pause would override that.
      link.pauseReading();
    } else if (admission == Admission.BANNED) {
      ban(peer.id);
    }
  }

  /**
   * Hands a relayed frame to the engine, and bans its origin if the engine says so. The relay's
   * connection is never paused or closed for what another member has sent.
   */
  @Override
  public void deliverRelayed(PeerId origin, Bytes frame) {
    if (handler.onFrame(origin, frame.toFrame()) == Admission.BANNED) {
      ban(origin);
    }
  }

  private void ban(PeerId key) {
    bannedUntil.remove(key);
    bannedUntil.put(key, System.nanoTime() + BAN_NANOS);
    if (bannedUntil.size() > MAX_BANNED) {
      bannedUntil.pollFirstEntry();
    }
    Peer peer = peers.get(key);
    if (peer != null) {
      disconnect(peer, "it has sent a frame that the engine does not allow");
    }
  }
}
