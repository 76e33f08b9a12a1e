package io.hotshot4j.runtime.internal.application;

import io.hotshot4j.api.app.DispersedApplication;
import io.hotshot4j.api.app.ProposedBlock;
import io.hotshot4j.api.app.StateRef;
import io.hotshot4j.api.app.Verdict;
import io.hotshot4j.api.app.VoteContext;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.runtime.internal.lane.CompletionStages;
import io.hotshot4j.runtime.internal.lane.Lane;
import io.hotshot4j.runtime.internal.payload.UrgentPayloadRequest;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * The {@link BlockExecutionStrategy} for dispersed payloads: the application gets each header
 * first, and its payload when that arrives.
 *
 * @param needsPayload whether a vote for a block requires the validation of its payload
 * @param retrieval fetches the payload of a block that was applied without
 * @param urgentRetrieval fetches the payloads that a leader waits for
 * @param retrievesAll whether every missing payload is fetched, or only those that the pool needs
 * @param onlySearched whether a retrieved payload was fetched only for the pool to look for its
 *     transactions, and is not passed to the application
 * @param onCompleted called when a late payload has been delivered
 * @param afterHeader called between a header and its payload, with the last decided height
 * @param lane the lane that it is called on
 */
public record HeaderFirstExecution(
    DispersedApplication application,
    Predicate<Block> needsPayload,
    Consumer<BlockHeight> retrieval,
    Consumer<UrgentPayloadRequest> urgentRetrieval,
    boolean retrievesAll,
    Predicate<BlockHeight> onlySearched,
    Consumer<BlockHeight> onCompleted,
    BiConsumer<FinalBlock, BlockHeight> afterHeader,
    Lane lane)
    implements BlockExecutionStrategy {

  @Override
  public CompletionStage<Verdict> validate(Block block, Payload payload, StateRef parentState) {
    return application.validateHeader(block, parentState);
  }

  @Override
  public CompletionStage<Verdict> validateForVote(
      Block block, Payload payload, StateRef parentState, VoteContext vote) {
    if (!needsPayload.test(block)) {
      return validate(block, payload, parentState);
    }
    // Compare lengths to detect a missing payload, which is passed as the empty one. Any other
    // payload was checked on arrival.
    return payload.encoded().length() == block.header().payloadLength()
        ? application.validateForVote(new ProposedBlock(block, payload, parentState), vote)
        : CompletableFuture.failedStage(
            new IllegalStateException("its payload is no longer in memory"));
  }

  @Override
  public CompletionStage<Void> apply(FinalBlock block, BlockHeight decided) {
    return CompletionStages.after(
        CompletionStages.called(() -> application.onDecideHeader(block.block(), block.proof())),
        lane::execute,
        () -> {
          afterHeader.accept(block, decided);
          if (block.payload().isPresent()) {
            return give(block.height(), block.payload().get());
          }
          if (retrievesAll) {
            retrieve(block.height());
          }
          return CompletableFuture.completedStage(null);
        });
  }

  @Override
  public CompletionStage<Void> complete(Block block, Payload payload) {
    return CompletionStages.after(
        onlySearched.test(block.height())
            ? CompletableFuture.<Void>completedStage(null)
            : give(block.height(), payload),
        lane::execute,
        () -> {
          onCompleted.accept(block.height());
          return CompletableFuture.completedStage(null);
        });
  }

  @Override
  public void retrieve(BlockHeight height) {
    retrieval.accept(height);
  }

  @Override
  public void retrieveUrgently(UrgentPayloadRequest request) {
    urgentRetrieval.accept(request);
  }

  @Override
  public void onRestored(BlockHeight height) {
    if (retrievesAll) {
      retrieve(height);
    }
  }

  private CompletionStage<Void> give(BlockHeight height, Payload payload) {
    return CompletionStages.called(
        () -> application.onPayload(height, application.effective(payload)));
  }
}
