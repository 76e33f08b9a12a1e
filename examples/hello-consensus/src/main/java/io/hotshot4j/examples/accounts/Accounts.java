package io.hotshot4j.examples.accounts;

import io.hotshot4j.api.app.BlockDraft;
import io.hotshot4j.api.app.BlockStamp;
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
 * An application that transfers money between accounts. Its state is in memory: after a restart,
 * the node restores the latest snapshot, if there is one, and replays the later blocks.
 */
public final class Accounts implements SnapshotApplication {
  /** The state after the last decided block. It is immutable, so any thread can read it. */
  private volatile Book decided;

  private long height;

  /** Creates the application with the given initial balances. */
  public Accounts(Map<String, Long> balances) {
    decided = Book.of(balances);
  }

  /** Returns the state commitment to pass to {@code Genesis.withInitialState}. */
  public static Hash initialState(Map<String, Long> balances) {
    return Book.of(balances).commitment();
  }

  /** Returns the balance of an account, or 0 if the account does not exist. */
  public long balance(String name) {
    return decided.balance(name);
  }

  @Override
  public BlockHeight onStart(BlockHeight lastDecided) {
    return new BlockHeight(height);
  }

  /** Lets the node refuse a state that does not belong to its chain. */
  @Override
  public Optional<Hash> stateCommitmentAtStart() {
    return Optional.of(decided.commitment());
  }

  // snippet:objections
  /**
   * Rejects a transaction that can never become valid, or evicts it if it is already in the pool. A
   * transfer with insufficient funds or a future sequence number may still succeed, so it stays.
   */
  @Override
  public Optional<String> objectionTo(Transaction transaction) {
    Optional<Transfer> transfer = Transfer.of(transaction);
    return transfer.isEmpty()
        ? Optional.of("malformed transfer; expected a text such as 'alice 1 bob 70'")
        : decided.objectionTo(transfer.get());
  }

  /** Charges each transfer to its sender's quota, so that one account cannot fill the pool. */
  @Override
  public long quotaKey(Transaction transaction) {
    return Transfer.of(transaction)
        .map(transfer -> 1 + Integer.toUnsignedLong(transfer.from().hashCode()))
        .orElse(0L);
  }

  // end:objections

  // snippet:build
  @Override
  public CompletionStage<BlockDraft> build(BuildContext context, BlockStamp stamp) {
    long end = System.nanoTime() + stamp.targetTime().toNanos();
    Book book = book(context.parentState());
    List<Transaction> taken = new ArrayList<>();
    for (Transaction transaction : context.pending()) {
      try {
        Optional<Book> after = book.after(Transfer.of(transaction).orElseThrow());
        if (after.isPresent()) { // Otherwise it cannot run yet, for example with an early nonce.
          book = after.get();
          taken.add(transaction);
        }
      } catch (RuntimeException e) {
        stamp.reportFailure(transaction, e);
      }
      if (!taken.isEmpty() && System.nanoTime() - end >= 0) {
        break;
      }
    }
    return CompletableFuture.completedStage(
        new BlockDraft(Payload.of(taken), book.commitment(), Bytes.EMPTY));
  }

  // end:build

  // snippet:validate
  @Override
  public CompletionStage<Verdict> validate(ProposedBlock block) {
    Book book = book(block.parentState());
    for (Transaction transaction : block.payload().transactions()) {
      Optional<Book> after = Transfer.of(transaction).flatMap(book::after);
      if (after.isEmpty()) {
        return CompletableFuture.completedStage(Verdict.reject("a transfer is invalid"));
      }
      book = after.get();
    }
    return CompletableFuture.completedStage(Verdict.accept(new StateRef(book.commitment(), book)));
  }

  // end:validate

  // snippet:decide
  @Override
  public CompletionStage<Void> onDecide(DecidedBlock block) {
    if (block.height().value() > height) { // After a crash, the last block may be repeated.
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

  /** Lets the node check its own snapshot before it prunes the blocks below. */
  @Override
  public Optional<Hash> snapshotCommitment(Block at, Bytes snapshot) throws DecodeException {
    return Optional.of(Book.decode(snapshot).commitment());
  }

  /** The snapshot may come from a faulty peer, so verify it before replacing the state. */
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

  /** Resolves a state reference. After a restart, the decided state has only a commitment. */
  private Book book(StateRef state) {
    return state.reference() instanceof Book known ? known : decided;
  }
}
