package io.hotshot4j.runtime.internal.application;

import static java.util.concurrent.CompletableFuture.completedStage;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.app.BlockDraft;
import io.hotshot4j.api.app.BlockStamp;
import io.hotshot4j.api.app.StateRef;
import io.hotshot4j.api.app.Verdict;
import io.hotshot4j.api.types.BlockHeader;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.NextEpoch;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.Proposer;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.api.types.View;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** The header of a block, and the empty block that replaces a draft. */
class BlockBuilderTest extends BlockBuilderScenario {
  BlockBuilderTest() {
    pool.submit(Transaction.ofUtf8("pending"));
  }

  @Test
  void theHeaderHasTheTimestampThatASlowBuildWasGiven() {
    List<BlockStamp> stamps = new ArrayList<>();
    build =
        (context, stamp) -> {
          stamps.add(stamp);
          now += 500;
          Hash state = stateAt(stamp.timestampMillis());
          return completedStage(new BlockDraft(Payload.of(context.pending()), state, Bytes.EMPTY));
        };
    start(job());
    assertEquals(
        List.of(BlockStamp.of(START, new Proposer(1, SELF))),
        stamps.stream()
            .map(it -> BlockStamp.of(it.timestampMillis(), it.proposer(), it.end()))
            .toList());
    assertAnswer(1, START, stateAt(START));
    assertEquals(List.of(0), counts(validated), "only the empty block is validated in advance");
  }

  @Test
  void aDraftWithTheParentsCommitmentGetsTheOneThatValidationReturns() {
    start(job());
    assertAnswer(1, START, stateAt(START));
  }

  @Test
  void aFailedBuildGivesAnEmptyBlockWithTheRightState() {
    build =
        (_, _) -> {
          now += 500;
          throw new IllegalStateException("no block");
        };
    start(job());
    assertAnswer(0, START, stateAt(START));
    assertLinesMatch(
        List.of("the draft for view 1 has failed: .*", "even for a block without .*"), troubles);
  }

  @Test
  void anOversizedDraftGivesAnEmptyBlockWithTheRightState() {
    Bytes tooLong = Bytes.wrap(new byte[BlockHeader.MAX_APPLICATION_BYTES + 1]);
    build = (_, _) -> completedStage(new BlockDraft(Payload.EMPTY, INITIAL, tooLong));
    start(job());
    assertAnswer(0, START, stateAt(START));
    assertLinesMatch(
        List.of("the draft for view 1 has failed: .*", "even for a block without .*"), troubles);
  }

  @Test
  void theEmptyBlockIsReadyWhileBuildStillOccupiesTheLane() {
    BlockBuilder.Job job = job();
    build =
        (context, _) -> {
          if (!context.pending().isEmpty()) {
            now += 500;
            job.onLate();
            assertAnswer(0, START, stateAt(START));
          }
          return new CompletableFuture<>();
        };
    start(job);
    assertEquals(1, answers.size());
  }

  @Test
  void aStateThatChangesOnlyLaterKeepsTheTimestampThatWasValidated() {
    learnThatEmptyBlocksChangeTheState(stateAt(1));
    validate = block -> accept(block.header().timestampMillis() > START ? stateAt(2) : INITIAL);
    build = (_, _) -> new CompletableFuture<>();
    BlockBuilder.Job job = job();
    start(job);
    now += 500;
    job.onLate();
    assertAnswer(0, START, INITIAL);
  }

  @Test
  void aLateLeaderWaitsForTheLaneRatherThanProposeAWrongState() {
    learnThatEmptyBlocksChangeTheState(INITIAL);
    build = (_, _) -> new CompletableFuture<>();
    BlockBuilder.Job job = job();
    job.onLate();
    assertEquals(List.of(), answers);
    now += 500;
    start(job);
    assertAnswer(0, START + 500, stateAt(START + 500));
  }

  @Test
  void anApplicationWithoutStateIsNeverAskedInAdvance() {
    initial = Hash.ZERO;
    start(job());
    assertAnswer(1, START, Hash.ZERO);
    answers.clear();
    job().onLate();
    assertAnswer(0, START, Hash.ZERO);
    assertEquals(List.of(), validated);
  }

  @Test
  void aStateThatStartsAtZeroIsCorrectedOnceItHasChanged() {
    initial = Hash.ZERO;
    start(job());
    learnResult(answers.removeFirst(), stateAt(START));
    start(job());
    assertAnswer(1, START, stateAt(START));
  }

  @Test
  void aConstantStateIsValidatedInAdvanceOnlyOnce() {
    validate = _ -> accept(INITIAL);
    start(job());
    start(job());
    assertEquals(List.of(0, 1), counts(validated));
    assertEquals(List.of(1, 1), counts(answers));
  }

  @Test
  void slowValidationDoesNotKeepTransactionsOutOfABlockThatMayBeRight() {
    validate = _ -> new CompletableFuture<>();
    BlockBuilder.Job job = job();
    start(job);
    job.onLate();
    assertAnswer(1, START, INITIAL);
  }

