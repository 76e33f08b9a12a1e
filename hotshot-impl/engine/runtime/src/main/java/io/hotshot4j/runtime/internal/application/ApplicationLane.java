package io.hotshot4j.runtime.internal.application;

import io.hotshot4j.api.app.Application;
import io.hotshot4j.api.app.DispersedApplication;
import io.hotshot4j.api.app.Verdict;
import io.hotshot4j.api.app.VoteContext;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.BlockLimits;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.QuorumCertificate;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.Effect;
import io.hotshot4j.core.Input;
import io.hotshot4j.runtime.internal.lane.Lane;
import io.hotshot4j.runtime.internal.lane.Scheduling;
import io.hotshot4j.runtime.internal.payload.PayloadAndShareCache;
import io.hotshot4j.runtime.internal.pool.TransactionPool;
import io.hotshot4j.runtime.internal.verify.ReplicaWorkItem;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Calls the application, one call at a time, and turns its answers into inputs for the replica. */
public final class ApplicationLane {
  private final ApplicationCallDependencies context;
  private final Lane lane;
  private final Scheduling scheduling;
  private final TransactionPool pool;
  private final Consumer<Input> replica;
  private final Consumer<String> trouble;
  private final BlockExecutionStrategy execution;
  private final UnaryOperator<Payload> effective;
  private final BlockBuilder builder;
  private final ProtocolBlockChecks validator;
  private final EpochEndEligibility epochs;
  private volatile PeerClockEstimator time;
  private final PoolRecheck recheck;
  private final PayloadAndShareCache memory;
  private final boolean dispersed;

  // Accessed only on the application lane.
  private final ApplicationStatesByBlock states;
  private final UnfinishedCallbacks reads;
  private final UnappliedPayloads unapplied;
  private final CallbackFailureReporter failures;
  private final LeaderPayloadWait payloadWait;

  private record Vote(long failedViews, BooleanSupplier abandoned) implements VoteContext {
    @Override
    public boolean isOver() {
      return abandoned.getAsBoolean();
    }
  }

  /**
   * Resumes after the last decided block.
   *
   * @param replica takes verdicts, from any thread
   */
  public ApplicationLane(
      ApplicationCallDependencies context,
      BlockExecutionStrategy execution,
      Membership membership,
      EpochEndEligibility epochs,
      Scheduling scheduling,
      PayloadAndShareCache memory,
      ApplicationStatesByBlock states,
      Consumer<Input> replica) {
    Genesis genesis = membership.genesis();
    this.epochs = epochs;
    this.memory = memory;
    this.dispersed = genesis.availability().isDispersed();
    this.context = context;
    this.lane = context.lane();
    this.scheduling = scheduling;
    this.pool = context.pool();
    this.states = states;
    this.reads = new UnfinishedCallbacks(lane);
    this.unapplied = new UnappliedPayloads(membership.limits());
    this.replica = replica;
    this.trouble = context.trouble();
    this.failures = new CallbackFailureReporter(trouble, scheduling::nanoTime);
    this.execution = execution;
    this.effective = effective(context.application());
    this.recheck = new PoolRecheck(context);
    this.payloadWait = new LeaderPayloadWait(pool, execution, lane, this::onPayload);
    this.validator = new ProtocolBlockChecks(genesis, memory.emptyCommitment());
    this.time =
        new PeerClockEstimator(membership, memory.assignment().self(), states.decidedView());
    this.builder =
        new BlockBuilder(
            context, execution::validate, scheduling, memory, () -> time, epochs, reads);
  }

  /**
   * Returns a function that reduces a payload to the transactions that take effect. It is the
   * identity unless payloads are dispersed, in which case invalid ones can be decided.
   */
  public static UnaryOperator<Payload> effective(Application application) {
    return application instanceof DispersedApplication dispersed
        ? dispersed::effective
        : UnaryOperator.identity();
  }

  // ---------------------------------------------------------------- build

