package io.hotshot4j.transport.tcp.internal.relay;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.transport.PeerId;
import io.hotshot4j.transport.tcp.internal.relay.Envelope.Greeting;
import io.hotshot4j.transport.tcp.internal.relay.Envelope.Sealed;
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
public final class Detours {
  /** The interval at which the contacts of former members are removed. */
  private static final int SWEEP_TICKS = 100;

  private final PeerId self;
  private final ExchangeKey key;
  private final Certificate certificate;
  private final Neighbours mesh;
  private final RelayQueues queues;
  private final Random random;
  private final Verifications verifications = new Verifications();
  private final Contacts contacts = new Contacts();
  private final Map<PeerId, Detour> detours = new HashMap<>();
  private Map<PeerId, Path> inUse = Map.of();
  private long now;

  /** The nonces come from {@code random}, which must be secure. */
  public Detours(
      PeerId self,
      ExchangeKey key,
      Certificate certificate,
      Neighbours mesh,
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
    detours.keySet().removeIf(member -> !mesh.isMember(member));
    List<PeerId> relays = detours.isEmpty() ? List.of() : mesh.relays();
    Map<PeerId, Path> chosen = new HashMap<>();
    detours.forEach(
        (member, detour) -> {
          detour.tick(missing.contains(member), relays, now);
          detour.current().ifPresent(path -> chosen.put(member, path));
        });
    detours.values().removeIf(Detour::isIdle);
    if (now % SWEEP_TICKS == 0) {
      contacts.retain(mesh::isMember);
    }
    verifications.tick();
    if (!chosen.equals(inUse)) {
      inUse = Map.copyOf(chosen);
      mesh.onPaths(inUse);
    }
  }

  private Detour detour(PeerId member) {
    return detours.computeIfAbsent(
        member, any -> new Detour(member, mesh, relay -> open(member, relay), random.nextInt()));
  }

  private Path open(PeerId member, PeerId relay) {
    byte[] nonce = new byte[Hash.LENGTH];
    random.nextBytes(nonce);
    return new Path(new Seal.End(self, certificate, Hash.of(nonce)), member, relay, queues, now);
  }

  /** Takes an envelope that a relay ascribes to a member. Neither is blamed for a bad one. */
  public void onEnvelope(PeerId relay, PeerId member, Bytes encoded) {
    if (!isAllowed(relay, member)) {
      return;
    }
    try {
      Envelope envelope = Envelope.decode(encoded);
      if (envelope instanceof Greeting greeting) {
        onGreeting(relay, member, greeting);
      } else if (envelope instanceof Sealed sealed) {
        detour(member).onSealed(relay, sealed, now);
      }
    } catch (DecodeException e) {
      // Drop it without blame: either the relay or the member may have produced it.
    }
  }

  private boolean isAllowed(PeerId relay, PeerId member) {
    return mesh.isRelay(relay) && mesh.isMember(member) && !relay.equals(member);
  }

  private void onGreeting(PeerId relay, PeerId member, Greeting greeting) {
    Optional<Contact> known = contacts.find(member, greeting.certificate());
    if (known.isPresent()) {
      onVerified(relay, member, known.get(), greeting);
    } else {
      verifications.add(relay, member, () -> verify(relay, member, greeting));
    }
  }

  private void verify(PeerId relay, PeerId member, Greeting greeting) {
    if (isAllowed(relay, member)) {
      contacts
          .find(member, greeting.certificate())
          .or(() -> contact(member, greeting.certificate()))
          .ifPresent(contact -> onVerified(relay, member, contact, greeting));
    }
  }

  private void onVerified(PeerId relay, PeerId member, Contact contact, Greeting greeting) {
    contacts.put(member, relay, contact);
    detour(member).onGreeting(relay, contact, greeting, now);
  }

  private Optional<Contact> contact(PeerId member, Certificate claimed) {
    return mesh.isSigned(member, claimed)
        ? key.agree(claimed.exchangeKey()).map(secret -> new Contact(claimed, secret))
        : Optional.empty();
  }
}
