package io.hotshot4j.runtime.internal.pool;

import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Transaction;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A bounded part of the pool: that of this node's clients, or that of one member, or that of all
 * non-members.
 */
final class TransactionPoolPartition {
  private final int maxTransactions;
  private final long maxBytes;
  private int transactions;
  private long bytes;

  /**
   * The hashes in arrival order, for evicting the oldest. May include transactions that have
   * already left the pool.
   */
  private final ArrayDeque<Hash> arrivals = new ArrayDeque<>();

  /** The transactions of each non-member that are here, in arrival order. */
  private final Map<Long, Set<Hash>> bySender = new HashMap<>();

  private final boolean makesRoom;
  private final SenderQuotas senders = new SenderQuotas();

  TransactionPoolPartition(int maxTransactions, long maxBytes, boolean makesRoom) {
    this.maxTransactions = maxTransactions;
    this.maxBytes = maxBytes;
    this.makesRoom = makesRoom;
  }

  boolean hasRoom(int length) {
    return transactions < maxTransactions && bytes + length <= maxBytes;
  }

  /** Returns whether a transaction would exceed the limits, but by at most a quarter. */
  boolean isInReserve(int length) {
    return !hasRoom(length)
        && transactions - maxTransactions <= maxTransactions / 4
        && bytes + length - maxBytes <= Math.max(length, maxBytes / 4);
  }

  /** Returns whether the quota and the sender's own limit allow another transaction. */
  boolean hasRoomFor(long sender, int length) {
    return hasRoom(length)
        && senders.mayAdd(sender, length, maxTransactions - transactions, maxBytes - bytes);
  }

  /** Returns the longest prefix of a batch that fits. */
  List<Transaction> fitting(List<Transaction> batch) {
    int count = 0;
    long total = bytes;
    while (count < Math.min(batch.size(), maxTransactions - transactions)
        && (total += batch.get(count).bytes().length()) <= maxBytes) {
      count++;
    }
    return batch.subList(0, count);
  }

  void add(PendingTransaction pending) {
    transactions++;
    bytes += pending.length();
    senders.add(pending);
    if (makesRoom) {
      if (arrivals.size() >= 2 * maxTransactions) {
        arrivals.remove();
      }
      arrivals.add(pending.transaction.hash());
      if (pending.sender != 0) {
        bySender
            .computeIfAbsent(pending.sender, _ -> new LinkedHashSet<>())
            .add(pending.transaction.hash());
      }
    }
  }

  void remove(PendingTransaction pending) {
    transactions--;
    bytes -= pending.length();
    senders.remove(pending);
    Set<Hash> ofSender = makesRoom && pending.sender != 0 ? bySender.get(pending.sender) : null;
    if (ofSender != null && ofSender.remove(pending.transaction.hash()) && ofSender.isEmpty()) {
      bySender.remove(pending.sender);
    }
    if (transactions == 0) {
      arrivals.clear();
    }
  }

  /**
   * Returns the transaction to evict for a sender's next one: the sender's own oldest if it holds
   * as much as it may, otherwise the oldest that may still be here.
   */
  Hash pollOldest(long sender, int length) {
    Set<Hash> own = bySender.get(sender);
    boolean overLimit =
        !senders.mayAdd(sender, length, maxTransactions - transactions, maxBytes - bytes);
    return own != null && (overLimit || arrivals.isEmpty())
        ? own.iterator().next()
        : arrivals.remove();
  }

  boolean hasArrivals(long sender) {
    return !arrivals.isEmpty() || bySender.containsKey(sender);
  }
}
