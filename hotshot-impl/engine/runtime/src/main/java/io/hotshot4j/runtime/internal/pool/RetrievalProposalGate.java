package io.hotshot4j.runtime.internal.pool;

import java.util.TreeMap;

/**
 * Determines whether a leader holds transactions back because it is retrieving decided payloads
 * that may contain them.
 *
 * <p>A <em>round</em> covers the payloads that are awaited in a view that this node leads, and is
 * <em>slow</em> if some are still awaited in the next view that it leads. Faulty leaders can make a
 * node await new payloads all the time, so only a limited number of slow rounds hold anything back.
 * The new ones may also be retrieved first, so a round that they keep overtaking counts repeatedly.
 * Guarded by {@link UnretrievedPayloads}.
 */
final class RetrievalProposalGate {
  static final int MAX_SLOW_ROUNDS = 8;

  /**
   * The number of consecutive failed retrievals at which the leader stops holding transactions
   * back. A few are tolerated, because a link that has just recovered may be congested.
   */
  static final int MAX_FAILURES = 12;

  /**
   * The number of views that this node may lead while only other payloads arrive than the batch
   * that it waits for, before that batch counts as slow once more. Only a limited number of slow
   * batches make the leader withhold transactions.
   */
  private static final int MAX_OVERTAKEN_TURNS = 32;

  /**
   * A batch of this many awaited payloads counts as slow at once. Only a limited number of slow
   * batches make the leader withhold transactions.
   */
  private static final int LARGE_ROUND = 16;

  private static final int MAX_AWAITED = 32_768;

  /**
   * The number of latest blocks whose payloads a new node awaits even with an empty pool, because a
   * forwarded transaction may arrive this many blocks after the one that contains it.
   */
  private static final int LATE_FORWARD_BLOCKS = 64;

  private static final long NO_ROUND = -1;

  /**
   * The heights of the awaited payloads, each mapped to whether it has been requested. If it has
   * not, its block is not applied yet.
   */
  private final TreeMap<Long, Boolean> awaited = new TreeMap<>();

  private long decided;
  private long applied;
  private boolean hasLed;

  /** The number of awaited payloads that nobody has supplied since the last one that arrived. */
  private int failures;

  /**
   * The highest height in the batch of missing payloads that the leader currently waits for, or
   * {@code NO_ROUND} if there is none.
   */
  private long roundEnd = NO_ROUND;

  private boolean isSlow;
  private int slowRounds;

  /**
   * Whether, since this node last led a view, a payload outside the batch that it waits for has
   * arrived, and none of that batch after it.
   */
  private boolean isOvertaken;

  /**
   * The number of views that this node has led while only payloads outside the awaited batch
   * arrived, since a retrieval within that batch last ended.
   */
  private int overtakenTurns;

  void onDecided(long height, boolean held) {
    decided = height;
    if (!held && height > applied) {
      await(height, false);
    }
  }

  /** Adds the payload at a height to the awaited ones, or updates whether it has been requested. */
  void await(long height, boolean requested) {
    awaited.put(height, requested);
    if (awaited.size() > MAX_AWAITED) {
      awaited.pollFirstEntry();
    }
  }

  void onRequested(long height) {
    awaited.replace(height, true);
  }

  /**
   * Stops awaiting the payloads up to the applied height that have not been requested, because they
   * will not arrive.
   */
  void onApplied(long height) {
    if (height > applied) {
      awaited.subMap(applied, false, height, true).values().removeIf(requested -> !requested);
      applied = height;
    }
  }

  void onEnded(long height, boolean supplied) {
    boolean wasAwaited = awaited.remove(height) != null;
    failures = supplied ? 0 : Math.min(MAX_FAILURES, failures + (wasAwaited ? 1 : 0));
    if (wasAwaited && height <= roundEnd) {
      isOvertaken = false;
      overtakenTurns = 0;
    } else {
      isOvertaken |= supplied;
    }
  }

  void forgetUpTo(long height) {
    awaited.headMap(height, true).clear();
  }

  /**
   * Stops awaiting all but the latest payloads if this node has not led a view yet. A new node need
   * not wait for history that was decided before it had any transaction.
   */
  void onPoolEmpty() {
    if (!hasLed) {
      forgetUpTo(decided - LATE_FORWARD_BLOCKS);
    }
  }

  boolean isAwaiting() {
    return !awaited.isEmpty();
  }

  /**
   * Counts one of this node's turns as leader, and returns whether the node holds transactions back
   * in it.
   *
   * @param atRisk whether the node has transactions that it might otherwise propose without having
   *     seen all payloads
   */
  boolean onTurn(boolean atRisk) {
    hasLed = true;
    if (awaited.isEmpty() || !atRisk) {
      roundEnd = NO_ROUND;
      isSlow = false;
      return false;
    }
    boolean holds = roundEnd == NO_ROUND || isSlow;
    boolean continues = awaited.firstKey() <= roundEnd;
    if (!continues) {
      roundEnd = awaited.lastKey();
      isSlow = false;
    }
    overtakenTurns = continues ? overtakenTurns + (isOvertaken ? 1 : 0) : 0;
    isOvertaken = false;
    if (overtakenTurns >= MAX_OVERTAKEN_TURNS
        || !isSlow && (continues || awaited.size() >= LARGE_ROUND)) {
      isSlow = true;
      overtakenTurns = 0;
      slowRounds = Math.min(slowRounds, MAX_SLOW_ROUNDS) + 1;
    }
    return (holds || isSlow) && failures < MAX_FAILURES && slowRounds <= MAX_SLOW_ROUNDS;
  }

  /**
   * Returns whether, when this node last led a view, the batch of payloads that it waited for was
   * large, or still incomplete from an earlier view that it led.
   */
  boolean isSlow() {
    return isSlow;
  }

  /**
   * Records that this node has led a view without withholding transactions. Unless it is waiting
   * for a batch of payloads, this resets the count of slow batches, which limits how long it
   * withholds.
   */
  void onNothingWithheld() {
    if (roundEnd == NO_ROUND) {
      slowRounds = 0;
    }
  }
}
