package io.hotshot4j.examples.sequencer.members;

import io.hotshot4j.api.app.Application;
import io.hotshot4j.api.app.BlockDraft;
import io.hotshot4j.api.app.BlockStamp;
import io.hotshot4j.api.app.BuildContext;
import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.app.ProposedBlock;
import io.hotshot4j.api.app.StateRef;
import io.hotshot4j.api.app.Verdict;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.ProposerSchedule;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.query.store.SequencerApplication;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * The application of a node that executes blocks. The executor judges payloads and state
 * commitments, and the sequencer's application only archives the decided blocks.
 */
public final class ExecutingMembersApplication extends MembersApplication {
  private final Application executor;

  /**
   * Where the executor has resumed. Blocks up to there are replayed for the archive only, during
   * the engine's start, when the executor cannot answer yet.
   */
  private BlockHeight resumed = BlockHeight.GENESIS;

  /** Creates the application. */
  public ExecutingMembersApplication(
      Genesis genesis,
      Application executor,
      SequencerApplication archive,
      StoredMembers stored,
      Members members) {
    super(genesis, archive, stored, members);
    this.executor = executor;
  }

  @Override
  public void setProposerSchedule(ProposerSchedule proposers) {
    executor.setProposerSchedule(proposers);
  }

  @Override
  public BlockHeight onStart(BlockHeight lastDecided) {
    // First, because the executor may ask for the members.
    BlockHeight archived = super.onStart(lastDecided);
    resumed = executor.onStart(lastDecided);
    if (!resumed.equals(lastDecided)) {
      throw new IllegalStateException("the executor must resume at the last decided block");
    }
    return archived;
  }

  @Override
  CompletionStage<BlockDraft> draft(BuildContext context, BlockStamp stamp) {
    return executor.build(context, stamp);
  }

  @Override
  public CompletionStage<Verdict> validate(ProposedBlock proposed) {
    Block block = proposed.block();
    MembersState after;
    try {
      // Here and not after the execution, which ends on another thread.
      after = membersAfter(block, proposed.parentState(), parent -> parent.validateExecuted(block));
    } catch (ChangeException e) {
      return CompletableFuture.completedStage(Verdict.reject(String.valueOf(e.getMessage())));
    }
    if (!block.height().isAfter(resumed)) {
      StateRef decided = StateRef.of(block.header().stateCommitment());
      return CompletableFuture.completedStage(Verdict.accept(combined(decided, after)));
    }
    return executor
        .validate(new ProposedBlock(block, proposed.payload(), innerOf(proposed.parentState())))
        .thenApply(
            verdict ->
                verdict instanceof Verdict.Accepted accepted
                    ? Verdict.accept(combined(accepted.state(), after))
                    : verdict);
  }

  @Override
  public CompletionStage<Void> onDecide(DecidedBlock block) {
    CompletionStage<Void> archived = super.onDecide(block);
    if (!block.height().isAfter(resumed)) {
      return archived;
    }
    CompletionStage<Void> executed =
        executor.onDecide(
            new DecidedBlock(
                block.block(),
                block.payload(),
                block.proof(),
                block.state().map(MembersApplication::innerOf)));
    // A failure of the archive must not wait for the executor, which may take for ever.
    return archived.thenCompose(done -> executed);
  }

  @Override
  public Optional<String> unreadyReason() {
    return executor.unreadyReason().or(super::unreadyReason);
  }

  @Override
  public long quotaKey(Transaction transaction) {
    return executor.quotaKey(transaction);
  }

  @Override
  public Optional<String> objectionTo(Transaction transaction) {
    return executor.objectionTo(transaction);
  }

  @Override
  public Optional<String> objectionToPending(Transaction transaction) {
    return executor.objectionToPending(transaction);
  }
}
