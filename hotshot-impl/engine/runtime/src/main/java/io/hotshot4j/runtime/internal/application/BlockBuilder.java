package io.hotshot4j.runtime.internal.application;

import io.hotshot4j.api.app.BlockDraft;
import io.hotshot4j.api.app.BlockStamp;
import io.hotshot4j.api.app.BuildContext;
import io.hotshot4j.api.app.Screening;
import io.hotshot4j.api.app.StateRef;
import io.hotshot4j.api.app.Verdict;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeader;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.NextEpoch;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.QuorumCertificate;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.core.Effect;
import io.hotshot4j.runtime.internal.application.BlockBuildOutcome.Built;
import io.hotshot4j.runtime.internal.application.BlockBuildOutcome.Cause;
import io.hotshot4j.runtime.internal.application.BlockBuildOutcome.Failed;
import io.hotshot4j.runtime.internal.lane.Scheduling;
import io.hotshot4j.runtime.internal.payload.PayloadAndShareCache;
import io.hotshot4j.runtime.internal.verify.ReplicaWorkItem;
import io.hotshot4j.support.internal.text.FailureText;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Builds this node's blocks: fixes the timestamp, gets from the application the drafts (candidate
 * blocks) that {@link DraftRequester} asks for, and proposes an empty block if none succeeds in
 * time.
 *
 * <p>That empty block and the draft of the default {@code build} repeat the parent's state
 * commitment, although the block may change the state. The builder corrects such a header with the
 * commitment that {@code validate} returns.
 *
 * <p>While {@link EmptyBlocksAfterDaFailure} or rule W1 (an epoch's last block is empty) allows no
 * payload, a draft with transactions is replaced by that empty block, with the end of the epoch if
 * one is due. Nothing of the draft is kept, because its state commitment and header may depend on
 * its payload in ways that validation cannot check.
 */
final class BlockBuilder {
  /**
   * For this many builds after one has blocked the application's thread past its deadline, the
   * empty fallback block is prepared before {@code build} is called, so that it is ready in time.
   */
  static final int GUARDED_BUILDS = 64;

  final DraftRequester drafts;
  private final ApplicationCallDependencies context;
  private final Optional<Screening> screening;
  private final Validation validation;
  private final Scheduling scheduling;
  private final Supplier<PeerClockEstimator> time;
  private final UnfinishedCallbacks reads;
  private final DraftToBlockConverter maker;
  private final EpochEndEligibility epochs;
  private final CommitmentChangePredictor changes = new CommitmentChangePredictor();

  /**
   * The number of further builds that prepare their empty fallback block first. It starts at 1,
   * because the speed of the first build is unknown. Accessed on the application lane.
   */
  private int guardedBuilds = 1;

  /** Validates a block as {@link BlockExecutionStrategy#validate} does. */
  @FunctionalInterface
  interface Validation {
    CompletionStage<Verdict> validate(Block block, Payload payload, StateRef parentState);
  }

  BlockBuilder(
      ApplicationCallDependencies context,
      Validation validation,
      Scheduling scheduling,
      PayloadAndShareCache memory,
      Supplier<PeerClockEstimator> time,
      EpochEndEligibility epochs,
      UnfinishedCallbacks reads) {
    this.reads = reads;
    this.context = context;
    this.drafts = new DraftRequester(context, scheduling::nanoTime);
    this.screening = context.application().screening();
    this.validation = validation;
    this.scheduling = scheduling;
    this.time = time;
    this.maker = new DraftToBlockConverter(context.application(), memory);
    this.epochs = epochs;
  }

  /**
   * Runs the validation of any member's block, like {@link UnfinishedCallbacks#call}, and records
   * its duration, verdict and change of state for later drafts.
   */
  void validate(
      BlockHeader header,
      ApplicationStatesByBlock.State parent,
      Supplier<CompletionStage<Verdict>> validate,
      BiConsumer<@Nullable Verdict, @Nullable Throwable> next,
      Runnable discarded) {
    reads.call(
        validate,
        scheduling::nanoTime,
        (verdict, failure, nanos) -> {
          if (verdict instanceof Verdict.Accepted accepted) {
            changes.onAccepted(
                header, parent.reference().commitment(), accepted.state().commitment());
            drafts.size.validations.add(header.transactionCount(), nanos);
            drafts.outage.onAccepted(header.transactionCount() > 0);
          }
          if (verdict != null && header.transactionCount() == 0) {
            drafts.outage.onEmptyBlock(parent.block().height().value(), verdict);
          }
          next.accept(verdict, failure);
        },
        discarded);
  }

  /** Returns a job that passes blocks to {@code answer}; only the first of them counts. */
  Job job(Effect.Build effect, Consumer<ReplicaWorkItem> answer) {
    return new Job(effect, answer);
  }

  /** The work on one block. */
  final class Job implements PendingBuild {
    private final Effect.Build effect;
    private final Consumer<ReplicaWorkItem> answer;
    private final Membership membership;
    private final Hash parentState;

    // Guarded by this.
    private @Nullable BlockHeader emptyHeader;
    private boolean emptyWanted;

    /**
     * The task that computes the empty block's header on the lane, if it was postponed until that
     * block is wanted.
     */
    private @Nullable Runnable deferred;

    /**
     * The application's block while it is being validated, to be proposed as it is if the deadline
     * passes. Null if the block must be validated first, or its state commitment is expected to be
     * wrong.
     */
    private volatile @Nullable ReplicaWorkItem uncorrected;

    private volatile boolean failed;
    private volatile boolean isLate;

    private Job(Effect.Build effect, Consumer<ReplicaWorkItem> answer) {
      this.effect = effect;
      this.answer = answer;
      this.membership = epochs.after(effect.parent());
      this.parentState = effect.parent().header().stateCommitment();
    }

    /**
     * Calls the application. On the lane.
     *
     * @param hasParent whether the application still has the parent's state
     * @param onDraft run on the lane once the last draft has completed or failed
     */
    void start(
        ApplicationStatesByBlock.State parent,
        BooleanSupplier hasParent,
        Optional<List<Payload>> undecided,
        QuorumCertificate highQc,
        EmptyBlocksAfterDaFailure attempts,
        Runnable onDraft) {
      var block = new Drafting(parent, hasParent, undecided, highQc, attempts, onDraft);
      prepareEmpty(block.empty, parent);
      guardedBuilds = Math.max(0, guardedBuilds - 1);
      drafts.request(effect, block.maxTransactions, block.maxPayloadBytes, block);
    }

    /**
     * Has the application build candidates for one block, all with the same timestamp and size
     * limits. On the application lane.
     */
    private final class Drafting implements DraftRequester.Target {
      private final long dueNanos = scheduling.nanoTime() + effect.budgetNanos();
      private final ApplicationStatesByBlock.State parent;
      private final BooleanSupplier hasParent;
      private final Optional<List<Payload>> undecided;
      private final QuorumCertificate highQc;
      private final Runnable onDraft;
      private final Optional<NextEpoch> end;
      private final BlockHeader empty;
      private final int maxTransactions;
      private final int maxPayloadBytes;

      Drafting(
          ApplicationStatesByBlock.State parent,
          BooleanSupplier hasParent,
          Optional<List<Payload>> undecided,
          QuorumCertificate highQc,
          EmptyBlocksAfterDaFailure attempts,
          Runnable onDraft) {
        this.parent = parent;
        this.hasParent = hasParent;
        this.undecided = undecided;
        this.highQc = highQc;
        this.onDraft = onDraft;
        end = epochs.endToPropose(membership.epoch(), parent.reference());
        maxPayloadBytes =
            membership.limits().maxBlockBytes() - end.map(NextEpoch::encodedLength).orElse(0);
        boolean allowsPayload = !mustBeEmpty() && attempts.allowsPayload(end.isPresent());
        maxTransactions = allowsPayload ? membership.limits().maxTransactions() : 0;
        empty = maker.emptyHeader(timestamp(), parentState);
      }

      /**
       * Returns whether the block must be empty because it ends an epoch with a DA committee and
       * protocol version 3 or later (rule W1). A dispersed payload can prove invalid after the
       * decision, which must not happen to an epoch's last block.
       */
      private boolean mustBeEmpty() {
        return end.isPresent() && membership.hasSettlementTree();
      }

      @Override
      public List<Transaction> select(int maxCount) {
        screening.ifPresent(it -> context.pool().prioritize(it, maxCount, maxPayloadBytes));
        return context.pool().select(effect.view(), effect.parent(), maxCount, maxPayloadBytes);
      }

      @Override
      public int leaders() {
        return membership.committee().size();
      }

      @Override
      public boolean isCurrent() {
        return hasParent.getAsBoolean();
      }

      @Override
      public void draft(
          BuildTransactionOffer offer, boolean validates, Consumer<BlockBuildOutcome> next) {
        long called = scheduling.nanoTime();
        BuildContext building =
            new BuildContext(
                effect.view(),
                effect.parent(),
                parent.reference(),
                offer.pending(),
                maxTransactions,
                maxPayloadBytes,
                Duration.ofNanos(Math.max(0, dueNanos - called)));
        BlockStamp stamp =
            new BlockInfoForBuild(
                effect,
                membership,
                empty.timestampMillis(),
                end,
                undecided,
                highQc,
                offer,
                Duration.ofNanos(drafts.size.targetNanos()));
        reads.call(
            () -> context.application().build(building, stamp),
            scheduling::nanoTime,
            (draft, failure, nanos) -> {
              if (draft == null) {
                next.accept(Failed.thrown("build", failure));
              } else {
                drafts.size.onBuilt(offer.all(), draft.payload(), nanos);
                complete(draft, validates || offer.group().isRetry(), next);
              }
            },
            Job.this::answerEmpty);
        if (scheduling.nanoTime() - called >= effect.budgetNanos()) {
          guardedBuilds = GUARDED_BUILDS;
        }
      }

      /**
       * Adds a header to what the application has built, and passes the outcome to {@code next}.
       * Validates the block first if {@code validates} is set or its state commitment may need
       * correction.
       */
      private void complete(BlockDraft draft, boolean validates, Consumer<BlockBuildOutcome> next) {
        Payload payload = draft.payload();
        Optional<String> excess = excess(payload);
        if (excess.isPresent()) {
          next.accept(new Failed(Cause.TOO_LARGE, "build", excess.get()));
          return;
        }
        BlockHeader header;
        ReplicaWorkItem asBuilt;
        try {
          header = maker.header(draft, empty.timestampMillis(), end);
          asBuilt = maker.built(effect, header, payload);
        } catch (RuntimeException e) {
          // Failure policy: the draft counts as failed if its header is too long or the
          // application's commit throws.
          String reason = "returned an unusable draft: " + FailureText.describe(e);
          next.accept(new Failed(Cause.THROWN, "build", reason));
          return;
        }
        Consumer<BlockHeader> propose =
            right ->
                answer.accept(right.equals(header) ? asBuilt : maker.built(effect, right, payload));
        if (maxTransactions == 0 && header.payloadLength() > 0) {
          next.accept(new Built(payload, false, () -> refuse(header, payload, propose)));
        } else if (!validates && header.equals(empty)) {
          next.accept(new Built(payload, false, Job.this::answerEmpty));
        } else if (!validates && !mayNeedCorrection(header)) {
          next.accept(new Built(payload, false, () -> propose.accept(header)));
        } else {
          uncorrected = validates || changes.needsCorrection(header) ? null : asBuilt;
          validate(
              header,
              payload,
              parent,
              right -> next.accept(new Built(payload, true, () -> propose.accept(right))),
              failure -> {
                uncorrected = null;
                next.accept(failure);
              },
              () -> {
                if (validates) {
                  answerEmpty();
                } else {
                  propose.accept(header);
                }
              });
        }
      }

      /** Returns how a payload exceeds the limits of this block, if it does. */
      private Optional<String> excess(Payload payload) {
        int count = payload.transactions().size();
        int length = payload.encoded().length();
        int maxCount = membership.limits().maxTransactions();
        return count > maxCount || length > maxPayloadBytes
            ? Optional.of(
                "returned %d transactions and %d bytes, but the limits are %d and %d"
                    .formatted(count, length, maxCount, maxPayloadBytes))
            : Optional.empty();
      }

      @Override
      public void finish(@Nullable Built draft) {
        if (draft != null) {
          // The empty blocks of an outage are paced like those that replace a failed draft.
          failed |=
              draft.payload().transactions().isEmpty()
                  && drafts.outage.failsOnTransactions(1_000_000_000L);
          draft.propose().run();
        } else if (!isLate) {
          replaceDraft(Job.this::answerEmpty);
        }
        onDraft.run();
      }

      /** Replaces a draft that has transactions although the block must be empty. */
      private void refuse(BlockHeader header, Payload payload, Consumer<BlockHeader> propose) {
        context
            .trouble()
            .accept(
                "the block for view %s has transactions although %s;"
                        .formatted(
                            effect.view(),
                            mustBeEmpty()
                                ? "it ends the epoch"
                                : "the DA committee may have no quorum")
                    + " make build return an empty payload when maxTransactions is 0");
        replaceDraft(
            mustBeEmpty()
                ? Job.this::answerEmpty
                : () -> correct(header, payload, parent, propose));
      }

      /**
       * Handles the application's failure to build a usable block. If no transactions are allowed,
       * proposes the empty block, with the end of the epoch if one is due, provided that the
       * application accepts it. In all other cases, runs {@code otherwise}. Acceptance matters
       * because this leader resumes proposing payloads only after an empty block of its own is
       * decided.
       */
      private void replaceDraft(Runnable otherwise) {
        failed = true;
        if (maxTransactions > 0) {
          otherwise.run();
          return;
        }
        validate(
            end.map(empty::ending).orElse(empty),
            Payload.EMPTY,
            parent,
            right -> answer.accept(maker.built(effect, right, Payload.EMPTY)),
            _ -> otherwise.run(),
            Job.this::answerEmpty);
      }
    }

    /**
     * Computes the header of the empty fallback block. If that takes a validation, which runs the
     * application's hooks, it is postponed until the block is needed, unless {@code guardedBuilds}
     * is positive.
     */
    private void prepareEmpty(BlockHeader empty, ApplicationStatesByBlock.State parent) {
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
          return;
        }
      }
      prepare.run();
    }

    private boolean mayNeedCorrection(BlockHeader header) {
      return header.stateCommitment().equals(parentState) && changes.mayChange(header, parentState);
    }

    /**
     * Passes the header to {@code next}, after correcting its state commitment by validation if it
     * may be wrong. If the application rejects the block or fails, the header stays as it is; the
     * validation of the proposal then reports the problem.
     */
    private void correct(
        BlockHeader header,
        Payload payload,
        ApplicationStatesByBlock.State parent,
        Consumer<BlockHeader> next) {
      if (!mayNeedCorrection(header)) {
        next.accept(header);
        return;
      }
      Runnable unchanged = () -> next.accept(header);
      validate(header, payload, parent, next, _ -> unchanged.run(), unchanged);
    }

    /** Passes the header with the resulting state to {@code next} if the application accepts it. */
    private void validate(
        BlockHeader header,
        Payload payload,
        ApplicationStatesByBlock.State parent,
        Consumer<BlockHeader> next,
        Consumer<Failed> rejected,
        Runnable discarded) {
      Block trial =
          Block.extending(effect.parent().leaf(), effect.view(), membership.epoch(), header);
      BlockBuilder.this.validate(
          header,
          parent,
          () -> validation.validate(trial, payload, parent.reference()),
          (verdict, thrown) -> {
            Optional<Failed> failure =
                Failed.of(header.stateCommitment(), parentState, verdict, thrown);
            if (failure.isEmpty() && verdict instanceof Verdict.Accepted accepted) {
              next.accept(header.withStateCommitment(accepted.state().commitment()));
            } else {
              rejected.accept(failure.orElseThrow());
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
      isLate = true;
      context.lane().execute(drafts::expire);
      ReplicaWorkItem asBuilt = uncorrected;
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
      return emptyHeader != null || deferred != null;
    }

    private synchronized void onEmptyHeader(BlockHeader header) {
      emptyHeader = header;
      if (emptyWanted) {
        answerEmpty();
      }
    }

    /** Answers with the empty block as soon as its header is known. */
    private synchronized void answerEmpty() {
      boolean wasWanted = emptyWanted;
      emptyWanted = true;
      if (emptyHeader != null) {
        answer.accept(maker.built(effect, emptyHeader, Payload.EMPTY));
      } else if (deferred != null && !wasWanted) {
        context.lane().execute(deferred);
      }
    }

    private long timestamp() {
      long parentMillis = effect.parent().header().timestampMillis();
      return Math.max(
          parentMillis, time.get().timestamp(effect.view(), parentMillis, scheduling.wallMillis()));
    }
  }
}
