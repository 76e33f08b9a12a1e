package io.hotshot4j.runtime.internal.pool;

import io.hotshot4j.api.app.Screening;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.support.internal.text.FailureStackLog;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedCollection;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Orders pending transactions by the application's priorities. It keeps the order between a
 * leader's turns, so that the work of a turn depends on the block and the arrivals, and not on the
 * backlog. Guarded by the pool.
 */
final class PriorityRanking {
  /**
   * The maximum number of one sender's transactions that get the highest priority, which a sender
   * may be able to claim at no cost. Further ones get priority 0.
   */
  private static final int MAX_URGENT = 256;

  /** A turn asks again for the priorities of this many transactions, or of two blocks' worth. */
  static final int MIN_REFRESHED = 1024;

  private record Sender(TransactionPoolPartition quota, long sender) {}

  /**
   * A transaction's position.
   *
   * @param isResting whether this leader has recently skipped it. It then comes last, whatever its
   *     priority
   * @param arrival orders equal priorities
   */
  private record Rank(boolean isResting, long priority, long arrival) {}

  /** A ranked transaction's position, its sender at that time, and the turn that has ranked it. */
  private record Entry(Rank rank, Sender sender, long turn) {}

  private static final Comparator<Rank> ORDER =
      Comparator.comparing(Rank::isResting)
          .thenComparing(Comparator.comparingLong(Rank::priority).reversed())
          .thenComparingLong(Rank::arrival);

  private final TreeMap<Rank, PendingTransaction> byRank = new TreeMap<>(ORDER);

  /** The ranked transactions, beginning with the one whose priority is the oldest. */
  private final Map<PendingTransaction, Entry> entries = new LinkedHashMap<>();

  private final Map<Sender, Integer> urgent = new HashMap<>();
  private long turns;
  private long arrivals;

  /** The transactions that one turn ranks. */
  static final class Turn {
    private final List<PendingTransaction> asked;
    private final BitSet resting = new BitSet();
    private final long[] priorities;

    private Turn(List<PendingTransaction> asked) {
      this.asked = asked;
      this.priorities = new long[asked.size()];
    }

    /** Asks the application for the priorities. Call it outside the pool's lock. */
    void ask(Screening screening, FailureStackLog stacks) {
      for (int i = 0; i < priorities.length; i++) {
        priorities[i] = resting.get(i) ? 0 : priority(screening, asked.get(i).transaction, stacks);
      }
    }
  }

  /**
   * Begins to rank the transactions that have no rank, and those with the oldest priorities.
   *
   * @param all the pool, in which those without a rank are at the end
   * @param maxCount the most transactions in the next block
   */
  Turn begin(SequencedCollection<PendingTransaction> all, int maxCount) {
    turns++;
    List<PendingTransaction> asked = new ArrayList<>();
    entries.keySet().stream().limit(Math.max(MIN_REFRESHED, 2L * maxCount)).forEach(asked::add);
    asked.addAll(unranked(all));
    Turn turn = new Turn(asked);
    for (int i = 0; i < asked.size(); i++) {
      Entry known = entries.get(asked.get(i));
      turn.resting.set(i, asked.get(i).rest(known == null ? 1 : turns - known.turn()));
    }
    return turn;
  }

  /** Ranks the transactions of a turn that are still pending. */
  void finish(Turn turn) {
    for (int i = 0; i < turn.priorities.length; i++) {
      PendingTransaction each = turn.asked.get(i);
      Entry old = remove(each);
      if (!each.removed) {
        long arrival = old == null ? arrivals++ : old.rank().arrival();
        add(each, turn.resting.get(i), turn.priorities[i], arrival);
      }
    }
  }

  private void add(PendingTransaction added, boolean isResting, long priority, long arrival) {
    Sender sender = new Sender(added.quota, added.sender);
    boolean isExcess = priority == Long.MAX_VALUE && urgent.getOrDefault(sender, 0) >= MAX_URGENT;
    Rank rank = new Rank(isResting, isExcess ? 0 : priority, arrival);
    if (rank.priority() == Long.MAX_VALUE) {
      urgent.merge(sender, 1, Integer::sum);
    }
    entries.put(added, new Entry(rank, sender, turns));
    byRank.put(rank, added);
  }

  /** Drops the rank of a transaction that has left the pool, or has moved to its end. */
  void forget(PendingTransaction pending) {
    if (!entries.isEmpty()) {
      remove(pending);
    }
  }

  private @Nullable Entry remove(PendingTransaction pending) {
    Entry old = entries.remove(pending);
    if (old != null) {
      byRank.remove(old.rank());
      if (old.rank().priority() == Long.MAX_VALUE) {
        urgent.computeIfPresent(old.sender(), (_, count) -> count == 1 ? null : count - 1);
      }
    }
    return old;
  }

  /** Returns the pool in the order for a block: by rank, and then those that have none. */
  Iterable<PendingTransaction> inOrder(SequencedCollection<PendingTransaction> all) {
    return entries.isEmpty()
        ? all
        : Stream.concat(byRank.values().stream(), unranked(all).stream())::iterator;
  }

  private List<PendingTransaction> unranked(SequencedCollection<PendingTransaction> all) {
    return all.reversed().stream().takeWhile(it -> !entries.containsKey(it)).toList().reversed();
  }

  private static long priority(
      Screening screening, Transaction transaction, FailureStackLog stacks) {
    try {
      return stacks.call("priority", transaction, () -> screening.priority(transaction));
    } catch (RuntimeException _) {
      // Failure policy: one transaction must not stop the node, so it comes last.
      return Long.MIN_VALUE;
    }
  }
}
