package io.hotshot4j.runtime.internal.pool;

import io.hotshot4j.api.types.BlockHeight;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The decided blocks whose transactions the pool does not know, because their payloads are
 * dispersed and have not been retrieved. Determines whether a leader may propose transactions that
 * such a block could contain, and which payloads a node without retrieval needs. Thread-safe.
 */
public final class UnretrievedPayloads {
  /** This many of the latest blocks are remembered. */
  private static final int KEPT = 2_048;

  /**
   * A DA member that lacks payloads withholds transactions that they might contain for at most this
   * many of its views as leader in a row, unless {@link RetrievalProposalGate} makes it wait for a
   * retrieval in progress.
   */
  private static final int MAX_BLIND_TURNS = 2;

  private final boolean retrieving;

  /** By height, whether the payload has been requested. */
  private final TreeMap<Long, Boolean> heights = new TreeMap<>();

  /**
   * The payloads that are being retrieved for the application, also those from before a restart.
   */
  private final TreeSet<Long> requested = new TreeSet<>();

  private final OverdueTransactionChainScan search;
  private final RetrievalProposalGate hold = new RetrievalProposalGate();
  private boolean knowsMissing;
  private long failures;
  private long lastApplied;
  private int blindTurns;

  /** The transactions that a leader may propose besides those that no other leader has had. */
  enum Shared {
    NONE,
    OVERDUE,
    ALL
  }

  UnretrievedPayloads(boolean retrieving, int remembered) {
    this.search = new OverdueTransactionChainScan(remembered);
    this.retrieving = retrieving;
  }

  boolean isRetrieving() {
    return retrieving;
  }

  /** Returns whether the payload of a decided block is still expected. */
  public synchronized boolean isAwaiting() {
    return hold.isAwaiting() || !requested.isEmpty() || retrieving && !knowsMissing;
  }

  /** The payloads that the application lacked at its start have been requested. */
  public synchronized void onMissingRequested() {
    knowsMissing = true;
  }

  /** A block is decided, with or without its payload. */
  public synchronized void onDecided(BlockHeight height, boolean held) {
    hold.onDecided(height.value(), held);
    if (retrieving) {
      // Forgets old missing payloads, which may be lost on all nodes.
      heights.headMap(height.value() - KEPT).clear();
    }
    if (held) {
      return;
    }
    heights.put(height.value(), false);
    if (heights.size() > KEPT) {
      heights.pollFirstEntry();
    }
  }

  /**
   * Returns whether a retrieved payload was fetched only to search for transactions that were
   * forwarded many times without being seen in a block. The application may already have seen such
   * a payload, and it may be older than the transactions that the pool remembers.
   */
  public synchronized boolean isOnlySearched(BlockHeight height) {
    return !retrieving && !heights.containsKey(height.value());
  }

  /** The payloads up to this height will never be retrieved. */
  public synchronized void forgetUpTo(BlockHeight height) {
    heights.headMap(height.value(), true).clear();
    requested.headSet(height.value(), true).clear();
    hold.forgetUpTo(height.value());
  }

  /**
   * Records that a payload's retrieval has begun. It ends when the payload arrives, no peer
   * supplies it, or its block is pruned.
   */
  public synchronized void onRequested(BlockHeight height) {
    if (retrieving) {
      requested.add(height.value());
    }
    hold.onRequested(height.value());
  }

  /** Nobody has supplied a requested payload. */
  public synchronized void onUnsupplied(BlockHeight height) {
    requested.remove(height.value());
    if (++failures >= RetrievalProposalGate.MAX_FAILURES) {
      // Stops awaiting all payloads: thousands may be lost, and each request takes long to fail.
      requested.clear();
    }
    hold.onEnded(height.value(), false);
  }

  synchronized void onPoolEmpty() {
    hold.onPoolEmpty();
  }

  /** The pool has been given the payload of a decided block. */
  public synchronized void onRetrieved(BlockHeight height, int transactions) {
    heights.remove(height.value());
    requested.remove(height.value());
    failures = 0;
    hold.onEnded(height.value(), true);
    search.onRetrieved(height, transactions);
  }

  /**
   * Counts one of this node's turns as leader, and returns which of the transactions that other
   * leaders also have it may propose. Proposing them avoids duplicates only if every payload of the
   * chain is known. Faulty leaders can withhold payloads, so a leader eventually accepts the risk
   * of duplicates, but not while decided payloads are arriving.
   */
  synchronized Shared onTurn(boolean seesUndecided, boolean isKeeper, boolean hasOverdue) {
    boolean seesAll = seesUndecided && heights.isEmpty() && !hold.isAwaiting();
    boolean holds = hold.onTurn(isKeeper || hasOverdue);
    blindTurns = seesAll || holds && hold.isSlow() ? 0 : Math.min(blindTurns, MAX_BLIND_TURNS) + 1;
    if (holds) {
      return Shared.NONE;
    }
    boolean takesAll = seesAll || isKeeper && blindTurns > MAX_BLIND_TURNS;
    if (takesAll || !isKeeper) {
      hold.onNothingWithheld();
    }
    return takesAll ? Shared.ALL : Shared.OVERDUE;
  }

  /**
   * Returns the applied blocks whose payloads must be fetched to learn which pending transactions
   * are decided, on a node that does not retrieve all payloads anyway.
   *
   * @param forwards this node's transactions, whose pool is locked by the caller
   * @param all whether every missing payload since the node started is needed
   */
  synchronized List<BlockHeight> request(BlockHeight applied, ForwardQueue forwards, boolean all) {
    hold.onApplied(applied.value());
    if (retrieving) {
      return List.of();
    }
    if (!forwards.hasOverdue()) {
      search.stop();
    } else if (forwards.takeOverdue()) {
      search.onOverdue();
    }
    long above = all ? 0 : forwards.hasShared() ? lastApplied : applied.value();
    lastApplied = applied.value();
    List<BlockHeight> needed = new ArrayList<>();
    for (Map.Entry<Long, Boolean> each :
        heights.subMap(above, false, lastApplied, true).descendingMap().entrySet()) {
      if (!each.setValue(true)) {
        needed.add(new BlockHeight(each.getKey()));
        hold.await(each.getKey(), true);
      }
    }
    needed.addAll(search.request(lastApplied));
    return needed;
  }
}
