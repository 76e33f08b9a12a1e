package io.hotshot4j.transport.nats.internal;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.support.internal.transport.DataBudget;
import io.hotshot4j.transport.Admission;
import io.hotshot4j.transport.PeerId;
import io.hotshot4j.transport.SendResult;
import io.hotshot4j.transport.Topic;
import java.nio.ByteBuffer;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/** One node's side of the protocol, without connections, threads or clocks. */
final class Protocol {
  private static final int MAX_CALLS_PER_TICK = 16;

  /**
   * The transport, as the protocol uses it. Its methods may be called from any thread and never
   * block.
   */
  interface Host {
    /** Queues an item, which is later passed to {@link Protocol#seal}. */
    SendResult queue(Outgoing item);

    Admission deliver(PeerId from, ByteBuffer frame);

    /** Asks for calls of {@link Protocol#verifyNext}. */
    void wake();

    long nanos();
  }

  private final PeerId self;
  private final SessionId process;
  private final Peers peers;
  private final Host host;
  private final Sealer sealer;
  private final Handshakes handshakes;
  private final Inbound inbound;
  private final Bytes heartbeat;
  private final DataBudget budget;
  private final Set<PeerId> called = ConcurrentHashMap.newKeySet();

  Protocol(
      Identity identity,
      Predicate<SessionCertificate> isGenuine,
      Subjects subjects,
      Peers peers,
      int maxFrame,
      Host host) {
    this.self = identity.certificate().key().toPeerId();
    this.process = identity.session();
    this.peers = peers;
    this.host = host;
    sealer = new Sealer(identity, subjects, peers);
    handshakes = new Handshakes(identity, isGenuine, peers, sealer, host::queue, host::wake);
    inbound = new Inbound(self, maxFrame, peers, handshakes, host::deliver, host::nanos);
    heartbeat = new Greeting(identity.certificate(), 0, 0, 0, 0).encoded();
    budget = new DataBudget(host::nanos);
  }

  SendResult send(PeerId to, Bytes frame) {
    Session session = peers.session(to);
    if (session != null) {
      return send(Envelope.Kind.FRAME, session.contact, frame);
    }
    // Send a heartbeat to start a handshake: observers do not receive each other's broadcast
    // heartbeats.
    if (!peers.isMember(self)
        && !to.equals(self)
        && called.size() < MAX_CALLS_PER_TICK
        && called.add(to)) {
      host.queue(new Outgoing(Envelope.Kind.HEARTBEAT, Subjects.of(to), null, false, heartbeat));
    }
    return SendResult.UNREACHABLE;
  }

  private SendResult send(Envelope.Kind kind, Contact to, Bytes payload) {
    return queue(new Outgoing(kind, to.destination(), to, peers.isMember(to.peer()), payload));
  }

  SendResult broadcast(Topic topic, Bytes frame) {
    return peers.audience().isEmpty()
        ? SendResult.UNREACHABLE
        : queue(new Outgoing(Envelope.Kind.FRAME, Subjects.of(topic), null, true, frame));
  }

  private SendResult queue(Outgoing item) {
    if (item.kind == Envelope.Kind.FRAME
        && item.lane() == Lane.CONTROL
        && !budget.admits(item.payload.asReadOnlyBuffer())) {
      SendResult result = host.queue(item.asBulk());
      if (result != SendResult.UNREACHABLE) {
        return result;
      }
    }
    return host.queue(item);
  }

  Sealer.Sealed seal(Outgoing item, long maxPayload) {
    return sealer.next(item, maxPayload);
  }

  void receive(String subject, Subjects.Route route, byte[] message) {
    try {
      inbound.receive(subject, route, message);
    } catch (DecodeException e) {
      // Drop it silently: anyone may have published it, so no peer can be blamed.
    }
  }

  /** Returns whether a message claims to be from this process or a present one. */
  boolean isFromKnownProcess(byte[] message) {
    try {
      SessionId sender = Envelope.decode(message, Lane.MAX_CONTROL_FRAME).header().session();
      return sender.equals(process) || peers.session(sender) != null;
    } catch (DecodeException e) {
      return false;
    }
  }

  /** Verifies one waiting certificate, and returns whether to call again. */
  boolean verifyNext() {
    return handshakes.verifyNext();
  }

  /** Lets one tick pass. */
  void tick() {
    peers.tick();
    handshakes.tick();
    inbound.tick();
    called.clear();
  }

  void heartbeat() {
    tellAll(Envelope.Kind.HEARTBEAT, heartbeat);
  }

  void goodbye() {
    tellAll(Envelope.Kind.GOODBYE, Bytes.EMPTY);
  }

  private void tellAll(Envelope.Kind kind, Bytes payload) {
    host.queue(new Outgoing(kind, Subjects.ALL, null, true, payload));
    if (!peers.isMember(self)) {
      for (Session session : peers.sessions()) {
        if (!session.claimsMembership) {
          send(kind, session.contact, payload);
        }
      }
    }
  }
}
