package io.hotshot4j.transport.tcp.internal.relay;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.transport.PeerId;
import io.hotshot4j.transport.tcp.internal.relay.RelayEnvelope.Greeting;
import io.hotshot4j.transport.tcp.internal.relay.RelayEnvelope.Sealed;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;

/**
 * Manages this node's relayed paths: opens them to the members that it cannot reach directly, and
 * answers those that other members open.
 */
public final class RelayPathManager {
  /**
   * The interval at which the cached certificates and shared secrets of former members are removed.
   */
  private static final int SWEEP_TICKS = 100;

  private final PeerId self;
  private final DiffieHellmanKey key;
  private final DiffieHellmanCertificate certificate;
  private final RelayPathMeshAccess mesh;
  private final RelayQueues queues;
  private final Random random;
  private final CertificateCheckThrottle verificationQueue = new CertificateCheckThrottle();
  private final PeerSecretCache secretCache = new PeerSecretCache();
  private final Map<PeerId, RelayFailoverSelector> relayPaths = new HashMap<>();
  private Map<PeerId, RelayedPeerSession> inUse = Map.of();
  private long now;

  /**
   * Creates a manager. Handshake nonces come from {@code random}, which must be cryptographically
   * secure.
   */
  public RelayPathManager(
      PeerId self,
      DiffieHellmanKey key,
      DiffieHellmanCertificate certificate,
      RelayPathMeshAccess mesh,
      RelayQueues queues,
      Random random) {
    this.self = self;
    this.key = key;
    this.certificate = certificate;
    this.mesh = mesh;
    this.queues = queues;
    this.random = random;
  }

  public void tick() {
    now++;
    Set<PeerId> missing = Set.copyOf(mesh.missing());
    missing.forEach(this::detour);
    relayPaths.keySet().removeIf(member -> !mesh.isMember(member));
    List<PeerId> relays = relayPaths.isEmpty() ? List.of() : mesh.relays();
    Map<PeerId, RelayedPeerSession> chosen = new HashMap<>();
    relayPaths.forEach((member, detour) -> {
      detour.tick(missing.contains(member), relays, now);
      detour.current().ifPresent(path -> chosen.put(member, path));
    });
    relayPaths.values().removeIf(RelayFailoverSelector::isIdle);
    if (now % SWEEP_TICKS == 0) {
      secretCache.retain(mesh::isMember);
    }
    verificationQueue.tick();
    if (!chosen.equals(inUse)) {
      inUse = Map.copyOf(chosen);
      mesh.onPaths(inUse);
    }
  }

  private RelayFailoverSelector detour(PeerId member) {
    return relayPaths.computeIfAbsent(
        member,
        _ ->
            new RelayFailoverSelector(
                member, mesh, relay -> open(member, relay), random.nextInt()));
  }

  private RelayedPeerSession open(PeerId member, PeerId relay) {
    byte[] nonce = new byte[Hash.LENGTH];
    random.nextBytes(nonce);
    return new RelayedPeerSession(
        new HmacAuthenticator.End(self, certificate, Hash.of(nonce)), member, relay, queues, now);
  }

  /**
   * Handles a message that {@code relay} claims to forward from {@code member}. An invalid one is
   * dropped without penalty, because either may have produced it.
   */
  public void onEnvelope(PeerId relay, PeerId member, Bytes encoded) {
    if (!isAllowed(relay, member)) {
      return;
    }
    try {
      RelayEnvelope envelope = RelayEnvelope.decode(encoded);
      switch (envelope) {
        case Greeting greeting -> onGreeting(relay, member, greeting);
        case Sealed sealed -> detour(member).onSealed(relay, sealed, now);
      }
    } catch (DecodeException _) {
      // Drop the malformed message without penalty: either the relay or the member may have
      // produced it.
    }
  }

  private boolean isAllowed(PeerId relay, PeerId member) {
    return mesh.isRelay(relay) && mesh.isMember(member) && !relay.equals(member);
  }

  private void onGreeting(PeerId relay, PeerId member, Greeting greeting) {
    Optional<PeerSharedSecret> known = secretCache.find(member, greeting.certificate());
    if (known.isPresent()) {
      onVerified(relay, member, known.get(), greeting);
    } else {
      verificationQueue.add(relay, member, () -> verify(relay, member, greeting));
    }
  }

  private void verify(PeerId relay, PeerId member, Greeting greeting) {
    if (isAllowed(relay, member)) {
      secretCache
          .find(member, greeting.certificate())
          .or(() -> contact(member, greeting.certificate()))
          .ifPresent(peerSecret -> onVerified(relay, member, peerSecret, greeting));
    }
  }

  private void onVerified(
      PeerId relay, PeerId member, PeerSharedSecret peerSecret, Greeting greeting) {
    secretCache.put(member, relay, peerSecret);
    detour(member).onGreeting(relay, peerSecret, greeting, now);
  }

  private Optional<PeerSharedSecret> contact(PeerId member, DiffieHellmanCertificate claimed) {
    return mesh.isSigned(member, claimed)
        ? key.agree(claimed.exchangeKey()).map(secret -> new PeerSharedSecret(claimed, secret))
        : Optional.empty();
  }
}
