package io.hotshot4j.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.SubmitResult;
import io.hotshot4j.api.app.BlockDraft;
import io.hotshot4j.api.app.BuildContext;
import io.hotshot4j.api.types.Availability;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.Transaction;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Blocks are decided by their headers, so a faulty leader gets payloads decided that the
 * application has no use for.
 */
class UncountedPayloadTest {
  private static final int LIAR = 3;
  private static final int MAX_ROUNDS = 500;

  /** Takes transactions in alphabetical order only. */
  private static class Alphabetical extends DispersedLedger {
    final AtomicInteger uncounted = new AtomicInteger();

    static List<Transaction> sorted(List<Transaction> transactions) {
      return transactions.stream().sorted(Comparator.comparing(Transaction::utf8)).toList();
    }

    @Override
    public CompletionStage<BlockDraft> build(BuildContext context) {
      return super.build(context)
          .thenApply(draft ->
              BlockDraft.of(
                  Payload.of(sorted(draft.payload().transactions())), context.parentState()));
    }

    @Override
    public Payload effective(Payload payload) {
      return payload.transactions().equals(sorted(payload.transactions()))
          ? payload
          : Payload.EMPTY;
    }

    @Override
    public CompletionStage<Void> onPayload(BlockHeight at, Payload payload) {
      uncounted.addAndGet(
          payload.transactions().isEmpty() && counts.getOrDefault(at.value(), 0) > 0 ? 1 : 0);
      return super.onPayload(at, payload);
    }
  }

  private static final class Reversing extends Alphabetical {
    @Override
    public CompletionStage<BlockDraft> build(BuildContext context) {
      return super.build(context)
          .thenApply(draft -> {
            List<Transaction> reversed = new ArrayList<>(draft.payload().transactions());
            Collections.reverse(reversed);
            return BlockDraft.of(Payload.of(reversed), context.parentState());
          });
    }
  }

  @Test
  @Tag("slow")
  void whatDoesNotCountIsDecidedLater() {
    try (TestNetwork network = TestNetwork.of(4, Availability.committee(4))) {
      Alphabetical seen = new Alphabetical();
      network.dispersedLedgers.put(0, seen);
      network.dispersedLedgers.put(1, new Alphabetical());
      network.dispersedLedgers.put(2, new Alphabetical());
      network.dispersedLedgers.put(LIAR, new Reversing());
      network.startAll();
      List<String> submitted = new ArrayList<>();
      for (int round = 0; seen.uncounted.get() < 2; round++) {
        assertTrue(round < MAX_ROUNDS, "the faulty leader never got its way");
        submitted.addAll(network.submit(0, round + " of round ", 5));
        Await.until(
            () -> submitted + " decided, " + network,
            () -> seen.transactions().containsAll(submitted));
      }
    }
  }

  /** The new pool learns from the log what is decided. */
  @Test
  void afterARestartItIsStillNotDecided() {
    try (TestNetwork network = TestNetwork.of(4, Availability.committee(4)).startAll()) {
      network.submit(0, "counts ", 1);
      Await.until(
          () -> "decided alone, " + network,
          () -> network.dispersed(0).transactions().contains("counts 0"));
      network.submit(0, "ignored ", 1);
      Await.until(
          () -> "decided, " + network,
          () -> network.dispersed(0).transactions().contains("ignored 0"));
      network.stop(0);
      network.dispersedLedgers.put(
          0,
          new DispersedLedger() {
            @Override
            public Payload effective(Payload payload) {
              return payload.transactions().contains(Transaction.ofUtf8("ignored 0"))
                  ? Payload.EMPTY
                  : payload;
            }
          });
      network.start(0);
      assertEquals(SubmitResult.ACCEPTED, submit(network, "ignored 0"));
      assertEquals(SubmitResult.DUPLICATE, submit(network, "counts 0"));
    }
  }

  private static SubmitResult submit(TestNetwork network, String transaction) {
    return network.node(0).submit(Transaction.ofUtf8(transaction)).toCompletableFuture().join();
  }
}
