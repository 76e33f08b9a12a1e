package io.hotshot4j.settlement.internal.seats;

import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.settlement.internal.l1.StakeTableContract;
import io.hotshot4j.transport.PeerId;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Buffers the latest {@link Frame} of each kind from each member, and the latest readiness
 * statement of each key in the stake table's snapshot, unverified. Frames from other senders are
 * dropped after one lookup. Thread-safe.
 */
final class SeatMailbox {
  /** The frames that have arrived between two calls of {@link #take}. */
  record Batch(
      List<Frame.Ready> ready,
      Map<PublicKey, Frame.Offer> offers,
      Map<PublicKey, Frame.Consent> consents) {}

  private record Senders(Map<PeerId, PublicKey> keys, Committee members) {}

  private volatile Optional<Senders> senders = Optional.empty();
  private final Map<PublicKey, Frame.Ready> ready = new LinkedHashMap<>();
  private final Map<PublicKey, Frame.Offer> offers = new LinkedHashMap<>();
  private final Map<PublicKey, Frame.Consent> consents = new LinkedHashMap<>();

  void offer(PeerId from, ByteBuffer bytes) {
    Senders known = senders.orElse(null);
    PublicKey key = known == null ? null : known.keys().get(from);
    if (known == null || key == null) {
      return;
    }
    boolean isMember = known.members().indexOf(key).isPresent();
    try {
      // Allow for a full table besides the members: the sender may know a different seal.
      int most = isMember ? known.members().size() + StakeTableContract.MAX_SEATS : 0;
      keep(key, isMember, Frame.decode(bytes, most));
    } catch (DecodeException _) {
      // A later release may know the frame.
    }
  }

  private synchronized void keep(PublicKey from, boolean isMember, Frame frame) {
    switch (frame) {
      case Frame.Ready own when own.key().equals(from) -> ready.put(from, own);
      case Frame.Offer offer when isMember -> offers.put(from, offer);
      case Frame.Consent consent when isMember -> consents.put(from, consent);
      case Frame.Ready _, Frame.Offer _, Frame.Consent _ -> {}
    }
  }

  /**
   * Removes and returns the frames that have arrived. From now on, only frames from {@code keys},
   * which include the members, are accepted.
   */
  synchronized Batch take(Committee members, Set<PublicKey> keys) {
    Map<PeerId, PublicKey> peers = new HashMap<>();
    keys.forEach(key -> peers.put(key.toPeerId(), key));
    senders = Optional.of(new Senders(peers, members));
    offers.keySet().removeIf(key -> members.indexOf(key).isEmpty());
    consents.keySet().removeIf(key -> members.indexOf(key).isEmpty());
    Batch batch =
        new Batch(
            List.copyOf(ready.values()),
            new LinkedHashMap<>(offers),
            new LinkedHashMap<>(consents));
    ready.clear();
    offers.clear();
    consents.clear();
    return batch;
  }
}