  /**
   * Asks the application to build a block. The answer may come late or never, so the caller
   * enforces the deadline. Only the first answer counts.
   */
  public PendingBuild build(
      Effect.Build effect,
      QuorumCertificate highQc,
      EmptyBlocksAfterDaFailure attempts,
      Consumer<ReplicaWorkItem> answer) {
    BlockBuilder.Job job = builder.job(effect, answer);
    Hash leaf = effect.parent().commitment();
    Consumer<ApplicationStatesByBlock.State> start =
        parent ->
            job.start(
                parent,
                () -> states.isKnown(leaf),
                undecided(parent.block()),
                highQc,
                attempts,
                recheck::ask);
    // Looks the state up again after the wait, in which a decision or a restore may discard it.
    lane.execute(() ->
        states.whenKnown(
            leaf, _ -> payloadWait.before(effect, () -> states.whenKnown(leaf, start))));
    return job;
  }

  /** Records that a view has failed while its leader was building. Any thread. */
  public void onOverrun() {
    lane.execute(builder.drafts.size::onOverrun);
  }

  /** Returns whether no block can be built until the decided ones are applied. Any thread. */
  public boolean awaitsApply() {
    return states.awaitsApply();
  }

  /**
   * Returns the tracker of whether the application fails to build or validate even a block without
   * transactions. Thread-safe.
   */
  public BuildOutageTracker outage() {
    return builder.drafts.outage;
  }

  private Optional<List<Payload>> undecided(Block parent) {
    return dispersed && pool.unseen().isAwaiting()
        ? Optional.empty()
        : unapplied.between(states.appliedHeight(), parent);
  }

  /**
   * Asks the application whether the pending transactions that leaders have left out of their
   * blocks can still become valid, without waiting for the next decision. Any thread.
   */
  public void onForwardsRepeated() {
    if (pool.hasPassedOver()) {
      lane.execute(recheck::ask);
    }
  }

  // ---------------------------------------------------------------- validate

  /**
   * Asks the application to validate a block, and passes the verdict to the replica. There is no
   * verdict if a decision makes the block obsolete meanwhile, or if the application fails: an error
   * of one node says nothing about a block that others may certify.
   *
   * @param payload the block's payload, or the empty one if it is dispersed and not held
   * @param abandoned whether the verdict is no longer needed when the application is free. Faulty
   *     leaders could otherwise fill the lane with expensive blocks that are never certified
   * @param failed called on the lane if the application has failed or was not asked
   */
  public void validate(
      Effect.Validate effect, Payload payload, BooleanSupplier abandoned, Runnable failed) {
    long cameMillis = scheduling.wallMillis();
    long buildMillis = time.buildMillis(effect.block().view());
    lane.execute(() ->
        states.whenKnown(
            effect.block().leaf().parent(),
            parent -> {
              if (effect.checkClock()) {
                onProposal(effect.block(), parent.block(), cameMillis, buildMillis);
              }
              if (abandoned.getAsBoolean()) {
                failed.run();
              } else {
                validate(effect, payload, parent, abandoned, failed);
              }
            }));
  }

  /** Records a heartbeat of the leader of the current view. Any thread. */
  public void onHeartbeat(View view) {
    time.onHeartbeat(view);
  }

  private void onProposal(Block block, Block parent, long cameMillis, long buildMillis) {
    long parentMillis = parent.header().timestampMillis();
    time.onProposal(
            block.view(), block.header().timestampMillis(), parentMillis, cameMillis, buildMillis)
        .ifPresent(trouble);
  }

