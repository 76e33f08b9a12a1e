package io.hotshot4j.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.HotShotNode;
import io.hotshot4j.api.Receipt;
import io.hotshot4j.api.SubmitResult;
import io.hotshot4j.api.TransactionRefusedException;
import io.hotshot4j.api.app.BlockDraft;
import io.hotshot4j.api.app.BuildContext;
import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.app.ProposedBlock;
import io.hotshot4j.api.app.StateRef;
import io.hotshot4j.api.app.Verdict;
import io.hotshot4j.api.types.Availability;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.Transaction;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A host follows its transactions, and its application gets the states it has computed. */
class ReceiptTest {
  private static final Transaction TRANSFER = Transaction.ofUtf8("transfer");

  private static Receipt receipt(CompletionStage<Receipt> stage) {
    CompletableFuture<Receipt> future = stage.toCompletableFuture();
    Await.until("a receipt", future::isDone);
    return future.join();
  }

  private static <T> T failure(Class<T> type, CompletionStage<Receipt> stage) {
    return assertInstanceOf(
        type, assertThrows(CompletionException.class, () -> receipt(stage)).getCause());
  }

  @Test
  void aReceiptNamesTheBlockOnceItIsApplied() {
    CompletableFuture<DecidedBlock> given = new CompletableFuture<>();
    CompletableFuture<Void> applied = new CompletableFuture<>();
    Ledger slow =
        new Ledger() {
          @Override
          public CompletionStage<Void> onDecide(DecidedBlock block) {
            return !block.transactions().isEmpty() && given.complete(block)
                ? applied
                : super.onDecide(block);
          }
        };
    try (TestNetwork network = TestNetwork.of(2)) {
      HotShotNode node = network.start(0, slow);
      CompletionStage<Receipt> first = node.submitForReceipt(TRANSFER);
      CompletionStage<Receipt> again = node.submitForReceipt(TRANSFER);
      network.start(1);
      Await.until("the decision", given::isDone);
      assertFalse(first.toCompletableFuture().isDone());
      applied.complete(null);
      Optional<BlockHeight> height = Optional.of(given.join().height());
      assertEquals(new Receipt(SubmitResult.ACCEPTED, height), receipt(first));
      assertEquals(new Receipt(SubmitResult.DUPLICATE, height), receipt(again));
      assertEquals(
          new Receipt(SubmitResult.DUPLICATE, Optional.empty()),
          receipt(node.submitForReceipt(TRANSFER)));
    }
  }

  @Test
  void whatThePoolDoesNotTakeIsNotAwaited() {
    try (TestNetwork network = TestNetwork.of(2)) {
      Receipt receipt =
          receipt(network.start(0).submitForReceipt(Transaction.of(Bytes.wrap(new byte[2 << 20]))));
      assertEquals(SubmitResult.TOO_LARGE, receipt.result());
      assertFalse(receipt.isDecided());
    }
  }

  @Test
  void aWithdrawalEmptiesThePoolAndFailsTheReceipt() {
    try (TestNetwork network = TestNetwork.of(2)) {
      HotShotNode node = network.start(0);
      CompletionStage<Receipt> waiting = node.submitForReceipt(TRANSFER);
      node.withdraw(TRANSFER);
      assertFalse(node.isPending(TRANSFER.hash()));
      failure(TransactionRefusedException.class, waiting);
    }
  }

  @Test
  void whoWaitsHearsOfTheEnd() {
    try (TestNetwork network = TestNetwork.of(2)) {
      CompletionStage<Receipt> waiting = network.start(0).submitForReceipt(TRANSFER);
      network.stop(0);
      failure(IllegalStateException.class, waiting);
    }
  }

  @Test
  void whoWaitsHearsOfALaterObjection() {
    Ledger strict =
        new Ledger() {
          @Override
          public CompletionStage<BlockDraft> build(BuildContext context) {
            return CompletableFuture.completedStage(
                BlockDraft.of(Payload.EMPTY, context.parentState()));
          }

          @Override
          public Optional<String> objectionToPending(Transaction transaction) {
            return Optional.of("spent");
          }
        };
    try (TestNetwork network = TestNetwork.of(1)) {
      CompletionStage<Receipt> waiting = network.start(0, strict).submitForReceipt(TRANSFER);
      assertEquals("spent", failure(TransactionRefusedException.class, waiting).getMessage());
    }
  }

  @Test
  void wherePayloadsAreDispersedAReceiptNeedsRetrieval() {
    try (TestNetwork network = TestNetwork.of(4, Availability.committee(2)).startAll()) {
      BlockHeight height =
          receipt(network.start(4).submitForReceipt(TRANSFER)).height().orElseThrow();
      assertEquals(
          Payload.of(List.of(TRANSFER)), network.dispersed(4).payloads.get(height.value()));
      network.with(TestNetwork.OPTIONS.withRetrieval(false));
      failure(UnsupportedOperationException.class, network.start(5).submitForReceipt(TRANSFER));
    }
  }

  /** Names each state by its block, and keeps what it is given. */
  private static final class Stateful extends Ledger {
    final List<DecidedBlock> given = new CopyOnWriteArrayList<>();

    @Override
    public CompletionStage<Verdict> validate(ProposedBlock block) {
      return CompletableFuture.completedStage(
          Verdict.accept(new StateRef(block.parentState().commitment(), block.block())));
    }

    @Override
    public CompletionStage<Void> onDecide(DecidedBlock block) {
      given.add(block);
      return super.onDecide(block);
    }
  }

  @Test
  void aDecidedBlockBringsItsValidatedStateUnlessItIsReplayed() {
    try (TestNetwork network = TestNetwork.of(1)) {
      Stateful first = new Stateful();
      receipt(network.start(0, first).submitForReceipt(TRANSFER));
      network.stop(0);
      first.given.forEach(
          block -> assertEquals(block.block(), block.state().orElseThrow().reference()));
      Stateful second = new Stateful();
      network.start(0, second);
      assertEquals(Optional.empty(), second.given.getFirst().state());
      assertEquals(first.given.getFirst(), second.given.getFirst());
    }
  }

  @Test
  void waitersAreBoundedAndACancelledOneMakesRoom() {
    try (TestNetwork network = TestNetwork.of(2)) {
      HotShotNode node = network.start(0);
      List<CompletionStage<Receipt>> all =
          Stream.generate(() -> node.submitForReceipt(TRANSFER)).limit(65).toList();
      assertEquals(SubmitResult.POOL_FULL, receipt(all.get(64)).result());
      assertTrue(all.get(63).toCompletableFuture().cancel(false));
      assertFalse(node.submitForReceipt(TRANSFER).toCompletableFuture().isDone());
    }
  }
}
