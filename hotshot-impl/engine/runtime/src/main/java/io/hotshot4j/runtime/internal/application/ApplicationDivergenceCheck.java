package io.hotshot4j.runtime.internal.application;

import io.hotshot4j.api.DivergenceException;
import io.hotshot4j.api.app.StateRef;
import io.hotshot4j.api.app.Verdict;
import io.hotshot4j.api.app.VoteContext;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.runtime.internal.lane.CompletionStages;
import io.hotshot4j.runtime.internal.lane.Lane;
import io.hotshot4j.runtime.internal.payload.UrgentPayloadRequest;
import io.hotshot4j.support.internal.text.FailureText;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Stops a node whose application disagrees with a certified block. An honest member has accepted
 * such a block, and validation is deterministic (rule A1), so every correct application does. A
 * decided block that was not accepted here is validated before it is applied; one that was costs a
 * lookup. On the application lane.
 */
public final class ApplicationDivergenceCheck implements BlockExecutionStrategy {
  private final BlockExecutionStrategy execution;
  private final ApplicationStatesByBlock states;
  private final Lane lane;
  private final Setting setting;

  /** The last block that was applied, with the state after it. */
  private ApplicationStatesByBlock.@Nullable State last;

  /** Whether the application has accepted any decided block since the start. */
  private boolean hasAccepted;

  /**
   * Whether the application has reproduced a change of the state commitment, which confirms that
   * its state is at the expected height.
   */
  private boolean inStep;

  private boolean failing;
  private volatile Optional<String> doubt = Optional.empty();

  /**
   * The node that the check runs in.
   *
   * @param isMember whether it is a member, whose application must be able to validate
   * @param initialState the commitment in the genesis
   * @param appliedRange what is known about the application's state at startup
   * @param chain returns the decided block at a height, if it can be read
   * @param validations makes the calls for decided blocks
   * @param trouble takes errors that do not stop the node
   * @param onFailure stops the node
   */
  public record Setting(
      boolean isMember,
      Hash initialState,
      PossiblyAppliedBlocks appliedRange,
      Function<BlockHeight, Optional<Block>> chain,
      TimeLimitedDecidedBlockValidator validations,
      Consumer<String> trouble,
      Consumer<Throwable> onFailure) {}

  /**
   * Wraps {@code execution}, to check that the application agrees with each decided block before it
   * is applied.
   */
  public ApplicationDivergenceCheck(
      BlockExecutionStrategy execution,
      ApplicationStatesByBlock states,
      Lane lane,
      Setting setting) {
    this.execution = execution;
    this.states = states;
    this.lane = lane;
    this.setting = setting;
  }

  /**
   * Returns a description of a disagreement with a certified block that does not yet prove
   * divergence, if any. It is cleared when the application accepts a later block. Thread-safe.
   */
  public Optional<String> doubt() {
    return doubt;
  }

  @Override
  public CompletionStage<Verdict> validate(Block block, Payload payload, StateRef parentState) {
    return execution.validate(block, payload, parentState);
  }

  @Override
  public CompletionStage<Verdict> validateForVote(
      Block block, Payload payload, StateRef parentState, VoteContext vote) {
    return execution.validateForVote(block, payload, parentState, vote);
  }

  @Override
  public void onCertifiedRejected(Block block, Block parent, Verdict verdict) {
    disagree(block, parent, verdict).ifPresent(setting.onFailure());
  }

  @Override
  public CompletionStage<Void> apply(FinalBlock decided, BlockHeight lastDecided) {
    Block block = decided.block();
    Optional<ApplicationStatesByBlock.State> parent = parentOf(block);
    last = unvalidated(block);
    Optional<StateRef> validated = states.validated(block.height());
    if (validated.isPresent()) {
      agree(block, parent, validated.get());
    }
    if (validated.isPresent() || parent.isEmpty()) {
      return execution.apply(decided, lastDecided);
    }
    Payload payload = decided.payload().orElse(Payload.EMPTY);
    CompletableFuture<Void> checked = new CompletableFuture<>();
    CompletionStages.then(
        setting
            .validations()
            .call(() -> execution.validate(block, payload, parent.get().reference())),
        lane::execute,
        (verdict, failure) ->
            onVerdict(block, parent.get(), verdict, failure)
                .ifPresentOrElse(checked::completeExceptionally, () -> checked.complete(null)));
    // The block is applied on the application's executor, because checked is completed there,
    // whether the validation succeeds or fails.
    return checked.thenCompose(_ -> execution.apply(decided, lastDecided));
  }

  @Override
  public CompletionStage<Void> complete(Block block, Payload payload) {
    return execution.complete(block, payload);
  }

