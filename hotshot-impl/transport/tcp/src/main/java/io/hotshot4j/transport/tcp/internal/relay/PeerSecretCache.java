package io.hotshot4j.transport.tcp.internal.relay;

import io.hotshot4j.transport.PeerId;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Caches the last verified certificate for each pair of member and relay. An entry outlives its
 * path, because a verification may be queued for longer than a path lives. A relay can replace only
 * its own entries.
 */
final class PeerSecretCache {
  private final Map<PeerId, Map<PeerId, PeerSharedSecret>> byMember = new HashMap<>();

  /**
   * Returns the cached shared secret if this member's certificate has already been verified,
   * whichever relay delivered it.
   */
  Optional<PeerSharedSecret> find(PeerId member, DiffieHellmanCertificate certificate) {
    return byMember.getOrDefault(member, Map.of()).values().stream()
        .filter(peerSecret -> peerSecret.certificate().equals(certificate))
        .findAny();
  }

  void put(PeerId member, PeerId relay, PeerSharedSecret peerSecret) {
    byMember.computeIfAbsent(member, _ -> new HashMap<>()).put(relay, peerSecret);
  }

  void retain(Predicate<PeerId> isMember) {
    byMember.keySet().removeIf(isMember.negate());
    byMember.values().forEach(byRelay -> byRelay.keySet().removeIf(isMember.negate()));
  }
}
