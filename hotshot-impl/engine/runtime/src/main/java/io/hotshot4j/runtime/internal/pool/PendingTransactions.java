package io.hotshot4j.runtime.internal.pool;

import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.Transaction;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The transactions in the pool, in the order in which they are proposed, with the counts of those
 * that are in undecided blocks or were offered in vain. Guarded by the pool.
 */
final class PendingTransactions {
  /** In the order in which they have arrived, or were last skipped. */
  private final SequencedMap<Hash, PendingTransaction> byHash = new LinkedHashMap<>();

  private final PriorityRanking ranking = new PriorityRanking();

  /** The pending transactions that a leader has had and left out. */
  private final Map<Hash, PendingTransaction> passedOver = new LinkedHashMap<>();

  private final TransactionPoolPartition own;
  private final UndecidedBlockTransactions undecided;
  private final SuspectTransactions suspects;
  private final EvictionCandidates evictable;
  private final ForwardQueue forwards;
  private int inBlocks;
  private int offeredInVain;
  private long bytes;
  private volatile int proposable;

  PendingTransactions(
      TransactionPoolPartition own,
      UndecidedBlockTransactions undecided,
      SuspectTransactions suspects,
      EvictionCandidates evictable,
      ForwardQueue forwards) {
    this.own = own;
    this.undecided = undecided;
    this.suspects = suspects;
    this.evictable = evictable;
    this.forwards = forwards;
  }

  @Nullable PendingTransaction get(Hash hash) {
    return byHash.get(hash);
  }

  boolean contains(Hash hash) {
    return byHash.containsKey(hash);
  }

  /** Returns a live view, which the caller must not change. */
  Collection<PendingTransaction> all() {
    return byHash.values();
  }

  int size() {
    return byHash.size();
  }

  /** Returns whether a client of this node has submitted a transaction. */
  boolean isOwn(PendingTransaction known) {
    return known.quota == own;
  }

  /** Returns the pending transactions of a decided payload, given the blocks that are now over. */
  List<PendingTransaction> decidedBy(Payload decided, List<UndecidedBlockTransactions.Node> over) {
    return UndecidedBlockTransactions.pooled(decided.transactions(), over, byHash);
  }

  boolean hasOfferedInVain() {
    return offeredInVain > 0;
  }

  PendingTransaction add(
      Transaction transaction, TransactionPoolPartition quota, long sender, long checked) {
    PendingTransaction added = new PendingTransaction(transaction, quota);
    added.checked = checked;
    added.forwards = checked == PendingTransaction.UNSENT ? 0 : 1;
    added.sender = sender;
    byHash.put(transaction.hash(), added);
    quota.add(added);
    bytes += added.length();
    // A transaction may arrive after a block that contains it, and is then not proposable.
    added.inBlocks = undecided.link(added);
    inBlocks += added.inBlocks > 0 ? 1 : 0;
    publishCount();
    return added;
  }

  void remove(PendingTransaction removed) {
    removed.removed = true;
    byHash.remove(removed.transaction.hash());
    passedOver.remove(removed.transaction.hash());
    ranking.forget(removed);
    removed.quota.remove(removed);
    if (removed.quota == own) {
      forwards.onRemoved(removed);
      evictable.remove(removed);
    }
    bytes -= removed.length();
    inBlocks -= removed.inBlocks > 0 ? 1 : 0;
    clearInVain(removed);
    publishCount();
  }

  /** Returns the transactions in the order in which they are proposed, for one iteration. */
  Iterable<PendingTransaction> inOrder() {
    return ranking.inOrder(byHash.sequencedValues());
  }

  PriorityRanking.Turn beginRanking(int maxCount) {
    return ranking.begin(byHash.sequencedValues(), maxCount);
  }

  void finishRanking(PriorityRanking.Turn turn) {
    ranking.finish(turn);
  }

  void markPassedOver(List<Transaction> selected, Set<Hash> used) {
    selected.stream()
        .map(Transaction::hash)
        .filter(hash -> !used.contains(hash) && byHash.containsKey(hash))
        .map(byHash::get)
        .forEach(this::markPassedOver);
  }

  void markPassedOver(PendingTransaction known) {
    passedOver.put(known.transaction.hash(), known);
  }

  void passOver(List<Hash> transactions, boolean inVain) {
    for (Hash each : transactions) {
      PendingTransaction known = byHash.remove(each);
      if (known != null) {
        byHash.put(each, known);
        ranking.forget(known);
        known.onSkipped();
        if (inVain) {
          markInVain(known);
        }
      }
    }
    publishCount();
  }

  void markInVain(PendingTransaction known) {
    if (known.inBlocks == 0 && !known.inVain) {
      known.inVain = true;
      offeredInVain++;
      markPassedOver(known);
    }
  }

  /** Makes the transactions that were offered in vain proposable again, unless they rest. */
  void clearInVain() {
    passedOver.values().stream()
        .filter(known -> suspects.groupOf(known.transaction) != null)
        .forEach(this::clearInVain);
  }

  private void clearInVain(PendingTransaction known) {
    offeredInVain -= known.inVain ? 1 : 0;
    known.inVain = false;
  }

  void count(UndecidedBlockTransactions.@Nullable Node node) {
    if (node != null) {
      for (PendingTransaction known : node.link(byHash)) {
        inBlocks += known.inBlocks++ == 0 ? 1 : 0;
        clearInVain(known);
      }
      publishCount();
    }
  }

  void release(UndecidedBlockTransactions.Node node) {
    inBlocks -= node.release();
  }

  void publishCount() {
    proposable = byHash.size() - inBlocks - offeredInVain;
  }

  List<Transaction> passedOver() {
    return passedOver.values().stream()
        .filter(known -> known.inBlocks == 0)
        .map(known -> known.transaction)
        .toList();
  }

  boolean hasPassedOver() {
    return !passedOver.isEmpty();
  }

  /** Returns the last published count. Any thread. */
  int proposable() {
    return proposable;
  }

  int waiting() {
    return byHash.size() - offeredInVain;
  }

  long bytes() {
    return bytes;
  }
}
