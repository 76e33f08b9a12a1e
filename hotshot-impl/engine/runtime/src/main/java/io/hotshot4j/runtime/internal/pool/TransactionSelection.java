package io.hotshot4j.runtime.internal.pool;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.api.types.View;
import io.hotshot4j.runtime.internal.pool.SuspectTransactions.Group;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongPredicate;

/** Chooses the pending transactions for this leader's next block. Guarded by the pool. */
final class TransactionSelection {
  private final MissingPayloadRule missingPayloads = new MissingPayloadRule();
  private final PendingTransactions pending;
  private final UndecidedBlockTransactions undecided;
  private final DecidedTransactions chain;
  private final UnretrievedPayloads unseen;
  private final AdaptivePayloadLimit window;
  private final SuspectTransactions suspects;
  private final ForwardQueue forwards;

  TransactionSelection(
      PendingTransactions pending,
      UndecidedBlockTransactions undecided,
      DecidedTransactions chain,
      UnretrievedPayloads unseen,
      AdaptivePayloadLimit window,
      SuspectTransactions suspects,
      ForwardQueue forwards) {
    this.pending = pending;
    this.undecided = undecided;
    this.chain = chain;
    this.unseen = unseen;
    this.window = window;
    this.suspects = suspects;
    this.forwards = forwards;
  }

  List<Transaction> select(
      View view, Block parent, int maxCount, int maxPayloadBytes, boolean seesPayloads) {
    List<UndecidedBlockTransactions.Node> ancestors = undecided.ancestors(parent, chain.height());
    long highestMissing = highestMissing(parent);
    missingPayloads.onTurn(
        highestMissing, seesPayloads, undecided.areTracked(parent, chain.height()));
    if (highestMissing > 0 && !seesPayloads && !unseen.isRetrieving()) {
      // This node would never find out whether the forwarded transactions are decided.
      pending.all().stream().filter(each -> !pending.isOwn(each)).toList().forEach(pending::remove);
    }
    List<Transaction> selected = new ArrayList<>(Math.min(maxCount, pending.proposable()));
    int room = maxPayloadBytes - 4;
    int windowBytes = window.bytes();
    int minTransactions = window.minTransactions();
    long wanted = window.wantedBytes();
    int count = 0;
    for (PendingTransaction each : pending.inOrder()) {
      if (count >= maxCount || room < 5 || (wanted <= 0 && count >= minTransactions)) {
        break;
      }
      Group group = suspects.groupOf(each.transaction);
      int length = group == Group.FRESH ? Payload.encodedLength(each.transaction) : 0;
      if (group != Group.FRESH) {
        pending.markInVain(each);
      }
      if (group != null
          && length <= room
          && !(pending.isOwn(each)
              && count + 1 >= minTransactions
              && forwards.leavesToForwarding(each, view, windowBytes))
          && !UndecidedBlockTransactions.isIn(ancestors, each)
          && missingPayloads.admit(each)) {
        each.checked = each.forwards == 0 ? chain.height() : each.checked;
        forwards.onSelected(each, view);
        selected.add(each.transaction);
        count += group == Group.FRESH ? 1 : 0;
        room -= length;
        wanted -= length;
      }
    }
    pending.publishCount();
    return selected;
  }

  private long highestMissing(Block parent) {
    return undecided.areSeen(parent, chain.height()) ? unseen.highest() : Long.MAX_VALUE;
  }

  /** Begins a wait, which other threads test through {@code hasPayloadsAbove}. */
  Optional<PayloadWait> beginWait(Block parent, LongPredicate hasPayloadsAbove) {
    Optional<PayloadWait> wait =
        missingPayloads
            .delayed()
            .map(delayed -> delayed.checked)
            .filter(checked -> lacksPayload(parent, checked) && unseen.areExpectedSoon(checked))
            .map(checked ->
                new PayloadWait(
                    undecided.unseen(parent, chain.height()),
                    () -> hasPayloadsAbove.test(checked)));
    wait.ifPresent(_ -> missingPayloads.onWait());
    return wait;
  }

  boolean lacksPayload(Block parent, long above) {
    return highestMissing(parent) > above;
  }

  /**
   * Returns whether the whole pool fits in the next block and in the payload window, this leader's
   * adaptive size limit. Transactions in undecided blocks do not count against the window; under
   * load they alone would exceed it.
   */
  boolean fitsNextBlock(int maxCount, int maxPayloadBytes) {
    long encoded = pending.bytes() + 4L * (pending.size() + 1);
    if (pending.size() > maxCount || encoded > maxPayloadBytes) {
      return false;
    }
    long room = window.wantedBytes();
    if (encoded > room) {
      for (PendingTransaction each : pending.all()) {
        room -= each.inBlocks == 0 ? Payload.encodedLength(each.transaction) : 0;
      }
    }
    return room >= 0;
  }

  /** Returns the skipped transactions. Those after the last used one merely did not fit. */
  static List<Hash> skipped(List<Transaction> selected, Set<Hash> used) {
    List<Hash> sinceLast = new ArrayList<>();
    List<Hash> skipped = new ArrayList<>();
    for (Transaction each : selected) {
      if (used.contains(each.hash())) {
        skipped.addAll(sinceLast);
        sinceLast.clear();
      } else {
        sinceLast.add(each.hash());
      }
    }
    return sinceLast.size() == selected.size() ? sinceLast : skipped;
  }
}
