package io.hotshot4j.transport.tcp.internal.relay;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Sha256;
import io.hotshot4j.transport.PeerId;
import io.hotshot4j.transport.Topic;
import io.hotshot4j.transport.tcp.internal.relay.RelayEnvelope.Greeting;
import io.hotshot4j.transport.tcp.internal.relay.RelayEnvelope.Kind;
import io.hotshot4j.transport.tcp.internal.relay.RelayEnvelope.Sealed;
import io.hotshot4j.transport.tcp.internal.wire.MeshTrafficLane;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * This node's session with one member through one relay. Each relay has its own session, so it
 * cannot disturb the others. The keys depend on a nonce that no other path has, and are fixed by
 * the first accepted envelope. So no envelope is accepted twice, by any path or process.
 */
public final class RelayedPeerSession {
  /**
   * The path expires this many ticks after this node sent the latest delivery report that the other
   * end has echoed.
   */
  private static final int LIFETIME_TICKS = 50;

  /**
   * The maximum ticks for which a path that is no longer used keeps asking for acknowledgement of
   * the bulk frames sent on it.
   */
  private static final int LINGER_TICKS = 600;

  /**
   * The maximum extra ticks, compared with control frames, before an unacknowledged bulk frame
   * counts as overdue.
   */
  private static final int EXTRA_BULK_TICKS = 35;

  private final HmacAuthenticator.End self;
  private final PeerId member;
  private final PeerId relay;
  private final RelayQueues queues;

  // Guarded by this.
  private final PathSequenceTracker reports = new PathSequenceTracker(0);
  private final PathSequenceTracker control = new PathSequenceTracker(0);
  private final PathSequenceTracker bulk = new PathSequenceTracker(EXTRA_BULK_TICKS);
  private @Nullable Keys keys;
  private boolean isOpen;
  private long confirmedAt;
  private long usedAt;
  private long echo;
  private long missed;
  private boolean hasLost;

  private volatile @Nullable Set<Topic> topics;

  private record Keys(
      PeerSharedSecret contact,
      Hash nonce,
      HmacAuthenticator outgoing,
      HmacAuthenticator incoming) {}

  RelayedPeerSession(
      HmacAuthenticator.End self, PeerId member, PeerId relay, RelayQueues queues, long now) {
    this.self = self;
    this.member = member;
    this.relay = relay;
    this.queues = queues;
    this.confirmedAt = now;
  }

  public PeerId relay() {
    return relay;
  }

  /**
   * Returns whether the member subscribes to the topic, according to its last report. Thread-safe.
   */
  public boolean subscribesTo(Topic topic) {
    Set<Topic> wanted = topics;
    return wanted != null && wanted.contains(topic);
  }

  /** Sends a frame of the engine with this SHA-256 hash. Any thread. */
  public void send(Bytes frame, Hash digest, MeshTrafficLane lane) {
    boolean isControl = lane == MeshTrafficLane.CONTROL && queues.hasControlBudget(relay, frame);
    seal(isControl ? Kind.CONTROL : Kind.BULK, frame, digest);
  }

  private synchronized void seal(Kind kind, Bytes payload, Hash digest) {
    long sequence = flow(kind).next(payload.length());
    Hash tag = Objects.requireNonNull(keys).outgoing().tag(kind, sequence, digest);
    MeshTrafficLane lane = kind == Kind.BULK ? MeshTrafficLane.BULK : MeshTrafficLane.CONTROL;
    queues.send(relay, member, lane, new Sealed(kind, sequence, tag, payload));
  }

  private PathSequenceTracker flow(Kind kind) {
    return switch (kind) {
      case REPORT -> reports;
      case CONTROL -> control;
      case BULK -> bulk;
    };
  }

  void greet(boolean asks) {
    queues.send(
        relay,
        member,
        MeshTrafficLane.CONTROL,
        new Greeting(asks, self.nonce(), self.certificate()));
  }

  /**
   * Derives the path's MAC keys from the shared secret and the nonce in the other member's
   * handshake message. Returns false if the path has already accepted a message under other keys.
   */
  synchronized boolean meet(PeerSharedSecret contact, Hash nonce) {
    if (keys != null && keys.nonce().equals(nonce) && keys.contact().equals(contact)) {
      return true;
    }
    if (!isOpen) {
      HmacAuthenticator.End other = new HmacAuthenticator.End(member, contact.certificate(), nonce);
      keys =
          new Keys(
              contact,
              nonce,
              new HmacAuthenticator(contact.secret(), self, relay, other),
              new HmacAuthenticator(contact.secret(), other, relay, self));
    }
    return !isOpen;
  }

  synchronized Optional<PeerSharedSecret> contact() {
    return Optional.ofNullable(keys).map(Keys::contact);
  }

  /**
   * Authenticates and records an envelope, and returns whether it is new and from the member. A
   * rejected envelope changes nothing.
   */
  boolean accept(Sealed sealed) {
    // Hash outside the lock, so that senders do not wait while a large frame is hashed.
    return mayAccept(sealed) && accept(sealed, Sha256.hash(sealed.payload()));
  }

  private synchronized boolean mayAccept(Sealed sealed) {
    return keys != null && flow(sealed.kind()).isNew(sealed.sequence());
  }

  private synchronized boolean accept(Sealed sealed, Hash digest) {
    if (!Objects.requireNonNull(keys).incoming().verifies(sealed, digest)) {
      return false;
    }
    flow(sealed.kind()).accept(sealed.sequence());
    isOpen = true;
    return true;
  }

  synchronized void report(boolean asks, boolean needsRelay, Set<Topic> own, long now) {
    long lost = Math.max(0, control.missed() + bulk.missed());
    Bytes report =
        new RelayPathAck(asks, needsRelay, now, echo, control.highest(), bulk.highest(), lost, own)
            .encoded();
    seal(Kind.REPORT, report, Sha256.hash(report));
  }

  /**
   * Applies the other member's acknowledgements and topics. The member counts as alive as of this
   * node's tick that the report echoes, not as of its arrival, because a relay can delay reports.
   */
  synchronized void onReport(RelayPathAck report, long now) {
    echo = report.tick();
    confirmedAt = Math.max(confirmedAt, Math.min(now, report.echo()));
    control.confirm(report.control());
    bulk.confirm(report.bulk());
    hasLost |= report.missed() > missed;
    missed = report.missed();
    topics = report.topics();
  }

  /** Returns whether a frame was found to be lost or overdue since the last tick. */
  synchronized boolean tick(boolean isInUse, long now) {
    usedAt = isInUse ? now : usedAt;
    boolean isControlOverdue = control.tick(now);
    boolean hasFailed = bulk.tick(now) || isControlOverdue || hasLost;
    hasLost = false;
    return hasFailed;
  }

  /**
   * Returns whether an authenticated report, with the other member's topics, has arrived on this
   * path.
   */
  boolean isUsable() {
    return topics != null;
  }

  synchronized boolean awaitsBulk(long now) {
    return !bulk.isConfirmed() && now - usedAt < LINGER_TICKS;
  }

  synchronized boolean isSilent(long now) {
    return now - confirmedAt > PathSequenceTracker.OVERDUE_TICKS;
  }

  synchronized boolean isExpired(long now) {
    return now - confirmedAt > LIFETIME_TICKS;
  }
}
