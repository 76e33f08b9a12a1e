package io.hotshot4j.runtime.internal.application;

import static io.hotshot4j.runtime.internal.pool.Pools.REMEMBERED;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.NodeOptions;
import io.hotshot4j.api.PoolLimits;
import io.hotshot4j.api.app.Application;
import io.hotshot4j.api.app.BlockDraft;
import io.hotshot4j.api.app.BuildContext;
import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.app.ProposedBlock;
import io.hotshot4j.api.app.StateRef;
import io.hotshot4j.api.app.Verdict;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeader;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.core.Effect;
import io.hotshot4j.core.Input;
import io.hotshot4j.runtime.internal.lane.SystemScheduling;
import io.hotshot4j.runtime.internal.payload.PayloadAndShareCache;
import io.hotshot4j.runtime.internal.payload.PayloadAssignment;
import io.hotshot4j.runtime.internal.pool.PendingReceipts;
import io.hotshot4j.runtime.internal.pool.TransactionPool;
import io.hotshot4j.runtime.internal.snapshot.InMemorySnapshotManager;
import io.hotshot4j.runtime.internal.snapshot.SnapshotManager;
import io.hotshot4j.storage.MemoryStorage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

/** Nothing is computed on a state that a restore is replacing or has replaced. */
class RestoreTest {
  private static final PublicKey SELF = new PublicKey(Bytes.ofUtf8("only"));

  private final Genesis genesis = Genesis.of(Committee.ofEqualStake(List.of(SELF)));
  private final Block first = child(genesis.block());
  private final Block second = child(first);
  private final Block third = child(second);
  private final List<String> calls = new ArrayList<>();
  private final List<Input> verdicts = new ArrayList<>();
  private final Tasks tasks = new Tasks();
  private Optional<CompletableFuture<Verdict>> slow = Optional.empty();
  private String era = "old";

  private final Application application =
      new Application() {
        @Override
        public CompletionStage<Verdict> validate(ProposedBlock block) {
          calls.add(
              "validate " + block.block().height() + " on " + block.parentState().reference());
          StateRef state = new StateRef(block.block().header().stateCommitment(), era);
          return slow.orElse(CompletableFuture.completedFuture(Verdict.accept(state)));
        }

        @Override
        public CompletionStage<BlockDraft> build(BuildContext context) {
          calls.add("build on " + context.parentState().reference());
          return Application.super.build(context);
        }

        @Override
        public Optional<String> objectionToPending(Transaction transaction) {
          calls.add("recheck");
          return Optional.empty();
        }

        @Override
        public CompletionStage<Void> onDecide(DecidedBlock block) {
          throw new AssertionError("no block is applied");
        }
      };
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
  private final SnapshotManager snapshots =
      new InMemorySnapshotManager(
          MemoryStorage.create(),
          application,
          NodeOptions.defaults(),
          1024,
          tasks,
          tasks,
          () -> 0,
          _ -> {});
  private final ApplicationLane lane =
      new ApplicationLane(
          new ApplicationCallDependencies(
              application, tasks, pool, new PendingReceipts(), _ -> {}, () -> {}, _ -> {}),
          new FullReplicationBlockExecution(
              application, snapshots, states, tasks, Optional.empty()),
          Membership.of(genesis),
          new OneEpoch(genesis),
          new SystemScheduling("test"),
          new PayloadAndShareCache(application, PayloadAssignment.of(genesis, SELF), 1000),
          states,
          verdicts::add);

  private static Block child(Block parent) {
    BlockHeader header =
        new BlockHeader(
            Payload.EMPTY.merkleRoot(),
            0,
            0,
            Hash.ZERO,
            parent.header().timestampMillis(),
            parent.header().stateCommitment(),
            Bytes.EMPTY);
    return Block.extending(parent.leaf(), parent.view().next(), Epoch.FIRST, header);
  }

  private void validate(Block block) {
    lane.validate(new Effect.Validate(block, false), Payload.EMPTY, () -> false, () -> {});
  }

  private void build(Block parent) {
    lane.build(
        new Effect.Build(parent.view().next(), parent, 1_000_000),
        Membership.of(genesis).rootCertificate(),
        new EmptyBlocksAfterDaFailure(Duration.ZERO, () -> 0),
        _ -> {});
  }

  private CompletableFuture<Void> suspend() {
    CompletableFuture<Void> idle = lane.suspend();
    tasks.run();
    calls.clear();
    return idle;
  }

  /** Ends the suspension as after a restore at this block. */
  private void restored(Block block) {
    era = "new";
    lane.decidedAhead(block);
    lane.onRestored(block.height(), this::validate);
    tasks.execute(() -> lane.onApplied(block.height()));
    lane.resume();
    tasks.run();
  }

  @Test
  void callsOnTheReplacedStateAreDropped() {
    assertTrue(suspend().isDone());
    validate(first);
    build(genesis.block());
    tasks.run();
    restored(second);
    assertEquals(List.of(), calls);
    validate(third);
    tasks.run();
    assertEquals(List.of("validate 3 on null"), calls);
  }

  @Test
  void callsContinueOnTheOldStatesIfTheSnapshotIsRejected() {
    validate(first);
    assertTrue(suspend().isDone());
    validate(second);
    build(first);
    tasks.run();
    assertEquals(List.of(), calls);
    lane.resume();
    tasks.run();
    assertEquals(List.of("validate 2 on old", "build on old"), calls);
  }

  @Test
  void theVerdictOfARunningValidationIsDiscarded() {
    CompletableFuture<Verdict> running = new CompletableFuture<>();
    slow = Optional.of(running);
    validate(first);
    CompletableFuture<Void> idle = suspend();
    assertFalse(idle.isDone());
    slow = Optional.empty();
    running.complete(Verdict.reject("it has read a state that was being replaced"));
    tasks.run();
    assertTrue(idle.isDone());
    assertEquals(List.of(), verdicts);
    lane.resume();
    tasks.run();
    assertEquals(List.of(new Input.Validated(first.commitment(), true)), verdicts);
  }

  /** The replica asks for each verdict only once, and still extends the blocks that it accepted. */
  @Test
  void cachedStatesAboveTheSnapshotAreComputedAgain() {
    List.of(first, second, third).forEach(this::validate);
    assertTrue(suspend().isDone());
    build(third);
    restored(first);
    assertEquals(List.of("validate 2 on null", "validate 3 on new", "build on new"), calls);
  }

  @Test
  void theStateOfADecidedBlockIsNotAppliedAfterARestore() {
    List.of(first, second).forEach(this::validate);
    assertTrue(suspend().isDone());
    states.decided(first);
    states.decided(second);
    assertTrue(states.validated(second.height()).isPresent());
    restored(first);
    assertEquals(Optional.empty(), states.validated(second.height()));
  }

  @Test
  void thePoolIsRecheckedOnlyAfterTheRestore() {
    Transaction transaction = Transaction.ofUtf8("skipped");
    pool.submit(transaction);
    pool.onBuilt(List.of(transaction), Payload.EMPTY);
    assertTrue(suspend().isDone());
    lane.onForwardsRepeated();
    tasks.run();
    assertEquals(List.of(), calls);
    restored(first);
    assertEquals(List.of("recheck"), calls);
  }
}
