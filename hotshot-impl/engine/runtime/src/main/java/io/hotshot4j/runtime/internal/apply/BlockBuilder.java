package io.hotshot4j.runtime.internal.apply;

import io.hotshot4j.api.app.BlockDraft;
import io.hotshot4j.api.app.BlockStamp;
import io.hotshot4j.api.app.BuildContext;
import io.hotshot4j.api.app.Screening;
import io.hotshot4j.api.app.StateRef;
import io.hotshot4j.api.app.Verdict;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeader;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.NextEpoch;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.QuorumCertificate;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.core.Effect;
import io.hotshot4j.runtime.internal.custody.PayloadMemory;
import io.hotshot4j.runtime.internal.lane.Scheduling;
import io.hotshot4j.runtime.internal.verify.Arrival;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Builds this node's blocks: fixes the timestamp, asks the application for a draft, and proposes an
 * empty block if the draft is late or fails.
 *
 * <p>That empty block and the draft of the default {@code build} repeat the parent's state
 * commitment, although the block may change the state. The builder corrects such a header with the
 * commitment that {@code validate} returns.
 *
 * <p>While {@link PayloadAttempts} or rule W1 allows no payload, a draft with transactions is
 * replaced by that empty block, with the end of the epoch if one is due. Nothing of the draft is
 * kept, because its state commitment and header may depend on its payload in ways that validation
 * cannot check.
 */
final class BlockBuilder {
  /** This many builds prepare an empty block first, after one held the lane past its deadline. */
  static final int GUARDED_BUILDS = 64;

  private final ApplicationContext context;
  private final Optional<Screening> screening;
  private final Validation validation;
  private final Genesis genesis;
  private final Scheduling scheduling;
  private final Supplier<NetworkTime> time;
  private final StateReads reads;
  private final FailureReporter failures;
  private final FailureReporter invalidDrafts;
  private final Drafts drafts;
  private final BlockMaker maker;
  private final EpochRules epochs;
  private final StateChanges changes = new StateChanges();

  /** Nothing is known about the speed of the first build. On the lane. */
  private int guardedBuilds = 1;

  /** Validates a block as {@link Execution#validate} does. */
  @FunctionalInterface
  interface Validation {
    CompletionStage<Verdict> validate(Block block, Payload payload, StateRef parentState);
  }

  BlockBuilder(
      ApplicationContext context,
      Validation validation,
      Genesis genesis,
      Scheduling scheduling,
      PayloadMemory memory,
      Supplier<NetworkTime> time,
      EpochRules epochs,
      StateReads reads) {
    this.reads = reads;
    this.context = context;
    this.failures = new FailureReporter(context.trouble(), scheduling::nanoTime);
    this.invalidDrafts = new FailureReporter(context.trouble(), scheduling::nanoTime);
    this.drafts = new Drafts(context, reads, scheduling::nanoTime);
    this.screening = context.application().screening();
    this.validation = validation;
    this.genesis = genesis;
    this.scheduling = scheduling;
    this.time = time;
    this.maker = new BlockMaker(context.application(), genesis, memory);
    this.epochs = epochs;
  }

  /** Learns from a verdict on any member's block. On the lane. */
  void onVerdict(BlockHeader header, States.State parent, @Nullable Verdict verdict) {
    if (verdict instanceof Verdict.Accepted accepted) {
      changes.onAccepted(header, parent.reference().commitment(), accepted.state().commitment());
    }
  }

  /** Returns a job that passes blocks to {@code answer}; only the first of them counts. */
  Job job(Effect.Build effect, Consumer<Arrival> answer) {
    return new Job(effect, answer);
  }

  /** The work on one block. */
  final class Job implements PendingBuild {
    private final Effect.Build effect;
    private final Consumer<Arrival> answer;
    private final Membership membership;
    private final Hash parentState;

    // Guarded by this.
    private @Nullable BlockHeader emptyHeader;
    private boolean emptyWanted;

    /** Finds the empty block's header on the lane. Null unless that has been put off. */
    private @Nullable Runnable deferred;

    private boolean hasDeferred;

