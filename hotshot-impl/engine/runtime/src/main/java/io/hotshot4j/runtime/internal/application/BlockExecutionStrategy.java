package io.hotshot4j.runtime.internal.application;

import io.hotshot4j.api.app.StateRef;
import io.hotshot4j.api.app.Verdict;
import io.hotshot4j.api.app.VoteContext;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.runtime.internal.payload.UrgentPayloadRequest;
import java.util.concurrent.CompletionStage;

/**
 * Passes blocks to the application for validation and execution, with one implementation for each
 * availability mode. Called on the application lane, one call at a time.
 */
public interface BlockExecutionStrategy {
  /** Validates a block whose parent state the application knows. */
  CompletionStage<Verdict> validate(Block block, Payload payload, StateRef parentState);

  /** Like {@link #validate}, for a proposal that the application may abandon. */
  default CompletionStage<Verdict> validateForVote(
      Block block, Payload payload, StateRef parentState, VoteContext vote) {
    return validate(block, payload, parentState);
  }

  /** Reports that the application has rejected a certified block, or computed another state. */
  default void onCertifiedRejected(Block block, Block parent, Verdict verdict) {}

  /**
   * Applies the next decided block.
   *
   * @param decided the highest decided height
   */
  CompletionStage<Void> apply(FinalBlock block, BlockHeight decided);

  /** Requests the payload of a block that was applied without it, even if retrieval is off. */
  default void retrieve(BlockHeight height) {}

  /** Requests the payloads that a leader waits for. It ends at once unless they are dispersed. */
  default void retrieveUrgently(UrgentPayloadRequest request) {
    request.ended().run();
  }

  /** The application has restored a snapshot at this height. */
  default void onRestored(BlockHeight height) {}

  /** Delivers the payload of a block that was applied without it. */
  CompletionStage<Void> complete(Block block, Payload payload);
}
