package io.hotshot4j.transport.tcp.internal.relay;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.transport.PeerId;
import io.hotshot4j.transport.Topic;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The mesh, as the two ends of a relayed path use it. */
public interface RelayPathMeshAccess {
  /** Returns the members that have neither a working direct connection nor another transport. */
  Collection<PeerId> missing();

  /** Returns whether this node and another are both members, and the other is not banned. */
  boolean isMember(PeerId peer);

  /** Returns whether a member is connected directly. */
  boolean isRelay(PeerId peer);

  /** Returns the relays to try, in a stable order. */
  List<PeerId> relays();

  /** Returns whether another process with a member's key is connected directly. */
  boolean hasOtherProcess(PeerId member, Hash process);

  boolean isSigned(PeerId member, DiffieHellmanCertificate certificate);

  /** Returns the topics that this node subscribes to. */
  Set<Topic> topics();

  /** Hands an authenticated frame to the engine. */
  void deliver(PeerId origin, Bytes frame);

  /** Sets the members that are reached through a relay from now on, and the path for each. */
  void onPaths(Map<PeerId, RelayedPeerSession> paths);
}