  @Override
  public void onRestored(BlockHeight height) {
    execution.onRestored(height);
  }

  @Override
  public void retrieveUrgently(UrgentPayloadRequest request) {
    execution.retrieveUrgently(request);
  }

  @Override
  public void retrieve(BlockHeight height) {
    execution.retrieve(height);
  }

  /**
   * Returns a block's parent with its state: the last applied block or, after a start or a
   * snapshot, the one in the log. Empty if that is pruned or unreadable.
   */
  private Optional<ApplicationStatesByBlock.State> parentOf(Block block) {
    return last != null && last.block().commitment().equals(block.leaf().parent())
        ? Optional.of(last)
        : setting
            .chain()
            .apply(new BlockHeight(block.height().value() - 1))
            .map(ApplicationDivergenceCheck::unvalidated);
  }

  private static ApplicationStatesByBlock.State unvalidated(Block block) {
    return new ApplicationStatesByBlock.State(block, StateRef.of(block.header().stateCommitment()));
  }

  private Optional<DivergenceException> onVerdict(
      Block block,
      ApplicationStatesByBlock.State parent,
      @Nullable Verdict verdict,
      @Nullable Throwable failure) {
    if (verdict == null) {
      // An exception or timeout in validate does not prove divergence, so it is only reported. If
      // the state is wrong, the next verdict shows it.
      if (!failing) {
        setting
            .trouble()
            .accept(
                "validation of "
                    + block
                    + " failed: "
                    + FailureText.describe(failure)
                    + ". If this repeats, check the application");
      }
      failing = true;
      return Optional.empty();
    }
    failing = false;
    if (verdict instanceof Verdict.Accepted accepted
        && accepted.state().commitment().equals(block.header().stateCommitment())) {
      // Does not keep the validated state of a block that the application may have applied before
      // the restart: an application may recognise a replayed block by its missing state.
      PossiblyAppliedBlocks start = setting.appliedRange();
      if (start.verified() || block.height().isAfter(start.repeatsUpTo())) {
        states.acceptedLate(block.height(), accepted.state());
      }
      agree(block, Optional.of(parent), accepted.state());
      return Optional.empty();
    }
    return disagree(block, parent.block(), verdict);
  }

  private void agree(Block block, Optional<ApplicationStatesByBlock.State> parent, StateRef state) {
    last = new ApplicationStatesByBlock.State(block, state);
    hasAccepted = true;
    if (!inStep && block.header().transactionCount() > 0 && parent.isPresent()) {
      inStep = !parent.get().block().header().stateCommitment().equals(state.commitment());
    }
    if (doubt.isPresent()) {
      doubt = Optional.empty();
    }
  }

  /** Returns the reason to stop, unless a correct application could have given this verdict. */
  private Optional<DivergenceException> disagree(Block block, Block parent, Verdict verdict) {
    Optional<Hash> actual =
        switch (verdict) {
          case Verdict.Accepted(var state) -> Optional.of(state.commitment());
          case Verdict.Rejected _ -> Optional.empty();
        };
    // A non-member can follow the chain without validating, so its application's validate may be a
    // stub, whose disagreement proves nothing.
    boolean mayBeStub = !setting.isMember() && !setting.appliedRange().verified() && !inStep;
    if (mayBeStub && actual.filter(each -> isPlaceholder(each, parent)).isPresent()) {
      return Optional.empty();
    }
    Hash expected = block.header().stateCommitment();
    String what =
        "the network certified the block at height %s with state commitment %s, but the application"
                .formatted(block.height(), expected)
            + (verdict instanceof Verdict.Rejected rejected
                ? " rejects it: " + rejected.reason()
                : " computes " + actual.orElseThrow());
    boolean mayBeRepeat = !inStep && setting.appliedRange().mayInclude(block);
    if (mayBeRepeat || mayBeStub && actual.isEmpty() && !hasAccepted) {
      if (doubt.isEmpty()) {
        setting
            .trouble()
            .accept(
                "cannot confirm the application's state yet: "
                    + what
                    + ". No action is needed if the node becomes ready. Otherwise its state may have"
                    + " diverged; see doc/embedding/bugs.md#find-the-difference");
      }
      doubt = Optional.of(what);
      return Optional.empty();
    }
    String message =
        "The application's state has diverged: "
            + what
            + ". "
            + FailureText.divergenceAdvice(block.height().value());
    return Optional.of(new DivergenceException(message, block.height(), expected, actual));
  }

  private boolean isPlaceholder(Hash commitment, Block parent) {
    return commitment.equals(parent.header().stateCommitment())
        || commitment.equals(setting.initialState())
        || commitment.equals(Hash.ZERO);
  }
}
