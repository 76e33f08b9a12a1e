package io.hotshot4j.transport.tcp.internal.mesh;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Sha256;
import io.hotshot4j.support.internal.transport.ControlLaneDataBudget;
import io.hotshot4j.transport.PeerId;
import io.hotshot4j.transport.SendResult;
import io.hotshot4j.transport.Topic;
import io.hotshot4j.transport.tcp.internal.pieces.ErasureCodedBroadcastSender;
import io.hotshot4j.transport.tcp.internal.relay.RelayedPeerSession;
import io.hotshot4j.transport.tcp.internal.wire.MeshTrafficLane;
import io.hotshot4j.transport.tcp.internal.wire.MeshWireFormat;
import io.hotshot4j.transport.tcp.internal.wire.OutgoingFrame;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;

/**
 * Puts frames into the peers' send queues, and limits the bandwidth of non-members. Thread-safe.
 */
final class MeshFrameSender {
  /** The share of this node's uplink for all non-members together. */
  private static final double OBSERVER_BYTES_PER_SECOND = 8 << 20;

  /**
   * An immutable snapshot of the reachable peers. A broadcast reads it once, so it misses no peer
   * that moves from one group to another.
   *
   * @param paths the members whose frames take a relay, even if they still have a connection
   */
  private record Recipients(
      List<Peer> members, Map<PeerId, RelayedPeerSession> paths, List<Peer> observers) {}

  private final Map<PeerId, Peer> peers;
  private final Counters counters;
  private final LongSupplier nanoTime;
  private final ControlLaneDataBudget budget;
  private volatile Recipients recipients = new Recipients(List.of(), Map.of(), List.of());

  // Guarded by this. The non-members' token bucket. A frame may overdraw it, so that frames of any
  // length can pass.
  private double balance = OBSERVER_BYTES_PER_SECOND;
  private long refilledNanos;
  private int turn;

  MeshFrameSender(Map<PeerId, Peer> peers, Counters counters, LongSupplier nanoTime) {
    this.peers = peers;
    this.counters = counters;
    this.nanoTime = nanoTime;
    this.budget = new ControlLaneDataBudget(nanoTime);
    this.refilledNanos = nanoTime.getAsLong();
  }

  /**
   * Rebuilds the recipients after a peer has connected, left or changed its role. Event loop only.
   */
  void update() {
    publish(recipients.paths());
  }

  private void publish(Map<PeerId, RelayedPeerSession> paths) {
    List<Peer> present = peers.values().stream().filter(peer -> peer.isPresent).toList();
    recipients =
        new Recipients(
            present.stream().filter(peer -> peer.isMember && !paths.containsKey(peer.id)).toList(),
            paths,
            present.stream().filter(peer -> !peer.isMember).toList());
  }

  /**
   * Sets the relay path for each member that is reached through another member, and returns the
   * previous paths. Event loop only.
   */
  Map<PeerId, RelayedPeerSession> setPaths(Map<PeerId, RelayedPeerSession> next) {
    Map<PeerId, RelayedPeerSession> before = recipients.paths();
    publish(next);
    return before;
  }

  boolean isRelayed(PeerId member) {
    return recipients.paths().containsKey(member);
  }

  SendResult send(PeerId to, OutgoingFrame frame) {
    RelayedPeerSession path = recipients.paths().get(to);
    if (path != null && frame.type() == MeshWireFormat.DATA) {
      Bytes payload = Bytes.wrap(frame.payload());
      path.send(payload, Sha256.hash(payload), laneOf(frame));
      return SendResult.SENT;
    }
    Peer peer = peers.get(to);
    return peer == null || !peer.isPresent ? SendResult.UNREACHABLE : send(peer, frame);
  }

  private SendResult send(Peer peer, OutgoingFrame frame) {
    MeshLink link = peer.link(laneOf(frame));
    int length = frame.payload().remaining();
    if (link == null) {
      return SendResult.UNREACHABLE;
    }
    if (!peer.isMember && !spend(length)) {
      counters.droppedFrames.increment();
      return SendResult.BACK_PRESSURED;
    }
    counters.sentBytes.add(length);
    counters.droppedFrames.add(link.send(frame));
    return SendResult.SENT;
  }

  /**
   * Returns a frame's lane, moving small data frames to the bulk lane when the control lanes' data
   * budget is used up. All peers share one budget, because they share the uplink.
   */
  private MeshTrafficLane laneOf(OutgoingFrame frame) {
    boolean isSmallData =
        frame.lane() == MeshTrafficLane.CONTROL && frame.type() == MeshWireFormat.DATA;
    return isSmallData && !budget.admits(frame.payload()) ? MeshTrafficLane.BULK : frame.lane();
  }

  /**
   * Queues another member's frame on the peer's bulk link, and returns whether it was queued. Event
   * loop only.
   */
  boolean relay(PeerId to, OutgoingFrame frame) {
    Peer peer = peers.get(to);
    MeshLink link = peer == null ? null : peer.link(MeshTrafficLane.BULK);
    int length = frame.payload().remaining();
    boolean isQueued = link != null && link.relay(frame);
    (isQueued ? counters.sentBytes : counters.droppedFrames).add(isQueued ? length : 1);
    return isQueued;
  }

  SendResult broadcast(Topic topic, ByteBuffer frame, ErasureCodedBroadcastSender splitter) {
    Recipients all = recipients;
    List<Peer> direct = all.members();
    if (splitter.pays(frame.remaining(), direct.size())) {
      List<PeerId> subscribers =
          direct.stream().filter(peer -> peer.subscribesTo(topic)).map(peer -> peer.id).toList();
      if (splitter.pays(frame.remaining(), subscribers.size())
          && splitter.send(frame, subscribers)) {
        direct = List.of();
      }
    }
    sendToEach(direct, 0, topic, frame);
    if (!all.paths().isEmpty()) {
      sendOnPaths(all.paths(), topic, OutgoingFrame.data(frame));
    }
    List<Peer> others = all.observers();
    if (!others.isEmpty()) {
      sendToEach(others, nextTurn(others.size()), topic, frame);
    }
    return SendResult.SENT;
  }

  /**
   * Broadcasts to the members that are reached through a relay. They get whole frames, and take no
   * part in the exchange of erasure-coded pieces.
   */
  private void sendOnPaths(
      Map<PeerId, RelayedPeerSession> paths, Topic topic, OutgoingFrame frame) {
    Bytes payload = Bytes.wrap(frame.payload());
    Hash digest = Sha256.hash(payload);
    for (RelayedPeerSession path : paths.values()) {
      if (path.subscribesTo(topic)) {
        path.send(payload, digest, laneOf(frame));
      }
    }
  }

  private void sendToEach(List<Peer> all, int first, Topic topic, ByteBuffer frame) {
    for (int i = 0; i < all.size(); i++) {
      Peer peer = all.get((first + i) % all.size());
      if (peer.subscribesTo(topic)) {
        send(peer, OutgoingFrame.data(frame));
      }
    }
  }

  /**
   * Returns the index of the non-member to serve first. It rotates, so that drops are spread evenly
   * when their bandwidth runs out.
   */
  private synchronized int nextTurn(int count) {
    turn = (turn + 1) % count;
    return turn;
  }

  private synchronized boolean spend(int bytes) {
    long now = nanoTime.getAsLong();
    double earned = (now - refilledNanos) / 1e9 * OBSERVER_BYTES_PER_SECOND;
    balance = Math.min(OBSERVER_BYTES_PER_SECOND, balance + earned);
    refilledNanos = now;
    if (balance <= 0) {
      return false;
    }
    balance -= bytes;
    return true;
  }
}
