package io.hotshot4j.transport.nats.internal;

import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.transport.PeerId;
import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.SequencedMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Opens sessions by challenge and response. A process answers an unknown certificate with a
 * challenge (a stamp), and opens the session when the stamp is echoed under the pairwise key. No
 * state is kept per stamp, so replayed certificates cannot displace real ones. Certificates are not
 * verified on the thread that delivers frames.
 */
final class Handshakes {
  static final int MAX_WAITING_PER_MEMBER = 8;
  static final int MAX_WAITING_OBSERVERS = 512;
  static final int OBSERVER_CERTIFICATES_PER_TICK = 256;
  private static final int MAX_CONTACTS = 1_024;

  private record Arrival(
      String subject,
      Subjects.Route route,
      NatsEnvelope envelope,
      HandshakePayload greeting,
      PeerId peer) {}

  private final LocalSessionKeys localSessionKeys;
  private final Predicate<SessionCertificate> isGenuine;
  private final PeerSessionTable peers;
  private final AuthenticatingFragmenter authenticator;
  private final Consumer<OutgoingItem> out;
  private final Runnable onWork;

  /**
   * The members' messages that await certificate verification, served round-robin in the map's
   * order.
   */
  private final SequencedMap<PeerId, Queue<Arrival>> fromMembers = new LinkedHashMap<>();

  private final Queue<Arrival> fromObservers = new ArrayDeque<>();

  // Verified certificates, least recently used first. One that is forgotten is verified again.
  private final Map<SessionId, VerifiedPeer> memberContacts = new LinkedHashMap<>(16, 0.75f, true);
  private final Map<SessionId, VerifiedPeer> observerContacts =
      new LinkedHashMap<>(16, 0.75f, true);

  private int observerCertificates;

  Handshakes(
      LocalSessionKeys localSessionKeys,
      Predicate<SessionCertificate> isGenuine,
      PeerSessionTable peers,
      AuthenticatingFragmenter authenticator,
      Consumer<OutgoingItem> out,
      Runnable onWork) {
    this.localSessionKeys = localSessionKeys;
    this.isGenuine = isGenuine;
    this.peers = peers;
    this.authenticator = authenticator;
    this.out = out;
    this.onWork = onWork;
  }

  /**
   * Handles a handshake message, or a heartbeat from a peer process that has no session with this
   * node yet, which may start a handshake.
   */
  void receive(String subject, Subjects.Route route, NatsEnvelope envelope) throws DecodeException {
    HandshakePayload greeting = HandshakePayload.decode(envelope.payload());
    SessionCertificate certificate = greeting.certificate();
    PeerId peer = certificate.key().toPeerId();
    if (certificate.session().equals(envelope.header().session())
        && !certificate.key().equals(localSessionKeys.certificate().key())
        && peers.hasRoomFor(peer)) {
      handleOrQueue(new Arrival(subject, route, envelope, greeting, peer));
    }
  }

  private synchronized void handleOrQueue(Arrival arrival) {
    VerifiedPeer contact = known(arrival);
    if (contact != null) {
      handle(arrival, contact);
      return;
    }
    boolean isMember = arrival.route().fromMember() && peers.isMember(arrival.peer());
    Queue<Arrival> queue =
        isMember
            ? fromMembers.computeIfAbsent(arrival.peer(), _ -> new ArrayDeque<>())
            : fromObservers;
    if (queue.size() < (isMember ? MAX_WAITING_PER_MEMBER : MAX_WAITING_OBSERVERS)) {
      queue.add(arrival);
      onWork.run();
    }
  }

  private synchronized @Nullable VerifiedPeer known(Arrival arrival) {
    SessionId id = arrival.envelope().header().session();
    PeerSession session = peers.session(id);
    return session != null ? session.contact : contacts(arrival.peer()).get(id);
  }

  private Map<SessionId, VerifiedPeer> contacts(PeerId peer) {
    return peers.isMember(peer) ? memberContacts : observerContacts;
  }

  /**
   * Verifies one queued session certificate and continues its handshake. Returns false if none is
   * queued, or the queued ones must still wait.
   */
  boolean verifyNext() {
    Arrival arrival = next();
    if (arrival == null) {
      return false;
    }
    SessionCertificate certificate = arrival.greeting().certificate();
    Optional.ofNullable(known(arrival))
        .or(() ->
            isGenuine.test(certificate) ? localSessionKeys.contact(certificate) : Optional.empty())
        .ifPresent(contact -> verified(arrival, contact));
    return true;
  }

  private synchronized @Nullable Arrival next() {
    if (!fromMembers.isEmpty()) {
      PeerId member = fromMembers.firstEntry().getKey();
      Queue<Arrival> queue = Objects.requireNonNull(fromMembers.remove(member));
      if (queue.size() > 1) {
        fromMembers.put(member, queue);
      }
      return queue.remove();
    }
    if (fromObservers.isEmpty() || observerCertificates == OBSERVER_CERTIFICATES_PER_TICK) {
      return null;
    }
    observerCertificates++;
    return fromObservers.remove();
  }

  private synchronized void verified(Arrival arrival, VerifiedPeer contact) {
    Map<SessionId, VerifiedPeer> contacts = contacts(contact.peer());
    contacts.put(contact.session(), contact);
    if (contacts.size() > MAX_CONTACTS) {
      contacts.remove(contacts.keySet().iterator().next());
    }
    handle(arrival, contact);
  }

  private void handle(Arrival arrival, VerifiedPeer contact) {
    if (peers.isReplaced(contact) || !peers.hasRoomFor(contact.peer())) {
      return;
    }
    boolean isOpen = peers.session(contact.session()) != null;
    NatsEnvelope envelope = arrival.envelope();
    if (envelope.header().kind() == NatsEnvelope.Kind.HEARTBEAT) {
      if (!isOpen && contact.mayAsk(peers.now())) {
        greet(contact, peers.stamp(), 0);
      }
    } else if (contact.hasTagged(envelope, envelope.digest(arrival.subject()))) {
      HandshakePayload greeting = arrival.greeting();
      boolean opens = !isOpen && peers.isFresh(contact.peer(), greeting.echo());
      // Answer the peer's challenge before opening the session here, so that the peer has opened
      // its side before this node's frames arrive.
      if (contact.mayAnswer(greeting.ask(), peers.now())) {
        greet(contact, isOpen || opens ? 0 : peers.stamp(), greeting.ask());
      }
      if (opens) {
        peers.open(contact, greeting, arrival.route().fromMember(), envelope.header().maxPayload());
      }
    }
  }

  private void greet(VerifiedPeer contact, long ask, long echo) {
    out.accept(
        new OutgoingItem(
            NatsEnvelope.Kind.HANDSHAKE,
            contact.destination(),
            contact,
            peers.isMember(contact.peer()),
            authenticator.greeting(ask, echo).encoded()));
  }

  synchronized void tick() {
    observerCertificates = 0;
  }
}
