package io.hotshot4j.runtime.internal.application;

import static java.util.function.Predicate.not;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.Effect;
import io.hotshot4j.runtime.internal.application.BlockBuildOutcome.Built;
import io.hotshot4j.runtime.internal.application.BlockBuildOutcome.Cause;
import io.hotshot4j.runtime.internal.application.BlockBuildOutcome.Failed;
import io.hotshot4j.runtime.internal.pool.SuspectTransactions;
import io.hotshot4j.runtime.internal.pool.SuspectTransactions.Group;
import io.hotshot4j.runtime.internal.pool.TransactionPool;
import io.hotshot4j.support.internal.text.CallbackFailureTagger;
import io.hotshot4j.support.internal.text.FailureStackLog;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Asks the application to build drafts (candidate blocks). While nothing fails, a leader's turn has
 * one draft. Otherwise each draft adds fresh transactions or a part of a {@linkplain
 * SuspectTransactions group of suspects} to those that have passed in the turn, and the last
 * successful draft is proposed. On the application lane.
 */
final class DraftRequester {
  /** The most calls of the application's {@code build} for one block. */
  static final int MAX_DRAFTS = 1_000;

  /** After a validation has failed, a leader validates this many blocks before proposing them. */
  static final int VALIDATED_BLOCKS = 16;

  /** The most transactions that are logged as skipped within 10 s. */
  static final int MAX_NAMED = 100;

  /** The time that a view is assumed to lose if its block is not certified. */
  private static final long FAILED_VIEW_NANOS = 1_000_000_000L;

  final BuildSizeLimiter size;
  final BuildOutageTracker outage;
  private final ApplicationCallDependencies context;
  private final TransactionPool pool;
  private final SuspectTransactions suspects;
  private final LongSupplier nanoTime;
  private final CallbackFailureReporter failures;
  private final CallbackFailureReporter skips;
  private final FailureStackLog stacks = new FailureStackLog();

  /** The drafts that the application has not completed. */
  private final List<Running> running = new ArrayList<>();

  private @Nullable Turn latest;

  /** The proposals since this leader's last turn that the application has not accepted. */
  private int unaccepted;

  /**
   * The number of further blocks that this leader validates before proposing them. A transaction
   * that fails only in validation would otherwise cost a view for each step of the search.
   */
  private int validatedBlocks;

  /** The number of transactions that the application adds by itself. They prove no success. */
  private int ownTransactions;

  /** When this leader's failures are within their share of the time again. */
  private long shareNanos;

  /** The block to be proposed, for which the application builds one or more candidates. */
  interface Target {
    /** Selects up to {@code maxCount} fresh transactions from the pool, and the suspects. */
    List<Transaction> select(int maxCount);

    /**
     * Calls the application's {@code build}. Validates the result if {@code validates} is set, the
     * offer has retries, or the header's state commitment may need correction.
     */
    void draft(BuildTransactionOffer offer, boolean validates, Consumer<BlockBuildOutcome> next);

    /** Returns whether the application still has the parent's state. */
    boolean isCurrent();

    /** Returns the number of members that take turns to lead. */
    int leaders();

    /** Proposes a draft, or the empty block if there is none. */
    void finish(@Nullable Built draft);
  }

  private record Running(long lateNanos, Consumer<BlockBuildOutcome> next) {}

  DraftRequester(ApplicationCallDependencies context, LongSupplier nanoTime) {
    this.context = context;
    this.pool = context.pool();
    this.suspects = pool.suspects();
    this.nanoTime = nanoTime;
    size = new BuildSizeLimiter(context);
    outage = new BuildOutageTracker(context.trouble(), nanoTime);
    failures = new CallbackFailureReporter(context.trouble(), nanoTime);
    skips = new CallbackFailureReporter(context.trouble(), nanoTime, MAX_NAMED);
    shareNanos = nanoTime.getAsLong();
    pool.onEvicted(
        each -> context.receipts().onObjection(each, "it keeps failing, and the pool is full"));
  }

  /** Has the application build a block within these limits, and passes it to {@code target}. */
  void request(Effect.Build effect, int maxTransactions, int maxPayloadBytes, Target target) {
    Turn last = latest;
    latest = null;
    expire();
    if (last != null) {
      last.onExtended(effect.parent());
      // A missing certificate counts only if members disagree on blocks. Otherwise the network is
      // the likelier cause.
      if (last.awaitsCertificate && (unaccepted > 0 || last.isDisputed)) {
        last.onUncertified(Failed.UNCERTIFIED, true);
      }
    }
    validatedBlocks = unaccepted > 0 ? VALIDATED_BLOCKS : Math.max(0, validatedBlocks - 1);
    unaccepted = 0;
    latest = new Turn(effect, maxTransactions, maxPayloadBytes, target);
    latest.offer();
  }

