package io.hotshot4j.runtime.internal.pool;

import io.hotshot4j.api.app.Screening;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.support.internal.text.FailureStackLog;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Ranks pending transactions by the application's priorities. */
final class TransactionPrioritySorter {
  /**
   * The maximum number of one sender's transactions that get the highest priority, which a sender
   * may be able to claim at no cost. Further ones get priority 0.
   */
  private static final int MAX_URGENT = 256;

  private record Sender(TransactionPoolPartition quota, long sender) {}

  private record Ranked(PendingTransaction pending, boolean isResting, long priority) {}

  private static final Comparator<Ranked> ORDER =
      Comparator.comparing(Ranked::isResting)
          .thenComparing(Comparator.comparingLong(Ranked::priority).reversed());

  private TransactionPrioritySorter() {}

  /**
   * Returns the transactions sorted by descending priority. Those that this leader has recently
   * skipped come last and keep their order, whatever their priority. Runs on the application lane.
   */
  static List<PendingTransaction> sorted(
      List<PendingTransaction> all, Screening screening, FailureStackLog stacks) {
    List<Ranked> ranked = new ArrayList<>(all.size());
    Map<Sender, Integer> urgent = new HashMap<>();
    for (PendingTransaction each : all) {
      boolean isResting = each.takeRestingTurn();
      long priority = isResting ? 0 : priority(screening, each.transaction, stacks);
      if (priority == Long.MAX_VALUE
          && urgent.merge(new Sender(each.quota, each.sender), 1, Integer::sum) > MAX_URGENT) {
        priority = 0;
      }
      ranked.add(new Ranked(each, isResting, priority));
    }
    ranked.sort(ORDER);
    return ranked.stream().map(Ranked::pending).toList();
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
