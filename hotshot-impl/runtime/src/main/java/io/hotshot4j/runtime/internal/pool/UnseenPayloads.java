package io.hotshot4j.runtime.internal.pool;

import io.hotshot4j.api.types.BlockHeight;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The decided blocks whose transactions the pool does not know, because their payloads are
 * dispersed and have not been retrieved. Determines whether a leader may propose transactions that
 * such a block could contain, and which payloads a node without retrieval needs. Thread-safe.
 */
public final class UnseenPayloads {
  /**
   * This many of the first and of the latest blocks are remembered. A transaction that is submitted
   * again was probably decided around the last restart, or recently.
   */
  static final int KEPT = 1_024;

  /** How many blocks before the start may contain a transaction that was pending at the stop. */
  static final int BEFORE_START = 256;

  /** A member of the DA committee holds transactions back for at most this many turns in a row. */
  private static final int MOST_BLIND_TURNS = 2;

  private final boolean retrieving;

  /** By height, whether the payload has been requested. */
  private final TreeMap<Long, Boolean> heights = new TreeMap<>();

  private long lastOfFirst;
  private long firstDecided;
  private long lastApplied;
  private boolean requestedBeforeStart;
  private int blindTurns;

  UnseenPayloads(boolean retrieving) {
    this.retrieving = retrieving;
  }

  boolean isRetrieving() {
    return retrieving;
  }

  /** A block is decided, with or without its payload. */
  public synchronized void onDecided(BlockHeight height, boolean held) {
    firstDecided = firstDecided == 0 ? height.value() : firstDecided;
    if (held) {
      return;
    }
    heights.put(height.value(), false);
    if (heights.size() <= KEPT) {
      lastOfFirst = height.value();
    } else if (heights.size() > 2 * KEPT) {
      heights.remove(heights.higherKey(lastOfFirst));
    }
  }

  /** The pool has been given the payload of a decided block. */
  public synchronized void onRetrieved(BlockHeight height) {
    heights.remove(height.value());
  }

  /**
   * Returns whether this node's next block may contain transactions that other leaders have too.
   * That takes every payload of the chain. Faulty leaders can withhold payloads from some members
   * of the DA committee, so these accept the risk of duplicates in the end.
   */
  synchronized boolean allowsShared(boolean seesUndecided, boolean isKeeper) {
    boolean seesAll = seesUndecided && heights.isEmpty();
    blindTurns = seesAll ? 0 : Math.min(blindTurns, MOST_BLIND_TURNS) + 1;
    return seesAll || isKeeper && blindTurns > MOST_BLIND_TURNS;
  }

  /**
   * Returns the applied blocks whose payloads must be fetched although retrieval is off.
   *
   * @param latest whether those that were applied since the last call are needed
   * @param all whether all since the start are needed
   * @param overdue whether a pending transaction may have been decided before it was submitted
   */
  synchronized List<BlockHeight> request(
      BlockHeight applied, boolean latest, boolean all, boolean overdue) {
    if (retrieving) {
      return List.of();
    }
    long above = all || overdue ? 0 : latest ? lastApplied : applied.value();
    lastApplied = applied.value();
    List<BlockHeight> needed = new ArrayList<>();
    for (Map.Entry<Long, Boolean> each :
        heights.subMap(above, false, lastApplied, true).descendingMap().entrySet()) {
      if (!each.setValue(true)) {
        needed.add(new BlockHeight(each.getKey()));
      }
    }
    if (overdue && !requestedBeforeStart && firstDecided > 0 && firstDecided <= lastApplied) {
      requestedBeforeStart = true;
      for (long back = 1; back <= BEFORE_START && back < firstDecided; back++) {
        needed.add(new BlockHeight(firstDecided - back));
      }
    }
    return needed;
  }
}