  @Test
  void aRestoreWaitsForValidationInAdvanceAndDiscardsItsResult() {
    CompletableFuture<Verdict> verdict = new CompletableFuture<>();
    validate = _ -> verdict;
    start(job());
    CompletableFuture<Void> ended = new CompletableFuture<>();
    reads.discard(ended);
    assertFalse(ended.isDone());
    verdict.complete(Verdict.accept(StateRef.of(stateAt(2))));
    lane.run();
    assertTrue(ended.isDone());
    assertAnswer(1, START, INITIAL);
  }

  @Test
  void aDraftThatIsRejectedInAdvanceIsNotProposed() {
    validate = _ -> completedStage(Verdict.reject("no"));
    start(job());
    assertAnswer(0, START, INITIAL);
    assertEquals(List.of(), skipped);
    assertEquals(Optional.empty(), builder.drafts.outage.reason(false));
    assertTrue(builder.drafts.outage.reason(true).orElseThrow().contains("rejects the block: no"));
  }

  @Test
  void timeSpentOnTheEmptyBlockIsTakenFromTheTimeLeft() {
    List<Duration> left = new ArrayList<>();
    validate =
        _ -> {
          now += 300;
          return accept(INITIAL);
        };
    build =
        (context, _) -> {
          left.add(context.timeLeft());
          return new CompletableFuture<>();
        };
    start(job());
    assertEquals(List.of(Duration.ofMillis(700)), left);
  }

  @Test
  void duringAPauseADraftWithTransactionsIsReplacedAndNothingOfItsHeaderIsKept() {
    pauseAndIgnoreTheLimit();
    start(job());
    assertAnswer(0, START, stateAt(START));
    assertEquals(GENESIS.header().application(), answers.getFirst().application());
    assertEquals(1, troubles.size());
    assertEquals(1, pool.proposable());
  }

  /** Otherwise no empty block would ever end the pause, even with the DA committee back. */
  @Test
  void duringAPauseTheDraftStaysIfTheApplicationRejectsTheEmptyBlock() {
    initial = Hash.ZERO;
    pauseAndIgnoreTheLimit();
    validate = _ -> completedStage(Verdict.reject("a block needs a transaction"));
    start(job());
    assertAnswer(1, START, stateAt(7));
  }

  @Test
  void duringAPauseTheEmptyBlockEndsTheEpochAlsoAfterAFailedBuild() {
    pauseAndIgnoreTheLimit();
    end = Optional.of(NextEpoch.of(2, GENESIS.committee()));
    start(job());
    build = (_, _) -> CompletableFuture.failedStage(new IllegalStateException("none"));
    start(job());
    assertEquals(List.of(0, 0), counts(answers));
    answers.forEach(header -> assertEquals(end, header.end()));
  }

  @Test
  void theEmptyBlockIsValidatedInAdvanceOnlyAfterABuildHasHeldTheLaneTooLong() {
    assertEquals(1, validationsOfBuilds(10, 999));
    assertEquals(0, validationsOfBuilds(1, 1_000));
    assertEquals(BlockBuilder.GUARDED_BUILDS, validationsOfBuilds(100, 0));
  }

  @Test
  void aLateOrFailedBuildAfterTimelyOnesStillGivesTheRightEmptyBlock() {
    validationsOfBuilds(2, 0);
    build = (_, _) -> new CompletableFuture<>();
    BlockBuilder.Job job = job();
    start(job);
    job.onLate();
    lane.run();
    assertAnswer(0, START, stateAt(START));
    answers.clear();
    build = (_, _) -> CompletableFuture.failedStage(new IllegalStateException("none"));
    start(job());
    assertAnswer(0, START, stateAt(START));
  }

  @Test
  void theEmptyBlockIsNotValidatedOnceARestoreHasBegun() {
    validationsOfBuilds(2, 0);
    build = (_, _) -> new CompletableFuture<>();
    BlockBuilder.Job job = job();
    start(job);
    reads.discard(new CompletableFuture<>());
    job.onLate();
    lane.run();
    assertAnswer(0, START, INITIAL);
  }

  private int validationsOfBuilds(int count, long millisEach) {
    build =
        (_, _) -> {
          now += millisEach;
          return completedStage(new BlockDraft(Payload.EMPTY, stateAt(7), Bytes.EMPTY));
        };
    validated.clear();
    for (int i = 0; i < count; i++) {
      start(job());
    }
    answers.clear();
    return validated.size();
  }

  private void pauseAndIgnoreTheLimit() {
    attempts.onSent(new View(1), 100);
    attempts.onViewEntered(new View(2), false);
    Payload own = Payload.of(List.of(Transaction.ofUtf8("own")));
    build = (_, _) -> completedStage(new BlockDraft(own, stateAt(7), Bytes.ofUtf8("index")));
  }

  private void learnThatEmptyBlocksChangeTheState(Hash declared) {
    learnResult(GENESIS.header().withStateCommitment(declared), stateAt(1));
  }

  private void learnResult(BlockHeader header, Hash state) {
    builder.validate(header, parent(), () -> accept(state), (_, _) -> {}, () -> {});
  }
}
