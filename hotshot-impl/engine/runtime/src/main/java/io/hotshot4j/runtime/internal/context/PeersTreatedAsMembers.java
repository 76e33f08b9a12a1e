package io.hotshot4j.runtime.internal.context;

import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.runtime.internal.epoch.EpochTable;
import io.hotshot4j.transport.PeerId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The peers that are treated as members when this node allots its queues and bandwidth: the members
 * of the replica's epoch, of the latest known epoch, and of the committee named as the next. Used
 * by one thread at a time.
 */
public final class PeersTreatedAsMembers {
  private final EpochTable epochs;
  private final List<Consumer<List<PeerId>>> listeners = new ArrayList<>();
  private List<PeerId> peers;
  private Optional<Committee> named = Optional.empty();
  private volatile Set<PeerId> peerSet;
  private volatile Set<PeerId> namedSet = Set.of();

  PeersTreatedAsMembers(EpochTable epochs) {
    this.epochs = epochs;
    this.peers = epochs.current().peers();
    this.peerSet = Set.copyOf(peers);
  }

  /** Returns whether a peer is treated as a member. Thread-safe. */
  boolean contains(PeerId peer) {
    return peerSet.contains(peer);
  }

  /** Returns whether a peer is in the next committee of a pending membership change. Any thread. */
  public boolean isNamed(PeerId peer) {
    return namedSet.contains(peer);
  }

  /** Calls the listener now, and whenever the peers or the limits on their frames change. */
  public void follow(Consumer<List<PeerId>> listener) {
    listeners.add(listener);
    listener.accept(peers);
  }

  public void setNamed(Optional<Committee> committee) {
    named = committee;
    namedSet =
        committee.stream()
            .flatMap(next -> next.members().stream())
            .map(member -> member.key().toPeerId())
            .collect(Collectors.toUnmodifiableSet());
    update();
  }

  /**
   * Recomputes the peers and notifies the listeners of a change. Must be called when the replica's
   * epoch or the latest one has changed.
   */
  public void update() {
    Stream<Committee> known =
        Stream.of(epochs.current().membership(), epochs.history().latest())
            .map(Membership::committee);
    List<PeerId> now =
        Stream.concat(known, named.stream())
            .flatMap(committee -> committee.members().stream())
            .map(member -> member.key().toPeerId())
            .distinct()
            .toList();
    if (!now.equals(peers)) {
      peers = now;
      peerSet = Set.copyOf(now);
      tellListeners();
    }
  }

  void tellListeners() {
    listeners.forEach(listener -> listener.accept(peers));
  }
}
