package io.hotshot4j.runtime.internal.pool;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.View;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What the pool knows of the decided chain. It removes the pending transactions that are decided,
 * and those that a block which the pool will never see may contain. Guarded by the pool.
 */
final class DecidedTransactions {
  /**
   * The interval, in consecutive empty blocks, of the check for stale forwarded transactions. One
   * that is still waiting at its second check no longer counts as proposable, and so stops causing
   * blocks.
   */
  private static final int RECHECK_BLOCKS = 16;

  private final PendingTransactions pending;
  private final UndecidedBlockTransactions undecided;
  private final UnretrievedPayloads unseen;
  private final SuspectTransactions suspects;
  private final ForwardQueue forwards;
  private final DuplicateFilter recent;
  private final TransactionsInDoubt inDoubt;
  private final boolean isDispersed;
  private long decidedHeight;
  private int emptyBlocks;

  /** A lower bound for the checked heights of the pending transactions. */
  private long lowestChecked = PendingTransaction.UNSENT;

  DecidedTransactions(
      PendingTransactions pending,
      UndecidedBlockTransactions undecided,
      UnretrievedPayloads unseen,
      SuspectTransactions suspects,
      ForwardQueue forwards,
      DuplicateFilter recent,
      TransactionsInDoubt inDoubt,
      boolean isDispersed) {
    this.pending = pending;
    this.undecided = undecided;
    this.unseen = unseen;
    this.suspects = suspects;
    this.forwards = forwards;
    this.recent = recent;
    this.inDoubt = inDoubt;
    this.isDispersed = isDispersed;
  }

  long height() {
    return decidedHeight;
  }

  /** Records that a transaction with this checked height enters the pool. */
  void onAdded(long checked) {
    lowestChecked = Math.min(lowestChecked, Math.min(checked, decidedHeight));
  }

  /**
   * Records the next decided block, and returns the height up to which payloads are given up, or 0.
   */
  long onDecided(Block block, @Nullable Payload payload) {
    decidedHeight = block.height().value();
    if (payload == null) {
      unseen.add(decidedHeight);
    }
    onPayload(block, payload == null ? Payload.EMPTY : payload);
    return unseen.onDecision();
  }

  void onPayload(Block block, Payload payload) {
    recent.add(block.height().value(), payload.transactions());
    settle(block.view(), payload);
  }

  List<Hash> dropUncheckedAt(long height) {
    decidedHeight = Math.max(decidedHeight, height);
    recent.raiseHorizon(height);
    unseen.forgetUpTo(height);
    if (height <= lowestChecked) {
      return List.of();
    }
    List<Hash> dropped = new ArrayList<>();
    lowestChecked = decidedHeight;
    for (PendingTransaction each : List.copyOf(pending.all())) {
      if (each.checked >= height) {
        lowestChecked = Math.min(lowestChecked, each.checked);
        continue;
      }
      pending.remove(each);
      if (pending.isOwn(each)) {
        dropped.add(each.transaction.hash());
      }
    }
    dropped.forEach(inDoubt::add);
    return dropped;
  }

  /**
   * Removes the transactions of a decided payload from the pool, and stops tracking the blocks up
   * to its view, which are now decided or abandoned.
   */
  void settle(View view, Payload decided) {
    List<UndecidedBlockTransactions.Node> over = undecided.removeUpTo(view);
    suspects.onDecided(decided.transactions());
    if (pending.hasOfferedInVain() && !decided.transactions().isEmpty()) {
      pending.clearInVain(); // The new state may make a skipped transaction valid.
    }
    for (PendingTransaction known : pending.decidedBy(decided, over)) {
      if (!known.removed) {
        pending.remove(known);
        known.span.end();
      }
    }
    over.forEach(pending::release);
    if (!decided.transactions().isEmpty()) { // An empty payload may stand for a missing one.
      forwards.onProposed(view);
      forwards.onMissed(view);
      emptyBlocks = 0;
    } else if (++emptyBlocks % RECHECK_BLOCKS == 0) {
      // Stop counting long-waiting forwarded transactions as proposable, so that they cause no more
      // empty blocks. A member whose own views fail never learns that leaders skip them, whereas
      // their sender does.
      pending.all().stream()
          .filter(each -> !pending.isOwn(each) && each.hasWaitedBefore())
          .forEach(pending::markInVain);
    }
    pending.publishCount();
  }

  void remember(BlockHeight height, @Nullable Payload payload) {
    decidedHeight = Math.max(decidedHeight, height.value());
    if (payload != null) {
      recent.add(height.value(), payload.transactions());
    } else if (isDispersed) {
      unseen.add(height.value());
    } else {
      recent.raiseHorizon(height.value());
    }
  }
}