    /** The application's block while it is being validated, unless it is expected to be wrong. */
    private volatile @Nullable Arrival uncorrected;

    private volatile boolean failed;

    /** The empty block, with the end of the epoch, if this block must be empty. On the lane. */
    private @Nullable BlockHeader substitute;

    private Job(Effect.Build effect, Consumer<Arrival> answer) {
      this.effect = effect;
      this.answer = answer;
      this.membership = epochs.after(effect.parent());
      this.parentState = effect.parent().header().stateCommitment();
    }

    /**
     * Calls the application. On the lane.
     *
     * @param onDraft run on the lane once {@code build} has completed or failed
     */
    void start(
        States.State parent,
        Optional<List<Payload>> undecided,
        QuorumCertificate highQc,
        PayloadAttempts attempts,
        Runnable onDraft) {
      long began = scheduling.nanoTime();
      Optional<NextEpoch> end = epochs.endToPropose(membership.epoch(), parent.reference());
      int maxPayloadBytes = maker.maxPayloadBytes(end);
      boolean allowsPayload = !mustBeEmpty(end) && attempts.allowsPayload(end.isPresent());
      int maxTransactions = allowsPayload ? genesis.maxTransactions() : 0;
      screening.ifPresent(it -> context.pool().prioritize(it, maxTransactions, maxPayloadBytes));
      List<Transaction> pending =
          context
              .pool()
              .select(
                  effect.view(), effect.parent().commitment(), maxTransactions, maxPayloadBytes);
      BlockHeader empty = maker.emptyHeader(timestamp(), parentState);
      substitute = allowsPayload ? null : end.map(empty::ending).orElse(empty);
      prepareEmpty(empty, parent);
      BuildContext building =
          new BuildContext(
              effect.view(),
              effect.parent(),
              parent.reference(),
              pending,
              maxTransactions,
              maxPayloadBytes,
              Duration.ofNanos(Math.max(0, effect.budgetNanos() - scheduling.nanoTime() + began)));
      BlockStamp stamp =
          new Stamp(effect, membership, empty.timestampMillis(), end, undecided, highQc);
      long called = scheduling.nanoTime();
      drafts.request(
          building,
          stamp,
          (draft, failure) -> {
            if (draft == null) {
              failures.onFailure("building the block for view " + effect.view(), failure);
              replaceDraft(parent, this::answerEmpty);
            } else {
              finish(draft, empty, end, parent);
            }
            onDraft.run();
          },
          this::answerEmpty);
      boolean heldLane = scheduling.nanoTime() - called >= effect.budgetNanos();
      guardedBuilds = heldLane ? GUARDED_BUILDS : Math.max(0, guardedBuilds - 1);
    }

    /** Rule W1. */
    private boolean mustBeEmpty(Optional<NextEpoch> end) {
      return end.isPresent() && membership.hasSettlementTree();
    }

    /** Validation runs the application's hooks, so it waits until the empty block is needed. */
    private void prepareEmpty(BlockHeader empty, States.State parent) {
      long generation = reads.generation();
      Runnable prepare =
          () -> {
            if (generation == reads.generation()) {
              correct(empty, Payload.EMPTY, parent, this::onEmptyHeader);
            } else {
              onEmptyHeader(empty); // A restore has replaced the parent's state.
            }
          };
      synchronized (this) {
        if (guardedBuilds == 0 && !emptyWanted && changes.mayChange(empty, parentState)) {
          deferred = prepare;
          hasDeferred = true;
          return;
        }
      }
      prepare.run();
    }

