package io.hotshot4j.transport.tcp.internal.mesh;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.transport.PeerId;
import io.hotshot4j.transport.Topic;
import io.hotshot4j.transport.tcp.internal.relay.DiffieHellmanCertificate;
import io.hotshot4j.transport.tcp.internal.relay.RelayFrameBody;
import io.hotshot4j.transport.tcp.internal.relay.RelayPathManager;
import io.hotshot4j.transport.tcp.internal.relay.RelayPathMeshAccess;
import io.hotshot4j.transport.tcp.internal.relay.RelayQueues;
import io.hotshot4j.transport.tcp.internal.relay.RelayedPeerSession;
import io.hotshot4j.transport.tcp.internal.wire.MeshTrafficLane;
import io.hotshot4j.transport.tcp.internal.wire.OutgoingFrame;
import java.security.SecureRandom;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Connects the relay logic to the mesh: decides which peers take part in relaying, and writes to
 * their links. Event loop only.
 */
final class MeshRelayAdapter implements RelayPathMeshAccess, RelayQueues.Links {
  interface Owner {
    MeshMembership roster();

    Set<Topic> topics();

    boolean isBanned(PeerId key);

    void deliverRelayed(PeerId origin, Bytes frame);

    void onPaths(Map<PeerId, RelayedPeerSession> paths);
  }

  private final Mesh.Components parts;
  private final PeerId self;
  private final Owner owner;
  private final RelayQueues queues;
  private final RelayPathManager relayPaths;

  MeshRelayAdapter(
      Mesh.Components parts, KeyAndAddressSignerVerifier.Credentials credentials, Owner owner) {
    this.parts = parts;
    this.self = parts.identity().self;
    this.owner = owner;
    this.queues = new RelayQueues(self, this, parts.onLoop(), parts.frameLimit()::bytes);
    this.relayPaths =
        new RelayPathManager(
            self,
            credentials.exchangeKey(),
            credentials.certificate(),
            this,
            queues,
            new SecureRandom());
  }

  void tick() {
    parts.peers().values().forEach(Peer::tick);
    queues.tick();
    relayPaths.tick();
  }

  /**
   * Forwards an envelope to its target if both ends may use this node as a relay. Otherwise drops
   * it without penalizing the sender, because members may disagree about the membership.
   */
  void onRelay(Peer origin, MeshTrafficLane lane, RelayFrameBody frame) throws DecodeException {
    if (isRelay(origin.id) && isSettled(frame.peer()) && !frame.peer().equals(origin.id)) {
      queues.pass(origin.id, frame.peer(), lane, frame.envelope());
    }
  }

  void onRelayed(Peer relay, RelayFrameBody frame) {
    relayPaths.onEnvelope(relay.id, frame.peer(), frame.envelope());
  }

  @Override
  public Collection<PeerId> missing() {
    MeshMembership meshMembers = owner.roster();
    return Stream.concat(meshMembers.keys().current().stream(), meshMembers.keys().named().stream())
        .filter(key -> !isAnswering(key) && isMember(key) && !parts.hasFallback().test(key))
        .toList();
  }

  private boolean isAnswering(PeerId key) {
    Peer peer = parts.peers().get(key);
    return peer != null && peer.isPresent && !peer.isSilent;
  }

  @Override
  public boolean isMember(PeerId key) {
    MeshMembership meshMembers = owner.roster();
    return meshMembers.isMember(self)
        && meshMembers.isMember(key)
        && !key.equals(self)
        && !owner.isBanned(key);
  }

  @Override
  public boolean isRelay(PeerId key) {
    Peer peer = parts.peers().get(key);
    return peer != null && peer.isPresent && isMember(key);
  }

  private boolean isSettled(PeerId key) {
    Peer peer = parts.peers().get(key);
    return peer != null && peer.isSettled() && isRelay(key);
  }

  @Override
  public List<PeerId> relays() {
    return parts.peers().keySet().stream().filter(this::isSettled).sorted().toList();
  }

  @Override
  public boolean hasOtherProcess(PeerId member, Hash process) {
    Peer peer = parts.peers().get(member);
    return peer != null && !peer.process.equals(process);
  }

  @Override
  public boolean isSigned(PeerId member, DiffieHellmanCertificate certificate) {
    return parts.identity().isSigned(member, certificate);
  }

  @Override
  public Set<Topic> topics() {
    return owner.topics();
  }

  @Override
  public void deliver(PeerId origin, Bytes frame) {
    owner.deliverRelayed(origin, frame);
  }

  @Override
  public void onPaths(Map<PeerId, RelayedPeerSession> paths) {
    owner.onPaths(paths);
  }

  @Override
  public boolean write(PeerId to, MeshTrafficLane lane, OutgoingFrame frame, Runnable then) {
    Peer peer = parts.peers().get(to);
    MeshLink link = peer == null || !peer.isMember ? null : peer.link(lane);
    if (link == null) {
      onDropped();
      return false;
    }
    parts.counters().sentBytes.add(frame.payload().remaining());
    link.write(frame, then);
    return true;
  }

  @Override
  public void onDropped() {
    parts.counters().droppedFrames.increment();
  }
}
