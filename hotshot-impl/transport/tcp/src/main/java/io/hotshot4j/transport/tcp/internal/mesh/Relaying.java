package io.hotshot4j.transport.tcp.internal.mesh;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.transport.PeerId;
import io.hotshot4j.transport.Topic;
import io.hotshot4j.transport.tcp.internal.relay.Addressed;
import io.hotshot4j.transport.tcp.internal.relay.Certificate;
import io.hotshot4j.transport.tcp.internal.relay.Detours;
import io.hotshot4j.transport.tcp.internal.relay.Neighbours;
import io.hotshot4j.transport.tcp.internal.relay.Path;
import io.hotshot4j.transport.tcp.internal.relay.RelayQueues;
import io.hotshot4j.transport.tcp.internal.wire.Lane;
import io.hotshot4j.transport.tcp.internal.wire.Outgoing;
import io.hotshot4j.transport.tcp.internal.wire.Wire;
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
final class Relaying implements Neighbours, RelayQueues.Links {
  interface Owner {
    Roster roster();

    Set<Topic> topics();

    boolean isBanned(PeerId key);

    void deliverRelayed(PeerId origin, Bytes frame);

    void onPaths(Map<PeerId, Path> paths);
  }

  private final Mesh.Parts parts;
  private final PeerId self;
  private final Owner owner;
  private final RelayQueues queues;
  private final Detours detours;

  Relaying(Mesh.Parts parts, Identity.Credentials credentials, Owner owner) {
    this.parts = parts;
    this.self = parts.identity().self;
    this.owner = owner;
    this.queues = new RelayQueues(self, this, parts.onLoop(), parts.longestFrame());
    this.detours =
        new Detours(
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
    detours.tick();
  }

  /**
   * Forwards an envelope to its target if both ends may use this node as a relay. Otherwise drops
   * it without blame, because members may disagree about the membership.
   */
  void onRelay(Peer origin, Lane lane, Addressed frame) throws DecodeException {
    if (isRelay(origin.id) && isSettled(frame.peer()) && !frame.peer().equals(origin.id)) {
      queues.pass(origin.id, frame.peer(), lane, frame.envelope());
    }
  }

  void onRelayed(Peer relay, Addressed frame) {
    detours.onEnvelope(relay.id, frame.peer(), frame.envelope());
  }

  @Override
  public Collection<PeerId> missing() {
    Roster roster = owner.roster();
    return Stream.concat(roster.current().stream(), roster.named().stream())
        .filter(key -> !isAnswering(key) && isMember(key) && !parts.hasFallback().test(key))
        .toList();
  }

  private boolean isAnswering(PeerId key) {
    Peer peer = parts.peers().get(key);
    return peer != null && peer.isPresent && !peer.isSilent;
  }

  @Override
  public boolean isMember(PeerId key) {
    Roster roster = owner.roster();
    return roster.isMember(self)
        && roster.isMember(key)
        && !key.equals(self)
        && !owner.isBanned(key);
  }

  @Override
  public boolean isRelay(PeerId key) {
    Peer peer = parts.peers().get(key);
    return peer != null && peer.isPresent && peer.relays() && isMember(key);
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
  public boolean isSigned(PeerId member, Certificate certificate) {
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
  public void onPaths(Map<PeerId, Path> paths) {
    owner.onPaths(paths);
  }

  @Override
  public boolean write(PeerId to, Lane lane, Outgoing frame, Runnable then) {
    Peer peer = parts.peers().get(to);
    Link link = peer == null || !peer.isMember ? null : peer.link(lane);
    if (link == null || link.version() < Wire.RELAY_VERSION) {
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
