package io.hotshot4j.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.DivergenceException;
import io.hotshot4j.api.app.StateRef;
import io.hotshot4j.api.app.Verdict;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.runtime.internal.application.ApplicationDivergenceCheck;
import io.hotshot4j.runtime.internal.application.ApplicationStatesByBlock;
import io.hotshot4j.runtime.internal.application.BlockExecutionStrategy;
import io.hotshot4j.runtime.internal.application.FinalBlock;
import io.hotshot4j.runtime.internal.application.PossiblyAppliedBlocks;
import io.hotshot4j.runtime.internal.application.TimeLimitedDecidedBlockValidator;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Test;

/** A decided block waits for an asynchronous verdict, but not for ever. */
class LateValidationTest {
  private static final long SECOND = 1_000_000_000L;
  private static final TestNetwork NETWORK = TestNetwork.of(4);
  private static final History HISTORY = new History(NETWORK.genesis, NETWORK.keys, 3, 3, "true");

  private final VirtualScheduling time = new VirtualScheduling();
  private final List<CompletableFuture<Verdict>> verdicts = new ArrayList<>();
  private final List<Long> applied = new ArrayList<>();
  private final List<String> troubles = new ArrayList<>();
  private final BlockExecutionStrategy application =
      new BlockExecutionStrategy() {
        @Override
        public CompletionStage<Verdict> validate(Block block, Payload payload, StateRef parent) {
          CompletableFuture<Verdict> verdict = new CompletableFuture<>();
          verdicts.add(verdict);
          return verdict;
        }

        @Override
        public CompletionStage<Void> apply(FinalBlock block, BlockHeight decided) {
          applied.add(block.block().height().value());
          return CompletableFuture.completedStage(null);
        }

        @Override
        public CompletionStage<Void> complete(Block block, Payload payload) {
          throw new AssertionError("payloads are not dispersed");
        }
      };
  private final ApplicationDivergenceCheck check =
      new ApplicationDivergenceCheck(
          application,
          new ApplicationStatesByBlock(NETWORK.genesis.block(), BlockHeight.GENESIS),
          time.lane("app", Assertions::fail),
          new ApplicationDivergenceCheck.Setting(
              true,
              NETWORK.genesis.initialState(),
              PossiblyAppliedBlocks.verified(BlockHeight.GENESIS),
              _ -> Optional.of(NETWORK.genesis.block()),
              new TimeLimitedDecidedBlockValidator(time, Assertions::fail),
              troubles::add,
              Assertions::fail));

  private CompletableFuture<Void> apply(int height) {
    var block = new FinalBlock(HISTORY.block(height), HISTORY.proof(height), Optional.empty());
    return check.apply(block, block.block().height()).toCompletableFuture();
  }

  private void assertDiverges(CompletableFuture<Void> applying) {
    verdicts.getLast().complete(Verdict.reject("no"));
    time.advance(0);
    assertTrue(applying.isDone());
    Throwable cause = assertThrows(CompletionException.class, applying::join).getCause();
    assertInstanceOf(DivergenceException.class, cause);
  }

  @Test
  void eachSlowVerdictCounts() {
    var _ = apply(1);
    time.advance(9 * SECOND);
    verdicts
        .getFirst()
        .complete(Verdict.accept(StateRef.of(HISTORY.block(1).header().stateCommitment())));
    time.advance(0);

    CompletableFuture<Void> second = apply(2);
    time.advance(9 * SECOND);

    assertDiverges(second);
    assertEquals(List.of(1L), applied);
  }

  @Test
  void blocksAreAppliedWithoutAVerdictAndCheckedAgainAfterAPause() {
    CompletableFuture<Void> first = apply(1);
    time.advance(10 * SECOND);
    assertTrue(first.isDone());
    assertFalse(verdicts.getFirst().isDone(), "the application's own stage is left alone");
    verdicts.getFirst().complete(Verdict.reject("the state includes this block by now"));

    time.advance(99 * SECOND);
    assertTrue(apply(2).isDone());
    assertEquals(1, verdicts.size());
    assertEquals(1, troubles.size());
    assertTrue(troubles.getFirst().contains("did not complete within 10 s"), troubles::toString);

    time.advance(SECOND);
    assertDiverges(apply(3));
    assertEquals(List.of(1L, 2L), applied);
  }
}
