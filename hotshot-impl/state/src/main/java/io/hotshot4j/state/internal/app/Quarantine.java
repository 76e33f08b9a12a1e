package io.hotshot4j.state.internal.app;

import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.state.internal.exec.JvmFailure;
import io.hotshot4j.state.internal.exec.Slot;
import io.hotshot4j.state.internal.store.Lru;
import io.hotshot4j.state.internal.wire.Envelope;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The requests that this node does not propose, because their blocks would fail. One such request
 * would otherwise stall the network until it expires. This affects no block's validity.
 */
final class Quarantine {
  private static final Logger LOG = LoggerFactory.getLogger(Quarantine.class);
  private static final int CAPACITY = 32_768;

  private final Lru<Hash, Set<PublicKey>> disputed = new Lru<>(CAPACITY, Set::size);
  private final Lru<Hash, String> reasons = new Lru<>(CAPACITY, any -> 1);

  /** Returns why a request is left out, if it is. Any thread. */
  Optional<String> reason(Hash request) {
    return Optional.ofNullable(reasons.get(request));
  }

  void onFailure(Envelope request, JvmFailure failure) {
    LOG.error("not proposing a request: {}", failure.getMessage(), failure);
    reasons.put(request.id(), String.valueOf(failure.getMessage()));
  }

  /**
   * Notes that a block's proposer has computed another state. A faulty one can pretend that, so it
   * counts once the proposers that disagree about a request must include an honest member.
   */
  void onMismatch(Slot slot, List<Hash> requests, String difference) {
    String reason =
        ("the state machine is not deterministic, or the members run different versions of it:"
                + " at height %s, %s")
            .formatted(slot.height(), difference);
    Committee committee = slot.epoch().committee();
    int excluded = 0;
    for (Hash request : requests) {
      Set<PublicKey> proposers =
          new HashSet<>(Objects.requireNonNullElse(disputed.get(request), Set.of()));
      proposers.add(slot.proposer().key());
      disputed.put(request, proposers);
      if (stake(proposers, committee) >= committee.oneHonest()) {
        reasons.put(request, reason);
        excluded++;
      }
    }
    if (excluded > 0) {
      LOG.error("not proposing {} requests: {}", excluded, reason);
    }
  }

  private static long stake(Set<PublicKey> keys, Committee committee) {
    return keys.stream()
        .flatMapToInt(key -> committee.indexOf(key).stream())
        .mapToLong(index -> committee.member(index).stake())
        .sum();
  }
}
