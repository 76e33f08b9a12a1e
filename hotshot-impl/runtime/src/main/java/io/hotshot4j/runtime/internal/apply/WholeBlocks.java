package io.hotshot4j.runtime.internal.apply;

import io.hotshot4j.api.app.Application;
import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.app.ProposedBlock;
import io.hotshot4j.api.app.StateRef;
import io.hotshot4j.api.app.Verdict;
import io.hotshot4j.api.app.VoteContext;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.runtime.internal.lane.Lane;
import io.hotshot4j.runtime.internal.lane.Stages;
import io.hotshot4j.runtime.internal.snapshot.Snapshots;
import java.util.concurrent.CompletionStage;

/**
 * Every node has every payload: the application gets whole blocks, and may give snapshots.
 *
 * @param lane the lane that it is called on
 */
public record WholeBlocks(Application application, Snapshots snapshots, States states, Lane lane)
    implements Execution {

  @Override
  public CompletionStage<Verdict> validate(Block block, Payload payload, StateRef parentState) {
    return application.validate(new ProposedBlock(block, payload, parentState));
  }

  @Override
  public CompletionStage<Verdict> validateForVote(
      Block block, Payload payload, StateRef parentState, VoteContext vote) {
    return application.validateForVote(new ProposedBlock(block, payload, parentState), vote);
  }

  @Override
  public CompletionStage<Void> apply(FinalBlock block, BlockHeight decided) {
    DecidedBlock whole = block.withState(states.validated(block.height()));
    return Stages.after(
        Stages.called(() -> application.onDecide(whole)),
        lane::execute,
        () -> snapshots.onApplied(whole, decided));
  }

  @Override
  public CompletionStage<Void> complete(Block block, Payload payload) {
    throw new IllegalStateException("payloads cannot arrive late unless they are dispersed");
  }
}