  /** Gives up on the drafts that have been running for too long. */
  void expire() {
    for (Running each : List.copyOf(running)) {
      if (nanoTime.getAsLong() - each.lateNanos() >= 0 && running.remove(each)) {
        each.next().accept(Failed.LATE);
      }
    }
  }

  /** Records that the validation of any leader's proposal has begun. It may never complete. */
  void onProposal(Block parent) {
    unaccepted++;
    if (latest != null) {
      latest.onExtended(parent);
    }
  }

  void onProposalAccepted(Block block) {
    unaccepted = Math.max(0, unaccepted - 1);
    onSuccess(block.header().transactionCount());
  }

  /** Handles a proposal that the application has rejected or failed on, if it is this leader's. */
  void onProposalFailed(View view, Payload payload, Failed failure) {
    Turn own = latest;
    if (own != null
        && own.best != null
        && own.effect.view().equals(view)
        && own.best.payload().equals(payload)) {
      own.onUncertified(failure, own.best.isValidated());
    }
  }

  /** Records that the application has built or accepted a block with this many transactions. */
  private void onSuccess(int count) {
    if (count > ownTransactions) {
      suspects.onSuccess();
      if (outage.onTransactionsPassed()) {
        suspects.merge();
        // The rejections came from the outage, so drafts need no validation.
        validatedBlocks = 0;
        unaccepted = 0;
        shareNanos = nanoTime.getAsLong();
      }
    }
  }

  /** The drafts for one block. */
  private final class Turn {
    private final Effect.Build effect;
    private final int maxTransactions;
    private final int maxPayloadBytes;
    private final Target target;
    private final List<Transaction> candidates;
    private final long beganNanos = nanoTime.getAsLong();
    private final long searchNanos;

    /** The inverse of this leader's share of the time. All leaders together get half of it. */
    private final long factor;

    /** The last successful draft, and the transactions that it was offered. */
    private @Nullable Built best;

    private List<Transaction> passed = List.of();
    private boolean hasFresh;
    private boolean isDisputed;
    private boolean awaitsCertificate;
    private int drafts;
    private boolean hasTriedFresh;
    private int maxAfterFailure = Integer.MAX_VALUE;
    private long spentNanos;

    Turn(Effect.Build effect, int maxTransactions, int maxPayloadBytes, Target target) {
      this.effect = effect;
      this.maxTransactions = maxTransactions;
      this.maxPayloadBytes = maxPayloadBytes;
      this.target = target;
      factor = 2L * target.leaders();
      candidates = target.select(Math.min(maxCount(), maxTransactions));
      searchNanos = size.searchNanos();
    }

    private int maxCount() {
      return Math.max(size.limit(effect), pool.window().minTransactions());
    }

    /**
     * Returns the precedence of a group, or 0 if it is not offered. Suspects get the first half of
     * the turn and the time that is left, while failures are within their share. Otherwise they get
     * only the turns in which no fresh transaction passes.
     */
    private int rank(Group group) {
      if (group == Group.FRESH) {
        return hasTriedFresh || 2 * spentNanos >= searchNanos ? 6 : 3;
      }
      int rank = group.isRetry() ? 1 : 2;
      return nanoTime.getAsLong() - shareNanos >= 0 ? 3 + rank : hasFresh ? 0 : rank;
    }

    void offer() {
      long began = nanoTime.getAsLong();
      // The size limit suits a whole turn. After a slow failure, a draft of that size would be
      // late.
      double left = 1 - Math.min(0.75, 1.5 * spentNanos / effect.budgetNanos());
      int count = (int) Math.min(maxAfterFailure, Math.ceil(maxCount() * left));
      var offer =
          new BuildTransactionOffer(
              suspects, this::rank, passed, count, pool.window().wantedBytes());
      offer.addPending(candidates, maxTransactions, maxPayloadBytes);
      draft(offer, draft -> onDraft(offer, draft, nanoTime.getAsLong() - began));
    }

