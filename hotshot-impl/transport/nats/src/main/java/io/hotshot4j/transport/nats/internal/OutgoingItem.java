package io.hotshot4j.transport.nats.internal;

import io.hotshot4j.api.types.Bytes;
import org.jspecify.annotations.Nullable;

/**
 * A frame, heartbeat or handshake message that is queued for sending. Only the thread that
 * publishes on its connection changes it.
 */
final class OutgoingItem {
  final NatsEnvelope.Kind kind;
  final String destination;

  /** The only receiver, or null for all present peers. */
  final @Nullable VerifiedPeer to;

  /**
   * Whether this item counts as traffic to members rather than to non-members. Broadcasts always
   * do.
   */
  final boolean forMember;

  final Bytes payload;
  private final NatsTrafficLane lane;

  /** The sequence number of the first fragment, or -1 until that fragment is built. */
  long frame = -1;

  int offset;

  OutgoingItem(
      NatsEnvelope.Kind kind,
      String destination,
      @Nullable VerifiedPeer to,
      boolean forMember,
      Bytes payload) {
    this(kind, destination, to, forMember, payload, NatsTrafficLane.of(payload.length()));
  }

  private OutgoingItem(
      NatsEnvelope.Kind kind,
      String destination,
      @Nullable VerifiedPeer to,
      boolean forMember,
      Bytes payload,
      NatsTrafficLane lane) {
    this.kind = kind;
    this.destination = destination;
    this.to = to;
    this.forMember = forMember;
    this.payload = payload;
    this.lane = lane;
  }

  /** Returns a copy for the bulk lane, whatever its length. */
  OutgoingItem asBulk() {
    return new OutgoingItem(kind, destination, to, forMember, payload, NatsTrafficLane.BULK);
  }

  NatsTrafficLane lane() {
    return lane;
  }

  boolean isDone() {
    return frame >= 0 && offset == payload.length();
  }
}
