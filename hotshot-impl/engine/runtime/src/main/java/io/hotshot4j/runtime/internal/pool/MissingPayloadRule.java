package io.hotshot4j.runtime.internal.pool;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Determines which transactions a leader may propose while it lacks a payload of its chain. It
 * never proposes one that such a payload may contain. Guarded by the pool.
 *
 * <p>Faulty leaders could use that to censor, by withholding a payload before each of this leader's
 * turns. A leader that keeps leaving a transaction out therefore waits for the payloads.
 */
final class MissingPayloadRule {
  /**
   * The number of turns in which a leader leaves a transaction to the other leaders. This also
   * gives older payloads time to reveal a transaction that a client has submitted again.
   */
  private static final int WITHHELD_TURNS = 2;

  private long highestMissing;
  private boolean storesPayloads;
  private boolean knowsOwnBlocks;
  private int turnsUntilWait;

  /** The first transaction of the last turn that has been withheld for too long. */
  private @Nullable PendingTransaction delayed;

  /**
   * Begins a turn of this leader.
   *
   * @param highestMissing the highest decided block whose payload is missing, 0 if there is none,
   *     or {@code Long.MAX_VALUE} if that of an undecided ancestor is missing
   * @param storesPayloads whether this leader is in the DA committee. Any other relies on that
   *     committee, except for overdue transactions of its own clients
   * @param knowsOwnBlocks whether the pool knows what this leader's blocks in the chain contain
   */
  void onTurn(long highestMissing, boolean storesPayloads, boolean knowsOwnBlocks) {
    this.highestMissing = highestMissing;
    this.storesPayloads = storesPayloads;
    this.knowsOwnBlocks = knowsOwnBlocks;
    turnsUntilWait = Math.max(0, turnsUntilWait - 1);
    delayed = null;
  }

  /** Returns whether a transaction may be proposed in this turn, and counts the turn if not. */
  boolean admit(PendingTransaction pending) {
    if (highestMissing == 0
        || pending.checked == PendingTransaction.UNSENT
        || pending.forwards == 0 && knowsOwnBlocks) {
      return true;
    }
    if (!storesPayloads && !pending.overdue) {
      return false;
    }
    if (pending.withheldTurns == WITHHELD_TURNS && pending.checked >= highestMissing) {
      return true;
    }
    pending.withheldTurns = (byte) Math.min(pending.withheldTurns + 1, WITHHELD_TURNS);
    if (pending.withheldTurns == WITHHELD_TURNS && delayed == null) {
      delayed = pending;
    }
    return false;
  }

  /** Returns the transaction for whose sake the leader may wait for payloads before this turn. */
  Optional<PendingTransaction> delayed() {
    return Optional.ofNullable(delayed).filter(it -> turnsUntilWait == 0 && !it.removed);
  }

  /** Records that the leader waits, which it does in every third turn at most. */
  void onWait() {
    turnsUntilWait = WITHHELD_TURNS + 1;
  }
}
