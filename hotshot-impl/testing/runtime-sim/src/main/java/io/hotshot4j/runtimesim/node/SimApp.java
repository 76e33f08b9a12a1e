package io.hotshot4j.runtimesim.node;

import io.hotshot4j.api.app.BlockDraft;
import io.hotshot4j.api.app.BuildContext;
import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.app.DurableApplication;
import io.hotshot4j.api.app.DurableState;
import io.hotshot4j.api.app.ProposedBlock;
import io.hotshot4j.api.app.StateRef;
import io.hotshot4j.api.app.Verdict;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.BlockLimits;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.CommitProof;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.runtimesim.kit.Fault;
import io.hotshot4j.runtimesim.kit.Universe;
import io.hotshot4j.runtimesim.plan.Succession;
import io.hotshot4j.sim.kit.Dice;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A state machine whose state is the hash of every payload so far, and that has its days. */
class SimApp implements DurableApplication {
  final Database database;
  final Witness witness;
  private final Universe universe;
  private final World world;
  private final Dice dice;
  private boolean busy;
  private boolean failed;

  /** Reports the calls of an application to the checkers. */
  interface Witness {
    void onStart(long lastDecided, long kept);

    void onDecided(DecidedBlock block);

    /** It is given a block without its payload. */
    void onHeader(Block block, CommitProof proof);

    void onPayload(long height, Payload payload);

    /** It has the state after a block that it was not given. */
    void onRestored(Block block);

    /** A callback has a moment to call the node. */
    void inCallback();
  }

  SimApp(World world, Dice dice, Database database, Witness witness) {
    this.world = world;
    this.universe = world.universe();
    this.dice = dice;
    this.database = database;
    this.witness = witness;
  }

  /** Whether it has stopped the node by failing where it must not. */
  boolean hasFailed() {
    return failed;
  }

  @Override
  public Optional<DurableState> durableState() {
    return Optional.of(database)
        .filter(it -> it.reportsState && !it.last().equals(Hash.ZERO))
        .map(it -> new DurableState(new BlockHeight(it.height()), it.last()));
  }

  @Override
  public Optional<BlockHeight> durableHeight() {
    return Optional.of(new BlockHeight(Math.max(0, database.height() - Database.MAX_UNSYNCED)));
  }

  /** Reports none, so that the runs cover the start without this check. */
  @Override
  public Optional<Hash> stateCommitmentAtStart() {
    return Optional.empty();
  }

  @Override
  public BlockHeight onStart(BlockHeight lastDecided) {
    witness.onStart(lastDecided.value(), database.height());
    return new BlockHeight(database.height());
  }

  @Override
  public Optional<Committee> committee(StateRef after) {
    if (world.succession().isPresent()
        && universe.faults.strikes(Fault.APPLICATION_FAILS, 0.1, dice)) {
      throw new IllegalStateException("injected: committee throws");
    }
    return world.succession().map(steps -> steps.committeeOf(after.commitment()));
  }

  @Override
  public Optional<BlockLimits> limits(StateRef after) {
    return world.succession().flatMap(steps -> steps.limitsOf(after.commitment()));
  }

  @Override
  public CompletionStage<BlockDraft> build(BuildContext context) {
    return called(
        "build",
        () -> {
          Payload payload = Payload.of(context.pending());
          failOnBad(payload, 0);
          Hash parent = context.parentState().commitment();
          Committee latest = world.latest().committee();
          int named = world.succession().map(steps -> steps.wantedAfter(parent, latest)).orElse(0);
          Hash state = execute(parent, payload, named);
          return new BlockDraft(payload, state, Bytes.EMPTY);
        });
  }

  @Override
  public CompletionStage<Verdict> validate(ProposedBlock block) {
    return called(
        "validate",
        () -> {
          failOnBad(block.payload(), 1);
          Hash state =
              execute(block.parentState().commitment(), block.payload(), claimed(block.block()));
          return block.block().header().stateCommitment().equals(state)
              ? Verdict.accept(StateRef.of(state))
              : Verdict.reject("another state");
        });
  }

  @Override
  public CompletionStage<Void> onDecide(DecidedBlock block) {
    witness.onDecided(block);
    return apply(block.block(), block.payload());
  }

  final CompletionStage<Void> apply(Block block, Payload payload) {
    if (universe.faults.strikes(Fault.DECIDE_FAILS, 0.01, dice)) {
      failed = true;
      if (dice.chance(0.5)) {
        throw new IllegalStateException("injected: onDecide throws");
      }
      return CompletableFuture.failedStage(new IllegalStateException("injected: onDecide fails"));
    }
    if (database.height() + 1 != block.height().value()) {
      universe.found(
          "delivery",
          "the application has applied " + database.height() + " but received " + block.height(),
          null);
    }
    database.add(execute(database.last(), payload, claimed(block)));
    witness.inCallback();
    return slowly(null);
  }

  /** Half of the bad transactions fail in {@code build}, and the others only in validation. */
  private void failOnBad(Payload payload, int remainder) {
    if (universe.faults.intensity(Fault.BAD_TRANSACTION) > 0
        && payload.transactions().stream()
            .anyMatch(each -> Math.floorMod(each.hash().prefix(), 100) == remainder)) {
      universe.faults.count(Fault.BAD_TRANSACTION);
      throw new IllegalArgumentException("injected: a bad transaction");
    }
  }

  private <T> CompletionStage<T> called(String what, Supplier<T> answer) {
    if (busy) {
      universe.found("application", what + " was called during another call", null);
    }
    busy = true;
    try {
      witness.inCallback();
      if (universe.faults.strikes(Fault.APPLICATION_FAILS, 0.1, dice)) {
        if (dice.chance(0.5)) {
          throw new IllegalStateException("injected: " + what + " throws");
        }
        return CompletableFuture.failedStage(new IllegalStateException("injected: " + what));
      }
      if (universe.faults.strikes(Fault.APPLICATION_NULL, 0.05, dice)) {
        return dice.chance(0.5) ? nothing() : CompletableFuture.completedStage(nothing());
      }
      return slowly(answer.get());
    } finally {
      busy = false;
    }
  }

  /** Returns null, which no application may do. */
  @SuppressWarnings({"NullAway", "TypeParameterUnusedInFormals"})
  private static <T> T nothing() {
    return null;
  }

  @SuppressWarnings("NullAway")
  private <T> CompletionStage<T> slowly(@Nullable T value) {
    if (!universe.faults.strikes(Fault.APPLICATION_SLOW, 0.3, dice)) {
      return CompletableFuture.completedStage(value);
    }
    CompletableFuture<T> later = new CompletableFuture<>();
    universe.time.after(dice.between(0, 2_000_000_000L), () -> later.complete(value));
    return later;
  }

  private static int claimed(Block block) {
    return Succession.nameOf(block.header().stateCommitment());
  }

  /** Where members change, each leader also chooses the committee that the state names. */
  private Hash execute(Hash state, Payload payload, int named) {
    Hash next =
        payload.transactions().isEmpty() || world.genesis().availability().isDispersed()
            ? state
            : new CanonicalWriter(64).hash(state).hash(payload.merkleRoot()).sha256();
    return world.succession().isPresent() ? Succession.naming(named, next) : next;
  }
}
