package io.hotshot4j.transport.nats.internal;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.support.internal.transport.ControlLaneDataBudget;
import io.hotshot4j.support.internal.transport.EndsFrames;
import io.hotshot4j.transport.Admission;
import io.hotshot4j.transport.PeerId;
import io.hotshot4j.transport.SendResult;
import io.hotshot4j.transport.Topic;
import java.nio.ByteBuffer;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntSupplier;
import java.util.function.Predicate;

/** One node's side of the protocol, without connections, threads or clocks. */
final class NatsSessionProtocol {
  private static final int MAX_CALLS_PER_TICK = 16;

  /**
   * The transport, as the protocol uses it. Its methods may be called from any thread and never
   * block.
   */
  interface Host {
    /** Queues an item, which is later passed to {@link NatsSessionProtocol#seal}. */
    SendResult queue(OutgoingItem item);

    Admission deliver(PeerId from, ByteBuffer frame);

    /**
     * Signals that session certificates await verification, so that the transport's thread calls
     * {@link NatsSessionProtocol#verifyNext}.
     */
    void wake();

    long nanos();
  }

  private final PeerId self;
  private final SessionId process;
  private final PeerSessionTable peers;
  private final Host host;
  private final AuthenticatingFragmenter authenticator;
  private final Handshakes handshakes;
  private final AuthenticatingReceiver inbound;
  private final Bytes heartbeat;
  private final ControlLaneDataBudget budget;
  private final Set<PeerId> called = ConcurrentHashMap.newKeySet();

  NatsSessionProtocol(
      LocalSessionKeys localSessionKeys,
      Predicate<SessionCertificate> isGenuine,
      Subjects subjects,
      PeerSessionTable peers,
      IntSupplier maxFrame,
      Host host) {
    this.self = localSessionKeys.certificate().key().toPeerId();
    this.process = localSessionKeys.session();
    this.peers = peers;
    this.host = host;
    authenticator = new AuthenticatingFragmenter(localSessionKeys, subjects, peers);
    handshakes =
        new Handshakes(localSessionKeys, isGenuine, peers, authenticator, host::queue, host::wake);
    inbound =
        new AuthenticatingReceiver(self, maxFrame, peers, handshakes, host::deliver, host::nanos);
    heartbeat = new HandshakePayload(localSessionKeys.certificate(), 0, 0, 0, 0).encoded();
    budget = new ControlLaneDataBudget(host::nanos);
  }

  SendResult send(PeerId to, Bytes frame) {
    PeerSession session = peers.session(to);
    if (session != null) {
      return session.isHidden && !EndsFrames.includes(frame.asReadOnlyBuffer())
          ? SendResult.UNREACHABLE
          : send(NatsEnvelope.Kind.FRAME, session.contact, frame);
    }
    // Send a heartbeat to start a handshake: observers do not receive each other's broadcast
    // heartbeats.
    if (!peers.isMember(self)
        && !to.equals(self)
        && called.size() < MAX_CALLS_PER_TICK
        && called.add(to)) {
      host.queue(
          new OutgoingItem(NatsEnvelope.Kind.HEARTBEAT, Subjects.of(to), null, false, heartbeat));
    }
    return SendResult.UNREACHABLE;
  }

  private SendResult send(NatsEnvelope.Kind kind, VerifiedPeer to, Bytes payload) {
    return queue(new OutgoingItem(kind, to.destination(), to, peers.isMember(to.peer()), payload));
  }

  SendResult broadcast(Topic topic, Bytes frame) {
    return peers.audience().isEmpty()
        ? SendResult.UNREACHABLE
        : queue(new OutgoingItem(NatsEnvelope.Kind.FRAME, Subjects.of(topic), null, true, frame));
  }

  private SendResult queue(OutgoingItem item) {
    if (item.kind == NatsEnvelope.Kind.FRAME
        && item.lane() == NatsTrafficLane.CONTROL
        && !budget.admits(item.payload.asReadOnlyBuffer())) {
      SendResult result = host.queue(item.asBulk());
      if (result != SendResult.UNREACHABLE) {
        return result;
      }
    }
    return host.queue(item);
  }

  AuthenticatingFragmenter.Sealed seal(OutgoingItem item, long maxPayload) {
    return authenticator.next(item, maxPayload);
  }

  void receive(String subject, Subjects.Route route, byte[] message) {
    try {
      inbound.receive(subject, route, message);
    } catch (DecodeException _) {
      // Drop it silently: anyone may have published it, so no peer can be blamed.
    }
  }

  /**
   * Returns whether a message claims to be from this process or from a peer process with an open
   * session.
   */
  boolean isFromKnownProcess(byte[] message) {
    try {
      SessionId sender =
          NatsEnvelope.decode(message, NatsTrafficLane.MAX_CONTROL_FRAME).header().session();
      return sender.equals(process) || peers.session(sender) != null;
    } catch (DecodeException _) {
      return false;
    }
  }

  /** Verifies one waiting certificate, and returns whether to call again. */
  boolean verifyNext() {
    return handshakes.verifyNext();
  }

  /**
   * Advances the protocol's clock by one tick, which expires silent peers and renews the rate
   * limits.
   */
  void tick() {
    peers.tick();
    handshakes.tick();
    inbound.tick();
    called.clear();
    peers.sessions().stream().filter(session -> session.isIgnored).forEach(this::refuse);
  }

  /** Tells a peer that it is ignored. If it claims to be a member, asks for the proof. */
  private void refuse(PeerSession session) {
    send(NatsEnvelope.Kind.REFUSAL, session.contact, Bytes.EMPTY);
    if (session.claimsMembership) {
      send(NatsEnvelope.Kind.FRAME, session.contact, EndsFrames.request(peers.epoch()));
    }
  }

  void heartbeat() {
    tellAll(NatsEnvelope.Kind.HEARTBEAT, heartbeat);
  }

  void goodbye() {
    tellAll(NatsEnvelope.Kind.GOODBYE, Bytes.EMPTY);
  }

  private void tellAll(NatsEnvelope.Kind kind, Bytes payload) {
    host.queue(new OutgoingItem(kind, Subjects.ALL, null, true, payload));
    if (!peers.isMember(self)) {
      for (PeerSession session : peers.sessions()) {
        if (!session.claimsMembership) {
          send(kind, session.contact, payload);
        }
      }
    }
  }
}
