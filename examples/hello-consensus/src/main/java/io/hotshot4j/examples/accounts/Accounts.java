package io.hotshot4j.examples.accounts;

import io.hotshot4j.api.app.BlockDraft;
import io.hotshot4j.api.app.BuildContext;
import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.app.ProposedBlock;
import io.hotshot4j.api.app.SnapshotApplication;
import io.hotshot4j.api.app.StateRef;
import io.hotshot4j.api.app.Verdict;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.Transaction;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Accounts that give each other money. They are kept in memory: a restart restores the last
 * snapshot, if there is one, and applies the blocks above it again.
 */
public final class Accounts implements SnapshotApplication {
  /** After the last decided block. Read by any thread, which an immutable value allows. */
  private volatile Book decided;

  private long height;

  /** With what each account has before the first block. */
  public Accounts(Map<String, Long> balances) {
    decided = Book.of(balances);
  }

  /** For {@code Genesis.withInitialState}. */
  public static Hash initialState(Map<String, Long> balances) {
    return Book.of(balances).commitment();
  }

  /** What an account has. */
  public long balance(String name) {
    return decided.balance(name);
  }

  @Override
  public BlockHeight onStart(BlockHeight lastDecided) {
    return new BlockHeight(Math.min(height, lastDecided.value()));
  }

  // snippet:objections
  /**
   * Refuses what can never be valid, or drops it if it is in the pool already. A transfer that
   * lacks money or comes before its turn may wait.
   */
  @Override
  public Optional<String> objectionTo(Transaction transaction) {
    Optional<Transfer> transfer = Transfer.of(transaction);
    return transfer.isEmpty()
        ? Optional.of("a transfer reads like: alice 1 bob 70")
        : decided.objectionTo(transfer.get());
  }

  /** Whoever pays: one account's transfers that wait do not fill the pool. */
  @Override
  public long quotaKey(Transaction transaction) {
    return Transfer.of(transaction)
        .map(transfer -> 1 + Integer.toUnsignedLong(transfer.from().hashCode()))
        .orElse(0L);
  }

  // end:objections

  @Override
  public CompletionStage<BlockDraft> build(BuildContext context) {
    Book book = book(context.parentState());
    List<Transaction> taken = new ArrayList<>();
    for (Transaction transaction : context.pending()) {
      Optional<Book> after = Transfer.of(transaction).flatMap(book::after);
      if (after.isPresent()) {
        book = after.get();
        taken.add(transaction);
      }
    }
    return CompletableFuture.completedStage(
        new BlockDraft(Payload.of(taken), book.commitment(), Bytes.EMPTY));
  }

  @Override
  public CompletionStage<Verdict> validate(ProposedBlock block) {
    Book book = book(block.parentState());
    for (Transaction transaction : block.payload().transactions()) {
      Optional<Book> after = Transfer.of(transaction).flatMap(book::after);
      if (after.isEmpty()) {
        return CompletableFuture.completedStage(Verdict.reject("it has a transfer that fails"));
      }
      book = after.get();
    }
    return CompletableFuture.completedStage(Verdict.accept(new StateRef(book.commitment(), book)));
  }

  // snippet:decide
  @Override
  public CompletionStage<Void> onDecide(DecidedBlock block) {
    if (block.height().value() > height) { // After a crash the last one may come again.
      decided = block.state().map(this::book).orElseGet(() -> execute(block));
      height = block.height().value();
    }
    return CompletableFuture.completedStage(null);
  }

  // end:decide

  private Book execute(DecidedBlock block) {
    Book book = decided;
    for (Transaction transaction : block.transactions()) {
      book = Transfer.of(transaction).flatMap(book::after).orElseThrow();
    }
    return book;
  }

  // snippet:snapshots
  @Override
  public CompletionStage<Bytes> snapshot(DecidedBlock at) {
    return CompletableFuture.completedStage(decided.encoded());
  }

  /** The bytes may come from a faulty peer: decode them, compare, and only then replace. */
  @Override
  public CompletionStage<Hash> restore(Block at, Bytes snapshot) {
    try {
      Book offered = Book.decode(snapshot);
      Hash commitment = offered.commitment();
      if (commitment.equals(at.header().stateCommitment())) {
        decided = offered;
        height = at.height().value();
      }
      return CompletableFuture.completedStage(commitment);
    } catch (DecodeException e) {
      return CompletableFuture.failedStage(e);
    }
  }

  // end:snapshots

  @Override
  public String toString() {
    return decided.toString();
  }

  /** After a restart the engine knows the decided state by its commitment only. */
  private Book book(StateRef state) {
    return state.reference() instanceof Book known ? known : decided;
  }
}
