package io.hotshot4j.runtime.internal.pool;

import io.hotshot4j.api.PoolLimits;
import io.hotshot4j.transport.PeerId;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * The capacity for forwarded transactions: a quarter of the pool's limits, in one part for each
 * member and one for all other peers together. Not thread-safe.
 */
final class ForwardQuotas {
  /** The least size of a quota: enough for the largest transaction and a frame of small ones. */
  private static final int MIN_BYTES = PoolLimits.MAX_TRANSACTION_BYTES + 65_536;

  private static final int MIN_COUNT = 64;

  private final PoolLimits limits;
  private final Map<PeerId, TransactionPoolPartition> members = new HashMap<>();
  private final TransactionPoolPartition nonMembers;

  ForwardQuotas(PoolLimits limits, Collection<PeerId> memberPeers) {
    this.limits = limits;
    this.nonMembers = part(memberPeers.size());
    setMembers(memberPeers);
  }

  void setMembers(Collection<PeerId> peers) {
    members.keySet().retainAll(Set.copyOf(peers));
    peers.forEach(peer -> members.computeIfAbsent(peer, _ -> part(peers.size())));
  }

  private TransactionPoolPartition part(int memberCount) {
    long bytes = Math.max(MIN_BYTES, limits.bytes() / 4 / (memberCount + 1));
    return new TransactionPoolPartition(count(limits, memberCount), bytes, true);
  }

  /** Returns how many forwarded transactions one member's quota can hold. */
  static int count(PoolLimits limits, int memberCount) {
    return Math.max(MIN_COUNT, limits.transactions() / 4 / (memberCount + 1));
  }

  TransactionPoolPartition of(PeerId peer) {
    return members.getOrDefault(peer, nonMembers);
  }

  /**
   * Returns the sender id under which a peer is counted within its quota: 0 for a member, which has
   * a quota to itself.
   */
  long sender(PeerId peer) {
    return members.containsKey(peer) ? 0 : SenderQuotas.of(peer);
  }
}
