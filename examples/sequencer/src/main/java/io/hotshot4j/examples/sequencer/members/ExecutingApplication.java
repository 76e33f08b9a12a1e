package io.hotshot4j.examples.sequencer.members;

import io.hotshot4j.api.app.Application;
import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.app.ProposedBlock;
import io.hotshot4j.api.app.StateRef;
import io.hotshot4j.api.app.Verdict;
import io.hotshot4j.api.app.VoteContext;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.EpochHistory;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.support.internal.chain.ForwardingApplication;
import java.util.Comparator;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

/**
 * Combines the two applications of a node that executes blocks, such as an EVM node. The executor
 * validates payloads and state commitments, and the archive only stores decided blocks for queries.
 */
public class ExecutingApplication extends ForwardingApplication {
  private final Application executor;
  private final Application archive;

  /**
   * The last block that the executing application had applied at startup. Blocks up to it are
   * replayed only into the query archive, while consensus starts and the executor cannot answer
   * yet.
   */
  private BlockHeight resumed = BlockHeight.GENESIS;

  /** Creates the application. */
  public ExecutingApplication(Application executor, Application archive) {
    super(executor);
    this.archive = archive;
    this.executor = executor;
  }

  @Override
  public void setEpochHistory(EpochHistory epochs) {
    archive.setEpochHistory(epochs);
    executor.setEpochHistory(epochs);
  }

  @Override
  public Hash commit(Payload payload) {
    return archive.commit(payload);
  }

  @Override
  public BlockHeight onStart(BlockHeight lastDecided) {
    BlockHeight archived = archive.onStart(lastDecided);
    resumed = executor.onStart(lastDecided);
    if (!resumed.equals(lastDecided)) {
      throw new IllegalStateException("the executor must resume at the last decided block");
    }
    return archived;
  }

  /**
   * Returns empty, so that no state commitment is checked at startup. The node resumes at the last
   * block archived for queries, and the executed state may be that of a later block.
   */
  @Override
  public Optional<Hash> stateCommitmentAtStart() {
    return Optional.empty();
  }

  @Override
  public CompletionStage<Verdict> validate(ProposedBlock proposed) {
    Block block = proposed.block();
    return block.height().isAfter(resumed)
        ? executor.validate(proposed)
        : CompletableFuture.completedStage(
            Verdict.accept(StateRef.of(block.header().stateCommitment())));
  }

  @Override
  public CompletionStage<Verdict> validateForVote(ProposedBlock proposed, VoteContext vote) {
    return proposed.block().height().isAfter(resumed)
        ? executor.validateForVote(proposed, vote)
        : validate(proposed);
  }

  @Override
  public CompletionStage<Void> onDecide(DecidedBlock block) {
    CompletionStage<Void> archived = archive.onDecide(block);
    if (!block.height().isAfter(resumed)) {
      return archived;
    }
    CompletionStage<Void> executed = executor.onDecide(block);
    // Wait for the archive first, so that its failure is reported even if the executor hangs.
    return archived.thenCompose(_ -> executed);
  }

  @Override
  public Optional<String> unreadyReason() {
    return executor.unreadyReason().or(archive::unreadyReason);
  }

  @Override
  public Optional<BlockHeight> oldestNeededBlock() {
    return Stream.of(executor.oldestNeededBlock(), archive.oldestNeededBlock())
        .flatMap(Optional::stream)
        .min(Comparator.naturalOrder());
  }
}
