package io.hotshot4j.transport.cdn.internal.server;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.support.internal.transport.ControlLaneDataBudget;
import io.hotshot4j.transport.PeerId;
import io.hotshot4j.transport.Topic;
import io.hotshot4j.transport.cdn.internal.protocol.CdnTrafficLane;
import io.hotshot4j.transport.cdn.internal.protocol.CdnWireFormat;
import io.hotshot4j.transport.cdn.internal.protocol.EpochMessages;
import io.hotshot4j.transport.cdn.internal.protocol.RelayHeader;
import io.netty.buffer.ByteBuf;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A registered client: its control connection and, once there, its bulk connection. */
final class ClientSession {
  /** The role of the client's key in the network. */
  enum KeyRole {
    UNKNOWN,
    MEMBER,
    OBSERVER
  }

  private final long id;
  private final ClientJoinRequest registrant;
  private final PeerId peer;
  private final byte[] key;
  private final AcceptedClientConnection control;
  private final ControlLaneDataBudget fromMembers = new ControlLaneDataBudget(System::nanoTime);
  private final ControlLaneDataBudget fromObservers = new ControlLaneDataBudget(System::nanoTime);
  private volatile @Nullable AcceptedClientConnection bulk;
  private volatile @Nullable List<Topic> topics;
  private volatile KeyRole keyRole = KeyRole.UNKNOWN;
  private boolean contested;

  // A member's latest declaration. Guarded by the lock of SharedServerState.
  private KeyDigests named = KeyDigests.NONE;
  private @Nullable Epoch namedIn;

  ClientSession(long id, ClientJoinRequest registrant, AcceptedClientConnection control) {
    this.id = id;
    this.registrant = registrant;
    this.peer = registrant.key().toPeerId();
    this.key = peer.toByteArray();
    this.control = control;
  }

  long id() {
    return id;
  }

  ClientJoinRequest registrant() {
    return registrant;
  }

  /** Whether a second process uses this key, as opposed to the same client reconnecting. */
  boolean isOtherProcess(ClientJoinRequest newcomer) {
    return !registrant.instance().equals(newcomer.instance());
  }

  /**
   * Records that another process claims this key, and returns whether that is the first time. Call
   * this under the lock of {@code SharedServerState}.
   */
  boolean contest() {
    boolean first = !contested;
    contested = true;
    return first;
  }

  PeerId peer() {
    return peer;
  }

  /** Returns the bytes of the client's key. The caller must not modify them. */
  byte[] key() {
    return key;
  }

  AcceptedClientConnection control() {
    return control;
  }

  @Nullable AcceptedClientConnection bulk() {
    return bulk;
  }

  void bulk(@Nullable AcceptedClientConnection connection) {
    bulk = connection;
    if (connection != null) {
      connection.serve(isMember());
    }
  }

  /** Sizes the queue for the server's limits, and tells the client of them. */
  void setLimits(EpochMessages.Limits limits) {
    AcceptedClientConnection second = bulk;
    if (second != null) {
      second.sizeQueue(limits.blockBytes());
    }
    if (control.hasLimits()) {
      control.post(CdnWireFormat.LIMITS, limits.encoded());
    }
  }

  /** Returns the subscribed topics, or null until the client's transport has started. */
  @Nullable List<Topic> topics() {
    return topics;
  }

  void topics(List<Topic> subscribed) {
    topics = List.copyOf(subscribed);
  }

  /** Returns the bytes that are queued for the client on both connections. */
  long queuedBytes() {
    AcceptedClientConnection second = bulk;
    return control.outlet().queuedBytes() + (second == null ? 0 : second.outlet().queuedBytes());
  }

  /** Returns the number of frames queued for the client on both connections. */
  long queuedFrames() {
    AcceptedClientConnection second = bulk;
    return (long) control.outlet().queuedFrames()
        + (second == null ? 0 : second.outlet().queuedFrames());
  }

  /** Whether the members are known and its key is not among them. */
  boolean isObserver() {
    return keyRole == KeyRole.OBSERVER;
  }

  /** Whether the members are known and its key is among them. */
  boolean isMember() {
    return keyRole == KeyRole.MEMBER;
  }

  void keyRole(KeyRole now) {
    if (keyRole != now) {
      keyRole = now;
      control.serve(isMember());
      bulk(bulk);
      named = KeyDigests.NONE;
      namedIn = null;
      if (isMember() && control.hasAdmission()) {
        control.post(CdnWireFormat.NAMES_REQUEST, Bytes.EMPTY);
      }
    }
  }

  /** Returns the keys that this member asks the server to admit. A non-member has none. */
  KeyDigests named() {
    return named;
  }

  void name(Epoch epoch, KeyDigests keys) {
    namedIn = epoch;
    named = keys;
  }

  /** Returns whether this member has named its keys with knowledge of an epoch. */
  boolean hasNamedIn(Epoch epoch) {
    return namedIn != null && namedIn.compareTo(epoch) >= 0;
  }

  /** Returns whether this is a member that has named keys for an earlier epoch, or names none. */
  boolean isMemberBehind(Epoch epoch) {
    return isMember() && (!control.hasAdmission() || namedIn != null && !hasNamedIn(epoch));
  }

  /**
   * Chooses the control or the bulk connection for a frame to this client, regardless of the lane
   * that the sender used.
   */
  @Nullable AcceptedClientConnection connectionFor(
      ByteBuf frame, RelayHeader header, ClientSession sender) {
    AcceptedClientConnection second = bulk;
    int length = header.payloadLength();
    if (CdnTrafficLane.of(length) == CdnTrafficLane.BULK) {
      return second;
    }
    if (second == null || length < 2) {
      return control;
    }
    ControlLaneDataBudget budget = sender.isObserver() ? fromObservers : fromMembers;
    int at = header.payloadAt();
    return budget.admits(frame.getByte(at), frame.getByte(at + 1), length) ? control : second;
  }
}
