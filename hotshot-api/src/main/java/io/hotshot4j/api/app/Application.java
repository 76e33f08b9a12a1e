package io.hotshot4j.api.app;

import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.Transaction;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** The replicated state machine. Threads and requirements A1 to A6: see the package. */
public interface Application {
  /**
   * First call, unless a snapshot is restored before. Blocks above the height returned here are
   * given to {@link #onDecide} again. Called once more if a snapshot is restored after that because
   * the one in the storage is damaged.
   *
   * @param lastDecided the highest height the node's storage holds
   * @return the highest height whose effects this application has kept, at most {@code lastDecided}
   */
  default BlockHeight onStart(BlockHeight lastDecided) {
    return BlockHeight.GENESIS;
  }

  /**
   * Commitment to a payload. A pure function, called by several threads at once; every member must
   * compute the same.
   */
  default Hash commit(Payload payload) {
    return payload.merkleRoot();
  }

  /**
   * Whose quota in this node's pool a submitted transaction counts against, as a number: that of a
   * sender or a namespace, for instance. Those of one number take at most three times the room that
   * is left, so that a flood by one leaves room for the others. 0 stands for nobody in particular,
   * whom only the pool as a whole bounds; so it is for all by default.
   *
   * <p>A pure and quick function of the transaction, which nobody has checked yet; called by the
   * threads that submit. What it throws, they get.
   */
  default long quotaKey(Transaction transaction) {
    return sharer(transaction);
  }

  /**
   * The former name of {@link #quotaKey}, which asks this unless it is overridden.
   *
   * @deprecated override {@link #quotaKey}
   */
  @Deprecated
  default long sharer(Transaction transaction) {
    return 0;
  }

  /**
   * Why a transaction can be in no block from now on, if that is so: then the pool does not take
   * it. Asked about what clients submit, who get the reason in a {@link
   * io.hotshot4j.api.TransactionRefusedException}, and about what other nodes forward. By default
   * there is no objection to anything.
   *
   * <p>Object only to what stays invalid whatever is decided next (A6): what cannot be read, a
   * wrong signature, a number that is used up. A transaction that lacks money or comes before its
   * turn may become valid; let it in, and it waits.
   *
   * <p>Called after {@link #onStart}, by several threads at once and while {@link #onDecide} runs,
   * so the state it looks at has to be safe for that. Submissions and messages wait for it: be
   * quick. If it throws, the transaction is not taken and whoever submits it gets the exception.
   */
  default Optional<String> objectionTo(Transaction transaction) {
    return Optional.empty();
  }

  /**
   * The same question about a transaction in the pool that a leader had and did not take. If there
   * is a reason the pool drops the transaction for good, and a client that waits for a receipt gets
   * the reason. If there is none it stays, and the question comes again after each decided block.
   * By default the answer is that of {@link #objectionTo}; leave out here what cannot have changed,
   * such as signatures.
   *
   * <p>Called on the application's thread. Judge by the state after the last decided block, never
   * by that of an undecided one. If it throws, the transaction stays.
   */
  default Optional<String> objectionToPending(Transaction transaction) {
    return objectionTo(transaction);
  }

  /**
   * Makes a block, on the leader only. If the stage fails or is late the leader proposes an empty
   * payload on an unchanged state instead; an application that cannot accept that skips its turn.
   *
   * <p>Pending transactions that are passed over are offered again, behind all others, until there
   * is an {@linkplain #objectionToPending objection} to them. If they led to an empty block, no
   * further one is made for their sake before other transactions are decided.
   */
  default CompletionStage<BlockDraft> build(BuildContext context) {
    return CompletableFuture.completedStage(
        BlockDraft.of(Payload.of(context.pending()), context.parentState()));
  }

  /**
   * Checks a block (A1). If the stage fails the error is reported, the block is not voted for, and
   * unless it is decided meanwhile the same is asked again, after 1, 2, 4 ... 32 s.
   */
  CompletionStage<Verdict> validate(ProposedBlock block);

  /**
   * Applies a block: the decided chain, ascending, without gaps, each awaited before the next (A4).
   * If it throws or the stage fails, the node stops.
   */
  CompletionStage<Void> onDecide(DecidedBlock block);
}
