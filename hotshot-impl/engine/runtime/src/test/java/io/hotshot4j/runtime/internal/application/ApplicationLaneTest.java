package io.hotshot4j.runtime.internal.application;

import static io.hotshot4j.runtime.internal.pool.Pools.REMEMBERED;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.DivergenceException;
import io.hotshot4j.api.NodeOptions;
import io.hotshot4j.api.PoolLimits;
import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.app.DispersedApplication;
import io.hotshot4j.api.app.ProposedBlock;
import io.hotshot4j.api.app.StateRef;
import io.hotshot4j.api.app.Verdict;
import io.hotshot4j.api.app.VoteContext;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeader;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CommitProof;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Leaf;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.Effect;
import io.hotshot4j.core.Input;
import io.hotshot4j.runtime.internal.lane.SystemScheduling;
import io.hotshot4j.runtime.internal.payload.PayloadAndShareCache;
import io.hotshot4j.runtime.internal.payload.PayloadAssignment;
import io.hotshot4j.runtime.internal.pool.PendingReceipts;
import io.hotshot4j.runtime.internal.pool.TransactionPool;
import io.hotshot4j.runtime.internal.snapshot.InMemorySnapshotManager;
import io.hotshot4j.runtime.internal.verify.ReplicaWorkItem;
import io.hotshot4j.storage.MemoryStorage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ApplicationLaneTest {
  private static final Payload PAYLOAD = Payload.of(List.of(Transaction.ofUtf8("t")));

  private final Genesis genesis =
      Genesis.of(Committee.ofEqualStake(List.of(new PublicKey(Bytes.ofUtf8("only")))));
  private final List<String> troubles = new ArrayList<>();
  private final List<Input> answers = new ArrayList<>();
  private final List<Block> asked = new ArrayList<>();
  private final AtomicInteger failures = new AtomicInteger();
  private final List<Throwable> stops = new ArrayList<>();
  private final List<VoteContext> votes = new ArrayList<>();
  private boolean fails;
  private boolean rejects;
  private final Tasks tasks = new Tasks();
  private boolean ignores;
  private final DispersedApplication application =
      new DispersedApplication() {
        @Override
        public CompletionStage<Verdict> validate(ProposedBlock block) {
          asked.add(block.block());
          if (fails) {
            throw new IllegalStateException("out of memory");
          }
          StateRef state = StateRef.of(block.block().header().stateCommitment());
          return CompletableFuture.completedStage(
              rejects ? Verdict.reject("no") : Verdict.accept(state));
        }

        @Override
        public CompletionStage<Verdict> validateForVote(ProposedBlock block, VoteContext vote) {
          votes.add(vote);
          return validate(block);
        }

        @Override
        public Payload effective(Payload payload) {
          return ignores ? Payload.EMPTY : payload;
        }

        @Override
        public CompletionStage<Void> onDecide(DecidedBlock block) {
          return CompletableFuture.completedStage(null);
        }

        @Override
        public CompletionStage<Verdict> validateHeader(Block block, StateRef parentState) {
          throw new AssertionError("payloads are not dispersed");
        }

        @Override
        public CompletionStage<Void> onDecideHeader(Block block, CommitProof proof) {
          throw new AssertionError("payloads are not dispersed");
        }

        @Override
        public CompletionStage<Void> onPayload(BlockHeight height, Payload payload) {
          throw new AssertionError("payloads are not dispersed");
        }
      };
  private final PayloadAndShareCache memory =
      new PayloadAndShareCache(
          application, PayloadAssignment.of(genesis, genesis.committee().member(0).key()), 1000);
  private final TransactionPool pool =
      new TransactionPool(
          PoolLimits.defaults(),
          REMEMBERED,
          genesis,
          List.of(),
          _ -> 0,
          _ -> Optional.empty(),
          true,
          true,
          () -> 0);
  private final ApplicationStatesByBlock states =
      new ApplicationStatesByBlock(genesis.block(), BlockHeight.GENESIS);
  private final ApplicationLane lane =
      new ApplicationLane(
          new ApplicationCallDependencies(
              application, tasks, pool, new PendingReceipts(), troubles::add, () -> {}, _ -> {}),
          new ApplicationDivergenceCheck(
              new FullReplicationBlockExecution(
                  application,
                  new InMemorySnapshotManager(
                      MemoryStorage.create(),
                      application,
                      NodeOptions.defaults(),
                      1024,
                      tasks,
                      tasks,
                      () -> 0,
                      troubles::add),
                  states,
                  tasks,
                  Optional.empty()),
              states,
              tasks,
              new ApplicationDivergenceCheck.Setting(
                  true,
                  genesis.initialState(),
                  PossiblyAppliedBlocks.onIntactStorage(BlockHeight.GENESIS),
                  _ -> Optional.empty(),
                  new TimeLimitedDecidedBlockValidator(new SystemScheduling("test"), stops::add),
                  troubles::add,
                  stops::add)),
          Membership.of(genesis),
          new OneEpoch(genesis),
          new SystemScheduling("test"),
          memory,
          states,
          answers::add);

  private void decide(Block... blocks) {
    lane.decided(Stream.of(blocks).map(this::finalized).toList());
  }

  private FinalBlock finalized(Block block) {
    Leaf child = child(block, block.view().value() + 1).leaf();
    return new FinalBlock(
        block,
        new CommitProof(List.of(block.leaf()), child, genesis.quorumCertificate()),
        Optional.of(PAYLOAD));
  }

  private static Block child(Block parent, long view) {
    BlockHeader header =
        new BlockHeader(
            PAYLOAD.merkleRoot(),
            PAYLOAD.encoded().length(),
            1,
            Hash.ZERO,
            parent.header().timestampMillis(),
            parent.header().stateCommitment(),
            Bytes.EMPTY);
    return Block.extending(parent.leaf(), new View(view), Epoch.FIRST, header);
  }

  @Test
  void aBlockIsJudgedAlthoughItsPayloadIsLetGoOf() {
    Block block = child(genesis.block(), 1);
    memory.keep(
        block.view(), new PayloadAndShareCache.Known(PAYLOAD.merkleRoot(), Hash.ZERO, PAYLOAD));
    lane.validate(
        new Effect.Validate(block, false), PAYLOAD, () -> false, failures::incrementAndGet);
    memory.prune(new View(1));
    tasks.run();
    assertEquals(List.of(new Input.Validated(block.commitment(), true)), answers);
    assertEquals(List.of(), troubles);
  }

  @Test
  void aProposalThatIsAbandonedWhileItWaitsIsNotExecuted() {
    Block block = child(genesis.block(), 1);
    lane.validate(new Effect.Validate(block, true), PAYLOAD, () -> true, failures::incrementAndGet);
    tasks.run();
    assertEquals(List.of(), asked);
    assertEquals(1, failures.get());
  }

  @Test
  void onlyAProposalIsValidatedForAVote() {
    Block certified = child(genesis.block(), 2);
    AtomicBoolean isOver = new AtomicBoolean();
    lane.validate(new Effect.Validate(certified, false), PAYLOAD, isOver::get, () -> {});
    lane.validate(new Effect.Validate(child(certified, 5), true), PAYLOAD, isOver::get, () -> {});
    tasks.run();
    assertEquals(List.of(3L), votes.stream().map(VoteContext::failedViews).toList());
    assertEquals(false, votes.getFirst().isOver());
    isOver.set(true);
    assertEquals(true, votes.getFirst().isOver());
  }

  @Test
  void thePoolKeepsWhatDoesNotCount() {
    Block block = child(genesis.block(), 1);
    PAYLOAD.transactions().forEach(pool::submit);
    ignores = true;
    lane.validate(
        new Effect.Validate(block, false), PAYLOAD, () -> false, failures::incrementAndGet);
    tasks.run();
    assertEquals(1, pool.proposable(), "it is in no block that counts");
    decide(block);
    tasks.run();
    lane.onRetrieved(block, PAYLOAD);
    assertEquals(1, pool.size());
    ignores = false;
    lane.onRetrieved(block, PAYLOAD);
    assertEquals(0, pool.size());
  }

  @Test
  void aBlockThatIsDecidedOverIsPassedOverInSilence() {
    Block first = child(genesis.block(), 1);
    Block other = child(first, 2);
    decide(first, other);
    lane.validate(
        new Effect.Validate(child(first, 3), false),
        PAYLOAD,
        () -> false,
        failures::incrementAndGet);
    tasks.run();
    assertEquals(List.of(), answers);
    assertEquals(List.of(), troubles);
  }

  /** A decision waits for a payload that cannot be read, and the replica goes on meanwhile. */
  @Test
  void aBlockIsJudgedThatComesBeforeTheDecisionOnItsParent() {
    Block first = child(genesis.block(), 1);
    Block second = child(first, 2);
    Block third = child(second, 3);
    lane.decidedAhead(first);
    lane.validate(
        new Effect.Validate(second, false), PAYLOAD, () -> false, failures::incrementAndGet);
    lane.decidedAhead(second);
    lane.validate(
        new Effect.Validate(third, false), PAYLOAD, () -> false, failures::incrementAndGet);
    tasks.run();
    decide(first, second);
    tasks.run();
    lane.onApplied(first.height());
    assertEquals(List.of(), asked, "the state after the second block is not there yet");
    lane.onApplied(second.height());
    tasks.run();
    assertEquals(List.of(third), asked, "the second needs no verdict any more");
    assertEquals(List.of(new Input.Validated(third.commitment(), true)), answers);
  }

  @Test
  void aBlockIsBuiltThatIsAskedForBeforeTheDecisionOnItsParent() {
    Block parent = child(genesis.block(), 1);
    List<ReplicaWorkItem> built = new ArrayList<>();
    lane.decidedAhead(parent);
    lane.build(
        new Effect.Build(new View(2), parent, 1_000_000),
        Membership.of(genesis).rootCertificate(),
        new EmptyBlocksAfterDaFailure(Duration.ZERO, () -> 0),
        built::add);
    tasks.run();
    decide(parent);
    tasks.run();
    lane.onApplied(parent.height());
    tasks.run();
    assertEquals(1, built.size());
  }

  @Test
  void aLateLeaderProposesAnEmptyBlockWithoutTheLane() {
    List<ReplicaWorkItem> built = new ArrayList<>();
    PAYLOAD.transactions().forEach(pool::submit);
    lane.build(
            new Effect.Build(new View(1), genesis.block(), 1_000_000),
            Membership.of(genesis).rootCertificate(),
            new EmptyBlocksAfterDaFailure(Duration.ZERO, () -> 0),
            built::add)
        .onLate();
    assertEquals(0, ((Input.Built) built.getFirst().input()).header().transactionCount());
  }

  /** An application that is far behind must not pile up what it was to judge meanwhile. */
  @Test
  void whatWaitsForTheApplicationIsForgottenWhenItIsDecidedOver() {
    Block first = child(genesis.block(), 1);
    Block second = child(first, 2);
    decide(first);
    lane.validate(
        new Effect.Validate(second, false), PAYLOAD, () -> false, failures::incrementAndGet);
    tasks.run();
    assertEquals(List.of(), asked, "the state after the first block is not there yet");
    decide(second);
    tasks.run();
    lane.onApplied(second.height());
    tasks.run();
    assertEquals(List.of(), asked);
    assertEquals(List.of(), troubles);
  }

  /**
   * an error here is no verdict. If others certify the block, a node that took it for
   * rejected could never vote again.
   */
  @Test
  void anApplicationThatFailsHasNotRejectedTheBlock() {
    Block block = child(genesis.block(), 1);
    fails = true;
    lane.validate(
        new Effect.Validate(block, false), PAYLOAD, () -> false, failures::incrementAndGet);
    tasks.run();
    assertEquals(List.of(), answers);
    assertEquals(1, failures.get());
    assertEquals(1, troubles.size());
    fails = false;
    lane.validate(
        new Effect.Validate(block, false), PAYLOAD, () -> false, failures::incrementAndGet);
    tasks.run();
    assertEquals(List.of(new Input.Validated(block.commitment(), true)), answers);
  }

  /** No block above it gets this node's vote, so it might never be decided. */
  @Test
  void rejectingACertifiedBlockStopsTheNodeAndRejectingAProposalDoesNot() {
    Block block = child(genesis.block(), 1);
    rejects = true;

    lane.validate(
        new Effect.Validate(block, true), PAYLOAD, () -> false, failures::incrementAndGet);
    tasks.run();
    assertEquals(List.of(), stops);

    lane.validate(
        new Effect.Validate(block, false), PAYLOAD, () -> false, failures::incrementAndGet);
    tasks.run();
    assertEquals(1, stops.size());
    assertEquals(block.height(), ((DivergenceException) stops.getFirst()).height());
  }

  @Test
  void statesDoNotPileUpForASlowApplication() {
    Block block = genesis.block();
    for (int view = 1; view <= ApplicationStatesByBlock.MAX_UNAPPLIED + 1; view++) {
      block = child(block, view);
      states.accepted(block, StateRef.of(block.commitment()));
      states.decided(block);
    }
    assertEquals(Optional.empty(), states.validated(new BlockHeight(1)));
    assertTrue(states.validated(new BlockHeight(2)).isPresent());
    states.applied(block.height());
    assertEquals(Optional.empty(), states.validated(block.height()));
  }

  @Test
  void aVerdictThatFollowsTheDecisionServesTheChildAndTheApply() {
    Block parent = child(genesis.block(), 1);
    Block child = child(parent, 2);
    decide(parent);
    lane.validate(
        new Effect.Validate(child, false), PAYLOAD, () -> false, failures::incrementAndGet);
    tasks.run();
    assertEquals(List.of(), asked);

    StateRef state = StateRef.of(parent.header().stateCommitment());
    states.accepted(parent, state);
    tasks.run();
    assertEquals(List.of(child), asked);
    assertEquals(Optional.of(state), states.validated(parent.height()));
  }
}