    private void finish(
        BlockDraft draft, BlockHeader empty, Optional<NextEpoch> end, States.State parent) {
      BlockHeader header;
      Arrival asBuilt;
      try {
        header = maker.header(draft, empty.timestampMillis(), end);
        asBuilt = maker.built(effect, header, draft.payload());
      } catch (IllegalArgumentException e) {
        invalidDrafts.report(String.valueOf(e.getMessage()));
        replaceDraft(parent, this::answerEmpty);
        return;
      }
      if (header.equals(empty)) {
        answerEmpty();
        return;
      }
      boolean isInvalid = mustBeEmpty(end) && header.payloadLength() > 0;
      uncorrected = isInvalid || changes.needsCorrection(header) ? null : asBuilt;
      Consumer<BlockHeader> propose =
          right ->
              answer.accept(
                  right.equals(header) ? asBuilt : maker.built(effect, right, draft.payload()));
      Runnable proposeDraft = () -> correct(header, draft.payload(), parent, propose);
      if (substitute == null || header.payloadLength() == 0) {
        proposeDraft.run();
        return;
      }
      context
          .trouble()
          .accept(
              "the block for view %s has transactions although %s;"
                      .formatted(
                          effect.view(),
                          isInvalid ? "it ends the epoch" : "the DA committee may have no quorum")
                  + " make build return an empty payload when maxTransactions is 0");
      replaceDraft(parent, isInvalid ? this::answerEmpty : proposeDraft);
    }

    /**
     * Proposes the substitute if there is one and the application accepts it. A rejected one would
     * never be decided, so this leader would never try a payload again.
     */
    private void replaceDraft(States.State parent, Runnable otherwise) {
      failed = true;
      if (substitute == null) {
        otherwise.run();
        return;
      }
      validate(
          substitute,
          Payload.EMPTY,
          parent,
          right -> answer.accept(maker.built(effect, right, Payload.EMPTY)),
          otherwise,
          this::answerEmpty);
    }

    /**
     * Continues with the header to propose. If the application rejects the block or fails, the
     * header stays as it is; the validation of the proposal then reports the problem.
     */
    private void correct(
        BlockHeader header, Payload payload, States.State parent, Consumer<BlockHeader> next) {
      if (!header.stateCommitment().equals(parentState)
          || !changes.mayChange(header, parentState)) {
        next.accept(header);
        return;
      }
      Runnable unchanged = () -> next.accept(header);
      validate(header, payload, parent, next, unchanged, unchanged);
    }

    /** Passes the header with the resulting state to {@code next} if the application accepts it. */
    private void validate(
        BlockHeader header,
        Payload payload,
        States.State parent,
        Consumer<BlockHeader> next,
        Runnable rejected,
        Runnable discarded) {
      Block trial =
          Block.extending(effect.parent().leaf(), effect.view(), membership.epoch(), header);
      reads.call(
          () -> validation.validate(trial, payload, parent.reference()),
          (verdict, failure) -> {
            onVerdict(header, parent, verdict);
            if (verdict instanceof Verdict.Accepted accepted) {
              next.accept(header.withStateCommitment(accepted.state().commitment()));
            } else {
              rejected.run();
            }
          },
          discarded);
    }

    @Override
    public boolean hasFailed() {
      return failed;
    }

    @Override
    public void onLate() {
      Arrival asBuilt = uncorrected;
      BlockHeader unchanged = maker.emptyHeader(timestamp(), parentState);
      if (asBuilt != null) {
        answer.accept(asBuilt);
      } else if (changes.needsCorrection(unchanged)
          || changes.mayChange(unchanged, parentState) && expectsEmptyHeader()) {
        answerEmpty();
      } else {
        answer.accept(maker.built(effect, unchanged, Payload.EMPTY));
      }
    }

    private synchronized boolean expectsEmptyHeader() {
      return emptyHeader != null || hasDeferred;
    }

    private synchronized void onEmptyHeader(BlockHeader header) {
      emptyHeader = header;
      if (emptyWanted) {
        answerEmpty();
      }
    }

    /** Answers with the empty block as soon as its header is known. */
    private synchronized void answerEmpty() {
      emptyWanted = true;
      if (emptyHeader != null) {
        answer.accept(maker.built(effect, emptyHeader, Payload.EMPTY));
      } else if (deferred != null) {
        context.lane().execute(deferred);
        deferred = null;
      }
    }

    private long timestamp() {
      long parentMillis = effect.parent().header().timestampMillis();
      return Math.max(
          parentMillis, time.get().timestamp(effect.view(), parentMillis, scheduling.wallMillis()));
    }
  }
}
