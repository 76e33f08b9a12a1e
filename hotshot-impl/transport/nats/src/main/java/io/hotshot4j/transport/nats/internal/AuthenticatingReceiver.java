package io.hotshot4j.transport.nats.internal;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.support.internal.transport.EndsFrames;
import io.hotshot4j.transport.Admission;
import io.hotshot4j.transport.PeerId;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;

/**
 * Authenticates messages and delivers their frames, on the thread that reads the connection. A
 * message changes a peer's state only after it has been authenticated and passed the replay check.
 */
final class AuthenticatingReceiver {
  static final int SIGNATURES_PER_TICK = 256;
  static final long PAUSE_NANOS = 10_000_000;
  private static final int MAX_BANNED = 1_024;

  private final PeerId self;
  private final IntSupplier maxFrame;
  private final PeerSessionTable peers;
  private final Handshakes handshakes;
  private final BiFunction<PeerId, ByteBuffer, Admission> handler;
  private final LongSupplier nanos;
  private final AtomicInteger signatures = new AtomicInteger();
  private final Set<PeerId> banned = ConcurrentHashMap.newKeySet();
  private final Queue<PeerId> bannedObservers = new ArrayDeque<>(); // Guarded by this.

  AuthenticatingReceiver(
      PeerId self,
      IntSupplier maxFrame,
      PeerSessionTable peers,
      Handshakes handshakes,
      BiFunction<PeerId, ByteBuffer, Admission> handler,
      LongSupplier nanos) {
    this.self = self;
    this.maxFrame = maxFrame;
    this.peers = peers;
    this.handshakes = handshakes;
    this.handler = handler;
    this.nanos = nanos;
  }

  void receive(String subject, Subjects.Route route, byte[] message) throws DecodeException {
    NatsTrafficLane lane = route.lane();
    NatsEnvelope envelope =
        NatsEnvelope.decode(
            message,
            lane == NatsTrafficLane.CONTROL
                ? NatsTrafficLane.MAX_CONTROL_FRAME
                : maxFrame.getAsInt());
    NatsEnvelope.Header header = envelope.header();
    PeerSession session = peers.session(header.session());
    if (header.kind() == NatsEnvelope.Kind.HANDSHAKE
        || (header.kind() == NatsEnvelope.Kind.HEARTBEAT && session == null)) {
      handshakes.receive(subject, route, envelope);
      return;
    }
    boolean isFrame = header.kind() == NatsEnvelope.Kind.FRAME;
    if (session == null
        || (isFrame && banned.contains(session.contact.peer()))
        || !session.window(lane).isNew(header.sequence())
        || !isAuthentic(session.contact, subject, route, envelope)
        || !session.window(lane).accept(header.sequence())) {
      return;
    }
    if (header.kind() == NatsEnvelope.Kind.GOODBYE) {
      peers.close(session);
      return;
    }
    session.heardAt = peers.now();
    session.claimsMembership = route.fromMember();
    if (isFrame) {
      boolean isMember = peers.isMember(session.contact.peer());
      Bytes payload = envelope.payload();
      Bytes frame =
          payload.length() == header.total()
              ? payload
              : session.unfinished(lane).add(envelope, isMember);
      if (frame != null && (!session.isHidden || EndsFrames.includes(frame.asReadOnlyBuffer()))) {
        deliver(session, frame, isMember);
      }
    } else if (header.kind() == NatsEnvelope.Kind.REFUSAL) {
      peers.refusedBy(session);
    } else {
      peers.limit(session, header.maxPayload());
    }
  }

  private boolean isAuthentic(
      VerifiedPeer sender, String subject, Subjects.Route route, NatsEnvelope envelope) {
    byte[] digest = envelope.digest(subject);
    if (sender.hasTagged(envelope, digest)) {
      return true;
    }
    if (!route.isBroadcast() || !envelope.header().signed()) {
      return false;
    }
    // Rate-limit signature checks, which cost a hundred times as much as a MAC check. Exempt a
    // member's broadcasts if they may carry no MAC for this node, as in a large committee.
    boolean isNeeded =
        route.fromMember() && peers.isMember(sender.peer()) && !peers.isAlwaysTagged(self);
    return (isNeeded || signatures.incrementAndGet() <= SIGNATURES_PER_TICK)
        && sender.hasSigned(envelope, digest);
  }

  private void deliver(PeerSession session, Bytes frame, boolean isMember) {
    session.inOrder(() -> callHandler(session, frame, isMember));
  }

  private void callHandler(PeerSession session, Bytes frame, boolean isMember) {
    PeerId sender = session.contact.peer();
    if (banned.contains(sender) || (!isMember && session.isPaused(nanos.getAsLong()))) {
      return;
    }
    Admission admission = handler.apply(sender, frame.toFrame());
    if (admission == Admission.BANNED) {
      ban(sender, isMember);
    } else if (admission == Admission.OVERLOADED && !isMember) {
      // Drop this non-member's frames for a while: all peers share the connection, so reading
      // cannot pause. Members are exempt, because their next frame may be a vote that the engine
      // can accept.
      session.pauseUntil(nanos.getAsLong() + PAUSE_NANOS);
    }
  }

  private synchronized void ban(PeerId peer, boolean isMember) {
    if (banned.add(peer) && !isMember) {
      bannedObservers.add(peer);
      if (bannedObservers.size() > MAX_BANNED) {
        banned.remove(bannedObservers.remove());
      }
    }
  }

  void tick() {
    signatures.set(0);
  }
}