    /** Records the outcome of a draft, and then asks for another one or proposes. */
    private void onDraft(BuildTransactionOffer offer, BlockBuildOutcome draft, long nanos) {
      Group tried = offer.group();
      List<Transaction> added = offer.added();
      List<Transaction> culprits = onNamed(offer, nanos);
      spentNanos += nanos;
      if (draft instanceof Failed || !culprits.isEmpty()) {
        charge(Math.min(nanos, spentNanos - searchNanos));
      }
      hasTriedFresh |= tried == Group.FRESH;
      boolean goesOn = !added.isEmpty();
      switch (draft) {
        case Built built -> goesOn &= onBuilt(offer, built, culprits);
        case Failed _ when offer.all().isEmpty() -> onEmptyDraft(draft);
        case Failed failure -> {
          if (goesOn && culprits.isEmpty()) {
            // A transaction that merely does not fit behind the others is not the cause.
            goesOn = failure.cause() != Cause.TOO_LARGE || added.size() > 1 || passed.isEmpty();
            if (goesOn) {
              onFailed(added, tried, failure, nanos, false);
            }
            goesOn &=
                !outage.isFailing()
                    && (best == null || added.size() > 1 || !offer.waiting().isEmpty());
          }
        }
      }
      boolean hasFailed = draft instanceof Failed && !added.isEmpty();
      pool.setHeldBack(
          offer.isCut()
              || hasFailed && tried != Group.DUE
              || offer.waiting().stream().anyMatch(it -> it != Group.DUE));
      boolean owesFresh =
          !hasFresh
              && (tried == Group.FRESH ? added.size() > 1 : offer.waiting().contains(Group.FRESH));
      if (goesOn
          && (spentNanos + nanos < searchNanos || owesFresh)
          && drafts < MAX_DRAFTS
          && nanoTime.getAsLong() - beganNanos < effect.budgetNanos() * 2 / 3) {
        later(this::offer);
      } else if (latest == this) {
        propose(offer);
      }
    }

    /** Makes suspects wait, because a failure has exceeded the turn's search time by this much. */
    private void charge(long nanos) {
      if (nanos > 0) {
        shareNanos = nanoTime.getAsLong() + factor * Math.min(nanos, effect.budgetNanos() / 3);
      }
    }

    /** Records the transactions that the builder has named as failing, and returns them. */
    private List<Transaction> onNamed(BuildTransactionOffer offer, long nanos) {
      Map<Transaction, Throwable> named = offer.named();
      List<Transaction> culprits =
          named.isEmpty() ? List.of() : offer.added().stream().filter(named::containsKey).toList();
      for (Transaction each : culprits) {
        Throwable cause = Objects.requireNonNull(named.get(each));
        String place = "in view %s for transaction %s".formatted(effect.view(), each.hash());
        stacks.log(CallbackFailureTagger.blame("build", place, cause));
        onFailed(List.of(each), offer.group(), Failed.thrown("build", cause), nanos, false);
      }
      return culprits;
    }

    /** Records a successful draft, and returns whether another one could add transactions. */
    private boolean onBuilt(BuildTransactionOffer offer, Built built, List<Transaction> culprits) {
      int count = built.payload().transactions().size();
      int before = best == null || passed.isEmpty() ? 0 : best.payload().transactions().size();
      if (count > 0 && count <= before && culprits.isEmpty()) {
        return false; // The builder may have reached its own limit, and not tried the added ones.
      }
      best = built;
      passed = without(offer.all(), culprits);
      hasFresh |= offer.group() == Group.FRESH && count > 0;
      isDisputed = suspects.onPassed(without(offer.added(), culprits), built.payload());
      ownTransactions = count - BuildSizeLimiter.countUsed(passed, built.payload());
      onSuccess(count);
      charge(isDisputed ? searchNanos : 0);
      // Nothing is added to disputed transactions, because only the votes can make them fail.
      return !isDisputed && !offer.isCut() && offer.waiting().stream().anyMatch(it -> rank(it) > 0);
    }