  private void validate(
      Effect.Validate effect,
      Payload payload,
      ApplicationStatesByBlock.State parent,
      BooleanSupplier abandoned,
      Runnable failed) {
    Block block = effect.block();
    BlockLimits limits = epochs.after(parent.block()).limits();
    Optional<String> objection = validator.objection(block, parent.block(), payload, limits);
    if (objection.isEmpty() && effect.checkClock()) {
      long parentMillis = parent.block().header().timestampMillis();
      long present = time.present(parentMillis, scheduling.wallMillis());
      objection = validator.clockObjection(block, parent.block(), present);
    }
    if (objection.isEmpty() && effect.checkClock() && block.header().end().isPresent()) {
      var end = epochs.objectionToEnd(block, parent.reference());
      if (end.isPresent() && !end.get().isInvalid()) {
        reject(
            block,
            end.get().reason(),
            "This node is not ready to end the epoch yet. If the others end it, this node follows");
        return;
      }
      objection = end.map(EpochEndEligibility.Objection::reason);
    }
    if (objection.isPresent()) {
      reject(block, objection.get());
      return;
    }
    Vote vote = new Vote(states.failedViewsBefore(block), abandoned);
    builder.drafts.onProposal(parent.block());
    builder.validate(
        block.header(),
        parent,
        () ->
            effect.checkClock()
                ? execution.validateForVote(block, payload, parent.reference(), vote)
                : execution.validate(block, payload, parent.reference()),
        (verdict, failure) -> {
          Hash before = parent.reference().commitment();
          var refusal =
              BlockBuildOutcome.Failed.of(
                  block.header().stateCommitment(), before, verdict, failure);
          if (refusal.isEmpty()) {
            builder.drafts.onProposalAccepted(block);
          } else if (verdict != null || !vote.isOver()) {
            builder.drafts.onProposalFailed(block.view(), payload, refusal.get());
          }
          if (verdict == null) {
            failures.onFailure("validation of " + block, failure);
            failed.run();
          } else if (!onVerdict(block, payload, verdict)
              && !effect.checkClock() // The block is certified, or was accepted before a restore.
              && block.view().isAfter(states.decidedView())) {
            execution.onCertifiedRejected(block, parent.block(), verdict);
          }
        },
        () ->
            states.whenKnown(
                block.leaf().parent(),
                again -> validate(effect, payload, again, abandoned, failed)));
  }

  /**
   * Passes the application's verdict to the replica, and returns whether the block is accepted. A
   * block whose state commitment differs from the application's is rejected.
   */
  private boolean onVerdict(Block block, Payload payload, Verdict verdict) {
    return switch (verdict) {
      case Verdict.Accepted accepted -> {
        if (!accepted.state().commitment().equals(block.header().stateCommitment())) {
          reject(
              block,
              ("its state commitment does not match the resulting state:"
                      + " the header has %s, the application computes %s")
                  .formatted(block.header().stateCommitment(), accepted.state().commitment()));
          yield false;
        }
        Payload held = dispersed ? held(block, payload) : payload;
        Payload counted = held == null ? null : effective.apply(held);
        pool.onAccepted(block, counted);
        if (counted != null) {
          unapplied.add(block, counted);
        }
        replica.accept(new Input.Validated(block.commitment(), true));
        states.accepted(
            block, accepted.state()); // Last: it runs the calls that wait for the state.
        yield true;
      }
      case Verdict.Rejected rejected -> {
        reject(block, rejected.reason());
        yield false;
      }
    };
  }

  /** Returns the payload of a dispersed block, which may have arrived during the validation. */
  private @Nullable Payload held(Block block, Payload validated) {
    return validated.encoded().isEmpty() ? memory.find(block.header()).orElse(null) : validated;
  }

  /** The payload of an undecided block has arrived, perhaps after its validation. Any thread. */
  public void onPayload(Block block, Payload payload) {
    lane.execute(() -> {
      Payload counted = effective.apply(payload);
      pool.onPayload(block, counted);
      unapplied.add(block, counted);
      context.poolChanged().run();
      payloadWait.onPayload();
    });
  }

  private void reject(Block block, String reason) {
    reject(
        block,
        reason,
        "If this repeats, check that all members have correct clocks and the same version"
            + " of the application. If they do, the leader may be faulty");
  }

  private void reject(Block block, String reason, String advice) {
    trouble.accept(block + " was rejected: " + reason + ". " + advice);
    replica.accept(new Input.Validated(block.commitment(), false));
  }

