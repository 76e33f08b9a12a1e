package io.hotshot4j.runtimesim.l1state;

import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.l1.L1Batch;
import io.hotshot4j.l1.L1Entry;
import io.hotshot4j.l1.L1Message;
import io.hotshot4j.state.internal.app.LocalInbox;
import io.hotshot4j.state.internal.wire.EntryForm;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** What a faulty leader does with entries. */
enum Misdeed {
  OMIT,
  REPLAY,
  ALTER,
  REORDER,
  DROP_A_MESSAGE,
  SKIP_A_BATCH,
  STAND_STILL,
  TOO_FEW_SIGNERS,
  FORMER_SIGNERS,
  TWICE,
  AFTER_A_REQUEST,
  IN_AN_ENDING_BLOCK;

  /**
   * What the leader has.
   *
   * @param due the entry that an honest leader would propose
   * @param decided an earlier entry
   * @param other the committee of another epoch
   */
  record Means(
      LocalInbox inbox,
      L1Entry due,
      L1Entry decided,
      Committee current,
      Committee other,
      Transaction request) {}

  /** Returns the block's transactions. All but those of {@link #OMIT} make it invalid. */
  List<Transaction> commit(Means it) {
    L1Batch batch = it.due().batch();
    L1Batch last = it.decided().batch();
    Transaction valid = EntryForm.encode(it.due());
    List<L1Message> messages = batch.messages();
    return switch (this) {
      case OMIT -> List.of();
      case REPLAY -> only(it.inbox().signed(last, it.current()));
      case ALTER ->
          with(
              it,
              Stream.concat(Stream.of(invented(messages.get(0))), messages.stream().skip(1))
                  .toList());
      case REORDER ->
          with(
              it,
              IntStream.range(0, messages.size())
                  .mapToObj(i -> messages.get((i + 1) % messages.size()))
                  .toList());
      case DROP_A_MESSAGE -> with(it, messages.subList(1, messages.size()));
      case SKIP_A_BATCH ->
          signed(it, new L1Batch(batch.inbox(), batch.block(), batch.position().next(), List.of()));
      case STAND_STILL ->
          signed(it, new L1Batch(batch.inbox(), last.block(), batch.first(), List.of()));
      case TOO_FEW_SIGNERS -> only(new L1Entry(batch, it.due().signatures().headMap(2)));
      case FORMER_SIGNERS -> only(it.inbox().signed(batch, it.other()));
      case TWICE -> List.of(valid, valid);
      case AFTER_A_REQUEST -> List.of(it.request(), valid);
      case IN_AN_ENDING_BLOCK -> List.of(valid);
    };
  }

  private static L1Message invented(L1Message real) {
    return new L1Message(real.index(), real.sender(), real.namespace(), 1, real.data());
  }

  /** Keeps the signatures, and replaces the messages. */
  private static List<Transaction> with(Means it, List<L1Message> content) {
    L1Batch batch = it.due().batch();
    List<L1Message> numbered = new ArrayList<>();
    for (L1Message each : content) {
      numbered.add(
          new L1Message(
              batch.first() + numbered.size(),
              each.sender(),
              each.namespace(),
              each.gwei(),
              each.data()));
    }
    return only(
        new L1Entry(
            new L1Batch(batch.inbox(), batch.block(), batch.first(), numbered),
            it.due().signatures()));
  }

  private static List<Transaction> signed(Means it, L1Batch batch) {
    return only(it.inbox().signed(batch, it.current()));
  }

  private static List<Transaction> only(L1Entry entry) {
    return List.of(EntryForm.encode(entry));
  }
}