    /** Sets transactions that have failed aside. */
    private void onFailed(
        List<Transaction> failed, Group tried, Failed failure, long nanos, boolean isDisputed) {
      size.onFailed(failed.size(), nanos);
      Hash first = failed.getFirst().hash();
      if (tried == Group.FRESH) {
        outage.onTransactionsFailed(effect.view(), failure);
      }
      if (!tried.isRetry()) {
        validatedBlocks =
            failure.callback().equals("validate") ? VALIDATED_BLOCKS : validatedBlocks;
        String suspected =
            failed.size() == 1
                ? "transaction " + first
                : "one of " + failed.size() + " transactions";
        failures.report(
            "the draft for view %s has failed: %s; suspecting %s"
                .formatted(effect.view(), failure.describe(), suspected));
      }
      if (failed.size() > 1) {
        // Without time for a search, the newer half stays fresh. A bad transaction is usually
        // older, because earlier leaders have left it out. The next draft is no larger than that
        // half, so that one succeeds in this turn even if a backlog has several bad ones.
        boolean halves =
            tried == Group.FRESH
                && failure.isSpecific()
                && !isDisputed
                && (nanos + size.validations.lastNanos) * 4 > searchNanos;
        int count = failed.size() / (halves ? 2 : 1);
        maxAfterFailure = halves ? passed.size() + failed.size() - count : maxAfterFailure;
        suspects.onFailed(failed.subList(0, count), tried, isDisputed);
      } else if (suspects.onFailedAlone(first, 4 * factor * nanos, isDisputed)) {
        pool.onBlamed(failed.getFirst());
        context.onSkipped().accept(first);
        skips.report(
            ("skipping transaction %s, for which %s. It is tried again at growing intervals after"
                    + " view %s; make the application reject such a transaction when it is submitted")
                .formatted(first, failure.describe(), effect.view()));
      }
    }

    /**
     * Records an outage if a draft without transactions has failed. A late one may only have waited
     * behind a slow call, and an application may reject empty blocks on purpose.
     */
    private void onEmptyDraft(BlockBuildOutcome draft) {
      if (draft instanceof Failed failure
          && failure.cause() != Cause.TOO_LATE
          && target.isCurrent()) {
        outage.begin(failure);
        if (outage.isFailing()) {
          pool.releaseUnblamed();
        }
      }
    }

    private void propose(BuildTransactionOffer last) {
      if (best != null) {
        awaitsCertificate = !passed.isEmpty() && !size.limitsItself;
        boolean isWhole = drafts == 1 && passed.size() < maxCount() && !last.isCut();
        size.onProposed(passed, best.payload(), isWhole);
        pool.onBuilt(passed, best.payload());
      }
      target.finish(best);
      context.poolChanged().run();
      if (best == null && !last.all().isEmpty()) {
        // Finds out whether the application fails or hangs without transactions too.
        var none = new BuildTransactionOffer(suspects, _ -> 0, List.of(), 0, 0);
        later(() ->
            draft(
                none,
                draft -> {
                  if (draft instanceof Built built) {
                    ownTransactions = built.payload().transactions().size();
                  }
                  onEmptyDraft(draft);
                }));
      }
    }

    void onExtended(Block parent) {
      awaitsCertificate &= !parent.view().equals(effect.view());
    }

    /** Counts the proposed block as a failed draft. */
    void onUncertified(Failed failure, boolean hasPassed) {
      awaitsCertificate = false;
      List<Transaction> open = passed.stream().filter(it -> !pool.isDecided(it.hash())).toList();
      if (passed.isEmpty()) {
        outage.begin(failure);
      } else if (!open.isEmpty() && !size.limitsItself) {
        long nanos = hasPassed ? FAILED_VIEW_NANOS : 0;
        charge(nanos);
        onFailed(open, Group.FRESH, failure, nanos, hasPassed);
        pool.setHeldBack(true);
      }
    }

    private void draft(BuildTransactionOffer offer, Consumer<BlockBuildOutcome> next) {
      long began = nanoTime.getAsLong();
      Running call =
          new Running(
              began + effect.budgetNanos() / 3,
              draft -> {
                if (draft instanceof Built built) {
                  outage.onBuilt(built);
                }
                next.accept(
                    nanoTime.getAsLong() - began > effect.budgetNanos() ? Failed.LATE : draft);
              });
      drafts++;
      running.add(call);
      target.draft(
          offer,
          validatedBlocks > 0 && !size.limitsItself,
          draft -> {
            if (running.remove(call)) {
              call.next().accept(draft);
            }
          });
    }

    /** Continues in another task, so that validations and decisions can run in between. */
    private void later(Runnable step) {
      Runnable unlessOutdated =
          () -> {
            if (latest == this && target.isCurrent()) {
              step.run();
            }
          };
      context.lane().execute(unlessOutdated);
    }
  }

  private static List<Transaction> without(List<Transaction> all, List<Transaction> some) {
    return some.isEmpty() ? all : all.stream().filter(not(new HashSet<>(some)::contains)).toList();
  }
}
