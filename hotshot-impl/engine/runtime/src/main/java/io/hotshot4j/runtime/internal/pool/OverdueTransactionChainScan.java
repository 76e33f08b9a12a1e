package io.hotshot4j.runtime.internal.pool;

import io.hotshot4j.api.types.BlockHeight;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Searches the payloads of decided blocks, newest first, for overdue transactions: those forwarded
 * many times without being seen in a block. Leaders ignore a transaction that they remember as
 * decided, so no later block would reveal it. A pass ends at the first block, or once it has seen
 * as many transactions as a pool remembers. Not thread-safe.
 */
final class OverdueTransactionChainScan {
  /** The most payloads that are awaited at a time, so that new ones do not queue behind many. */
  static final int WINDOW = 16;

  /** Payloads count as pruned or lost if none has arrived while this many blocks were applied. */
  static final int TIMEOUT_BLOCKS = 256;

  private final int depth;
  private final Set<Long> awaited = new HashSet<>();

  /** The next height to request; 0 once the backward scan of decided payloads has ended. */
  private long next;

  private long transactions;
  private boolean passDue;
  private long applied;
  private long appliedAtProgress;

  /**
   * Creates a search that scans decided payloads backwards over the latest {@code depth}
   * transactions.
   */
  OverdueTransactionChainScan(int depth) {
    this.depth = depth;
  }

  /**
   * Schedules another scan of the decided payloads, because one more transaction has been forwarded
   * many times without being seen in a block. The current scan may have missed it.
   */
  void onOverdue() {
    passDue = true;
  }

  /** Ends the search. Called when no overdue transaction is left. */
  void stop() {
    passDue = false;
    next = 0;
    awaited.clear();
  }

  void onRetrieved(BlockHeight height, int transactionCount) {
    if (awaited.remove(height.value())) {
      appliedAtProgress = applied;
      transactions += transactionCount;
      next = transactions >= depth ? 0 : next;
    }
  }

  /** Returns the heights to fetch now. */
  List<BlockHeight> request(long lastApplied) {
    applied = lastApplied;
    if (applied - appliedAtProgress >= TIMEOUT_BLOCKS) {
      awaited.clear();
      next = passDue ? 0 : next;
    }
    if (passDue && next == 0 && applied > 0) {
      stop();
      next = applied;
      transactions = 0;
    }
    if (awaited.isEmpty()) {
      appliedAtProgress = applied;
    }
    List<BlockHeight> heights = new ArrayList<>();
    for (; next > 0 && awaited.size() < WINDOW; next--) {
      awaited.add(next);
      heights.add(new BlockHeight(next));
    }
    return heights;
  }
}
