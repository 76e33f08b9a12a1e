package io.hotshot4j.runtime.internal.pool;

import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;

/**
 * The blamed transactions of this node's clients, oldest first. Chooses the one that the pool
 * evicts for a new transaction. Not thread-safe.
 */
final class EvictionCandidates {
  private final Set<PendingTransaction> blamed = new LinkedHashSet<>();
  private final TransactionPoolPartition own;
  private final SuspectTransactions suspects;

  EvictionCandidates(TransactionPoolPartition own, SuspectTransactions suspects) {
    this.own = own;
    this.suspects = suspects;
  }

  void add(PendingTransaction pending) {
    blamed.add(pending);
  }

  /** Adds a submitted transaction if it was blamed before its submission. */
  void addIfBlamed(PendingTransaction pending) {
    if (!suspects.isEmpty() && suspects.isBlamed(pending.transaction.hash())) {
      blamed.add(pending);
    }
  }

  void remove(PendingTransaction pending) {
    blamed.remove(pending);
  }

  /**
   * Returns the oldest blamed transaction, if the pool is full or it counts against this sender.
   */
  Optional<PendingTransaction> oldestFor(long sender, int length) {
    return blamed.isEmpty()
        ? Optional.empty()
        : blamed.stream()
            .filter(each -> each.inBlocks == 0 && suspects.isBlamed(each.transaction.hash()))
            .findFirst()
            .filter(each -> each.sender == sender || !own.hasRoom(length));
  }
}
