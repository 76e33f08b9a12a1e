package io.hotshot4j.runtime.internal.application;

import io.hotshot4j.api.app.Application;
import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.app.ProposedBlock;
import io.hotshot4j.api.app.StateRef;
import io.hotshot4j.api.app.Verdict;
import io.hotshot4j.api.app.VoteContext;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.runtime.internal.lane.CompletionStages;
import io.hotshot4j.runtime.internal.lane.Lane;
import io.hotshot4j.runtime.internal.snapshot.SnapshotManager;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * The {@link BlockExecutionStrategy} for networks in which every node has every payload. The
 * application gets whole blocks, and may provide snapshots.
 *
 * @param lane the lane that it is called on
 * @param preparations precede each validation
 */
public record FullReplicationBlockExecution(
    Application application,
    SnapshotManager snapshots,
    ApplicationStatesByBlock states,
    Lane lane,
    Optional<PreValidationTaskRunner> preparations)
    implements BlockExecutionStrategy {
  @Override
  public CompletionStage<Verdict> validate(Block block, Payload payload, StateRef parentState) {
    return prepared(
        payload,
        () -> false,
        () -> application.validate(new ProposedBlock(block, payload, parentState)));
  }

  @Override
  public CompletionStage<Verdict> validateForVote(
      Block block, Payload payload, StateRef parentState, VoteContext vote) {
    return prepared(
        payload,
        vote::isOver,
        () -> application.validateForVote(new ProposedBlock(block, payload, parentState), vote));
  }

  private CompletionStage<Verdict> prepared(
      Payload payload, BooleanSupplier isOver, Supplier<CompletionStage<Verdict>> validation) {
    return preparations.isEmpty()
        ? validation.get()
        : preparations.get().prepare(payload, isOver).thenCompose(_ -> validation.get());
  }

  @Override
  public CompletionStage<Void> apply(FinalBlock block, BlockHeight decided) {
    DecidedBlock whole = block.withState(states.validated(block.height()));
    return CompletionStages.after(
        CompletionStages.called(() -> application.onDecide(whole)),
        lane::execute,
        () -> snapshots.onApplied(whole, decided));
  }

  @Override
  public CompletionStage<Void> complete(Block block, Payload payload) {
    throw new IllegalStateException("payloads cannot arrive late unless they are dispersed");
  }
}
