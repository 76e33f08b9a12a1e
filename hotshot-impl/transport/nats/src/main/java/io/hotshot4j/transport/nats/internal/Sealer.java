package io.hotshot4j.transport.nats.internal;

import io.hotshot4j.transport.PeerId;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/** Cuts frames into fragments, and numbers and authenticates them. */
final class Sealer {
  /**
   * The maximum size of a NATS message. Larger ones gain nothing, and the garbage collector handles
   * them worse.
   */
  private static final int MAX_MESSAGE = 256 << 10;

  /** A message for the server. */
  record Sealed(String subject, Envelope envelope) {}

  private final Identity identity;
  private final PeerId self;
  private final Subjects subjects;
  private final Peers peers;
  private final AtomicLong control = new AtomicLong();
  private final AtomicLong bulk = new AtomicLong();

  Sealer(Identity identity, Subjects subjects, Peers peers) {
    this.identity = identity;
    this.self = identity.certificate().key().toPeerId();
    this.subjects = subjects;
    this.peers = peers;
  }

  /**
   * Returns a handshake's payload. It carries each lane's next sequence number, so that the peer
   * rejects all earlier messages.
   */
  Greeting greeting(long ask, long echo) {
    return new Greeting(identity.certificate(), ask, echo, control.get(), bulk.get());
  }

  /**
   * Returns the next fragment, as a message of at most {@code maxPayload} bytes. It also fits the
   * peers' servers, since a server closes a leaf connection that brings a larger one.
   */
  Sealed next(Outgoing item, long maxPayload) {
    Peers.Audience audience =
        item.to == null ? peers.audience() : new Peers.Audience(List.of(item.to), false);
    List<Contact> tagged = audience.tagged();
    int room =
        (int) Math.min(Math.min(maxPayload, MAX_MESSAGE), peers.maxMessage())
            - Envelope.HEADER_LENGTH
            - Envelope.trailer(tagged.size(), audience.signed());
    int length = Math.min(room, item.payload.length() - item.offset);
    long sequence = (item.lane() == Lane.CONTROL ? control : bulk).getAndIncrement();
    if (item.frame < 0) {
      item.frame = item.kind == Envelope.Kind.FRAME ? sequence : sequence + maxPayload;
    }
    Envelope envelope =
        Envelope.of(
            new Envelope.Header(
                item.kind,
                tagged.size(),
                audience.signed(),
                identity.session(),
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
      identity.sign(envelope, digest);
    }
    return new Sealed(subject, envelope);
  }
}