  // ---------------------------------------------------------------- restore

  /**
   * Holds back builds, validations and pool rechecks until {@link #resume}, and discards the
   * results of those that are running. Any thread.
   *
   * @return completes when the running ones have ended, which may be never
   */
  public CompletableFuture<Void> suspend() {
    CompletableFuture<Void> ended = new CompletableFuture<>();
    lane.execute(() -> {
      states.suspend();
      recheck.suspend();
      reads.discard(ended);
    });
    return ended;
  }

  /**
   * Discards the cached states after the suspended application's state has been replaced by that at
   * this height. Thread-safe.
   *
   * @param validateAgain receives each accepted, undecided block on the lane, parents first
   */
  public void onRestored(BlockHeight height, Consumer<Block> validateAgain) {
    lane.execute(() -> {
      pool.onUnretrievable(height);
      context.poolChanged().run();
      states.invalidate().forEach(validateAgain);
    });
  }

  /** Lets builds, validations and pool rechecks run again after {@code suspend}. Any thread. */
  public void resume() {
    lane.execute(() -> {
      states.resume();
      recheck.resume();
    });
  }

  // ---------------------------------------------------------------- decide

  /**
   * Records decided blocks in the cache of application states, the pool and the submitters' pending
   * receipts. They take effect in the order of the calls, at the latest when {@code
   * DecidedBlockApplier} is notified that they are durable. Thread-safe.
   */
  public void decided(List<FinalBlock> blocks) {
    time.decided(blocks.getLast().block().view());
    lane.executeWithNext(() -> {
      for (FinalBlock each : blocks) {
        states.decided(each.block());
        Optional<Payload> counted = each.payload().map(effective);
        pool.onDecided(each.block(), counted.orElse(null));
        counted.ifPresent(payload -> context.receipts().onDecided(each.height(), payload));
      }
      context.poolChanged().run();
    });
  }

  /**
   * Records that the chain continues from the block of a snapshot, without the blocks before it.
   * Takes the place of {@link #decided} for that block. Thread-safe.
   */
  public void skippedTo(Block block) {
    time.decided(block.view());
    lane.executeWithNext(() -> {
      states.decided(block);
      pool.skipTo(block.height());
      pool.onDecided(block, Payload.EMPTY);
      context.poolChanged().run();
    });
  }

  /**
   * Records that a block is final although {@link #decided} must wait for a missing payload. This
   * is needed because the replica builds on the block meanwhile, and asks for each verdict only
   * once. Thread-safe.
   */
  public void decidedAhead(Block block) {
    lane.execute(() -> states.reached(block));
  }

  /** The payload of an applied block has been retrieved and delivered. On the lane. */
  public void onRetrieved(Block block, Payload payload) {
    Payload counted = effective.apply(payload);
    boolean onlySearched = pool.unseen().isOnlySearched(block.height());
    Payload settled = onlySearched ? pool.pendingIn(counted) : counted;
    pool.onRetrieved(block, settled);
    context.receipts().onDecided(block.height(), settled);
    pool.unseen().onRetrieved(block.height(), counted.transactions().size());
    context.receipts().onApplied(block.height());
    context.poolChanged().run();
    pool.neededPayloads(states.appliedHeight()).forEach(execution::retrieve);
    payloadWait.onPayload();
  }

  /** Another epoch begins, and the undecided blocks of this one are abandoned. Any thread. */
  public void begin(Membership next, int self) {
    time = time.in(next, self);
    outage().onEpoch();
    lane.execute(() -> {
      unapplied.setLimits(next.limits());
      pool.onEpochEnded();
      context.poolChanged().run();
    });
  }

  /**
   * Records that the application has applied all blocks up to this height. Runs on the application
   * lane.
   */
  public void onApplied(BlockHeight height) {
    unapplied.onApplied(height);
    states.applied(height);
    context.receipts().onApplied(height);
    recheck.ask();
    if (dispersed) {
      pool.neededPayloads(height).forEach(execution::retrieve);
    }
  }
}
