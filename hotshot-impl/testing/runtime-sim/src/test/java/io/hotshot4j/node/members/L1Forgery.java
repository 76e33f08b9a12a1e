package io.hotshot4j.node.members;

import io.hotshot4j.api.app.BlockDraft;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.l1.L1Batch;
import io.hotshot4j.l1.L1Entry;
import io.hotshot4j.l1.L1Message;
import io.hotshot4j.l1.L1Position;
import io.hotshot4j.light.NamespacedTransaction;
import io.hotshot4j.sim.kit.Dice;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** The ways in which a faulty leader alters a block whose entry is valid. */
public enum L1Forgery {
  OMIT_ENTRY,
  HIDE_POSITION,
  ADVANCE_POSITION,
  REPLAY,
  SKIP,
  ALTER_MESSAGE,
  REORDER_MESSAGES,
  FEW_SIGNERS,
  SECOND_ENTRY,
  OMIT_COPY,
  ALTER_COPY,
  REORDER_COPIES,
  PRECEDE_COPIES;

  /** Returns a draft that is consistent in all other respects. It may happen to be valid. */
  public BlockDraft apply(
      BlockDraft draft, L1Entry entry, SimulatedInbox inbox, Committee committee, Dice dice) {
    L1Batch batch = entry.batch();
    List<L1Message> messages = new ArrayList<>(batch.messages());
    List<Transaction> all = new ArrayList<>(ExpandedL1Entry.of(entry).transactions());
    L1Position position = batch.position();
    Bytes prefix = position.headerPrefix();
    Transaction other = new NamespacedTransaction(7, Bytes.ofUtf8("forged")).toTransaction();
    switch (this) {
      case OMIT_ENTRY -> all.removeFirst();
      case HIDE_POSITION -> prefix = Bytes.EMPTY;
      case ADVANCE_POSITION ->
          prefix = new L1Position(batch.inbox(), batch.block(), position.next() + 1).headerPrefix();
      case REPLAY -> {
        return with(
            draft, inbox.signed(dice.pick(inbox.issued).batch(), committee, committee.quorum()));
      }
      case SKIP -> {
        long first = Math.min(batch.first() + 1, inbox.messages.size());
        return with(draft, inbox.signed(inbox.batch(first), committee, committee.quorum()));
      }
      case FEW_SIGNERS -> {
        return with(draft, inbox.signed(batch, committee, committee.oneHonest()));
      }
      case ALTER_MESSAGE, REORDER_MESSAGES -> {
        for (int i = 0; i < messages.size(); i++) {
          L1Message from =
              batch.messages().get(this == ALTER_MESSAGE ? i : messages.size() - 1 - i);
          Bytes data = this == ALTER_MESSAGE ? Bytes.ofUtf8("forged") : from.data();
          messages.set(
              i, new L1Message(batch.first() + i, from.sender(), from.namespace(), 0, data));
        }
        L1Batch altered = new L1Batch(batch.inbox(), batch.block(), batch.first(), messages);
        return with(draft, new L1Entry(altered, entry.signatures()));
      }
      case SECOND_ENTRY -> all.add(entry.toTransaction());
      case OMIT_COPY -> all.removeLast();
      case ALTER_COPY -> all.set(all.size() - 1, other);
      case REORDER_COPIES -> Collections.reverse(all);
      case PRECEDE_COPIES -> all.add(0, other);
    }
    return with(draft, prefix, all);
  }

  /** Returns a valid draft with nothing but an entry and its copies. */
  public static BlockDraft with(BlockDraft draft, L1Entry entry) {
    return with(
        draft, entry.batch().position().headerPrefix(), ExpandedL1Entry.of(entry).transactions());
  }

  private static BlockDraft with(BlockDraft draft, Bytes prefix, List<Transaction> all) {
    return new BlockDraft(
        new ExpandedL1Entry(all).addedTo(Payload.EMPTY),
        draft.stateCommitment(),
        ChainFormat.concat(prefix, L1Position.afterPrefix(draft.header())));
  }
}
