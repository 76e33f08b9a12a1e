package io.hotshot4j.transport.nats.internal;

import io.hotshot4j.transport.PeerId;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/** Cuts frames into fragments, and numbers and authenticates them. */
final class AuthenticatingFragmenter {
  /**
   * The maximum size of a NATS message. Larger ones gain nothing, and the garbage collector handles
   * them worse.
   */
  private static final int MAX_MESSAGE = 256 << 10;

  /** An authenticated message, ready to publish on its NATS subject. */
  record Sealed(String subject, NatsEnvelope envelope) {}

  private final LocalSessionKeys localSessionKeys;
  private final PeerId self;
  private final Subjects subjects;
  private final PeerSessionTable peers;
  private final AtomicLong control = new AtomicLong();
  private final AtomicLong bulk = new AtomicLong();

  AuthenticatingFragmenter(
      LocalSessionKeys localSessionKeys, Subjects subjects, PeerSessionTable peers) {
    this.localSessionKeys = localSessionKeys;
    this.self = localSessionKeys.certificate().key().toPeerId();
    this.subjects = subjects;
    this.peers = peers;
  }

  /**
   * Returns a handshake's payload. It carries each lane's next sequence number, so that the peer
   * rejects all earlier messages.
   */
  HandshakePayload greeting(long ask, long echo) {
    return new HandshakePayload(
        localSessionKeys.certificate(), ask, echo, control.get(), bulk.get());
  }

  /**
   * Returns the next fragment, as a message of at most {@code maxPayload} bytes. The message also
   * respects the size limits of the peers' NATS servers, since a server closes a leaf node
   * connection that delivers an oversized message.
   */
  Sealed next(OutgoingItem item, long maxPayload) {
    PeerSessionTable.Audience audience =
        item.to == null ? peers.audience() : new PeerSessionTable.Audience(List.of(item.to), false);
    List<VerifiedPeer> tagged = audience.tagged();
    int room =
        (int) Math.min(Math.min(maxPayload, MAX_MESSAGE), peers.maxMessage())
            - NatsEnvelope.HEADER_LENGTH
            - NatsEnvelope.trailer(tagged.size(), audience.signed());
    int length = Math.min(room, item.payload.length() - item.offset);
    long sequence = (item.lane() == NatsTrafficLane.CONTROL ? control : bulk).getAndIncrement();
    if (item.frame < 0) {
      item.frame = item.kind == NatsEnvelope.Kind.FRAME ? sequence : sequence + maxPayload;
    }
    NatsEnvelope envelope =
        NatsEnvelope.of(
            new NatsEnvelope.Header(
                item.kind,
                tagged.size(),
                audience.signed(),
                localSessionKeys.session(),
                sequence,
                item.frame,
                item.payload.length(),
                item.offset),
            item.payload.slice(item.offset, length));
    item.offset += length;
    String subject = subjects.name(peers.isMember(self), item.lane(), item.destination);
    byte[] digest = envelope.digest(subject);
    for (int i = 0; i < tagged.size(); i++) {
      envelope.putTag(i, tagged.get(i).tag(digest));
    }
    if (audience.signed()) {
      localSessionKeys.sign(envelope, digest);
    }
    return new Sealed(subject, envelope);
  }
}
