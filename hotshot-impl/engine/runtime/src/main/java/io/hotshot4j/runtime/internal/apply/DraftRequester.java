package io.hotshot4j.runtime.internal.apply;

import static java.util.function.Predicate.not;

import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.Effect;
import io.hotshot4j.runtime.internal.apply.BlockBuildOutcome.Built;
import io.hotshot4j.runtime.internal.apply.BlockBuildOutcome.Cause;
import io.hotshot4j.runtime.internal.apply.BlockBuildOutcome.Failed;
import io.hotshot4j.runtime.internal.pool.TransactionPool;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Asks the application to build drafts (candidate blocks), and offers it fewer transactions after
 * each one that fails. It asks again in the same view while there is time. The lower limit also
 * holds for later views, because a slow application has time for only one draft in each.
 *
 * <p>Once a failure is narrowed down to one transaction, that one is left out and gets a
 * <em>trial</em> after the block is proposed: a draft without transactions, and then a draft with
 * only that one. It is skipped if only the second fails, and gets further trials at growing
 * intervals. On the application lane.
 */
final class DraftRequester {
  /** The most calls of the application's {@code build} for one block. */
  static final int MAX_DRAFTS = 1_000;

  /**
   * The limit on transactions that a failed build imposes is lifted after this many builds in a row
   * have succeeded.
   */
  static final int REDUCED_DRAFTS = 16;

  /**
   * The most transactions that are logged within 10 s as skipped because the application fails on
   * them.
   */
  static final int MAX_NAMED = 100;

  private static final int ALL = Integer.MAX_VALUE;

  final BuildSizeLimiter size;
  final BuildOutageTracker outage;
  private final ApplicationCallDependencies context;
  private final TransactionPool pool;
  private final LongSupplier nanoTime;
  private final CallbackFailureReporter reductions;
  private final CallbackFailureReporter skips;

  /**
   * The number of proposals, since this node last built a block, whose validation has begun but has
   * not ended in acceptance.
   */
  private int unaccepted;

  /**
   * The number of further blocks that this leader validates before proposing them, after a
   * validation has failed. The search for a bad transaction halves the block repeatedly, and if it
   * fails only in validation, each halving would otherwise cost each leader a view.
   */
  private int validatedBlocks;

  /** The drafts that the application has not completed. */
  private final List<Running> running = new ArrayList<>();

  private @Nullable Search latest;

  /**
   * The most transactions to pass to the next {@code build}, beyond those that a successful build
   * in the same view was given.
   */
  private int limit = ALL;

  /** The last failure of a draft with transactions. */
  private @Nullable Failed lastFailure;

  /** The number of builds that have succeeded since a failure lowered the limit on transactions. */
  private int succeeded;

  /**
   * Whether a transaction was excluded as the suspected cause of a failed build, and no build has
   * succeeded since.
   */
  private boolean hasLeftOut;

  /** The block to be proposed, for which the application builds one or more candidates. */
  interface Target {
    /** Selects up to {@code maxCount} transactions from the pool. */
    List<Transaction> select(int maxCount);

    /**
     * Calls the application's {@code build}, and validates the result if {@code validates} is set
     * or the header's state commitment may need correction.
     */
    void draft(BuildTransactionOffer offer, boolean validates, Consumer<BlockBuildOutcome> next);

    /** Returns whether the application still has the parent's state. */
    boolean isCurrent();

    /** Proposes a draft, or the empty block if there is none. */
    void finish(@Nullable Built draft);
  }

  private record Running(long lateNanos, Consumer<BlockBuildOutcome> next) {}

  DraftRequester(ApplicationCallDependencies context, LongSupplier nanoTime) {
    this.context = context;
    this.pool = context.pool();
    this.nanoTime = nanoTime;
    size = new BuildSizeLimiter(context);
    outage = new BuildOutageTracker(context.trouble(), nanoTime);
    reductions = new CallbackFailureReporter(context.trouble(), nanoTime);
    skips = new CallbackFailureReporter(context.trouble(), nanoTime, MAX_NAMED);
  }

  /**
   * Has the application build a block within these limits, retrying with fewer transactions after a
   * failure, and passes the result to {@code target}.
   */
  void request(Effect.Build effect, int maxTransactions, int maxPayloadBytes, Target target) {
    validatedBlocks = unaccepted > 0 ? REDUCED_DRAFTS : Math.max(0, validatedBlocks - 1);
    unaccepted = 0;
    latest = null;
    expire();
    latest = new Search(effect, maxTransactions, maxPayloadBytes, target);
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

  /**
   * Records that the validation of a proposal, from any leader, has begun. The validation may fail,
   * or never complete.
   */
  void onProposal() {
    unaccepted++;
  }

  void onProposalAccepted() {
    unaccepted = Math.max(0, unaccepted - 1);
  }

  /**
   * Handles a proposal that the application has rejected or failed on, if it is this leader's
   * latest. If it was empty, records that the application itself is failing. Otherwise, if it had
   * passed validation before it was proposed, halves the number of transactions for the next build.
   */
  void onProposalFailed(View view, Payload payload, Failed failure) {
    Search own = latest;
    if (own == null
        || own.best == null
        || !own.effect.view().equals(view)
        || !own.best.payload().equals(payload)) {
      return;
    }
    if (own.passed.isEmpty()) {
      outage.begin(failure);
    } else if (own.best.isValidated()) {
      // Halve the number of transactions for the next build. The block passed validation and failed
      // only at the vote, so more validations before proposing would not find the cause.
      limit = Math.max(1, own.passed.size() / 2);
      lastFailure = null;
      succeeded = 0;
      if (own.passed.size() == 1 && outage.reason(true).isEmpty()) {
        skip(own.passed.get(0), failure, 0);
      }
    }
  }

  private boolean hasSpecificFailure() {
    return lastFailure != null && lastFailure.isSpecific();
  }

  private void skip(Transaction transaction, Failed failure, long draftNanos) {
    if (pool.skipped().onFailed(transaction.hash(), draftNanos)) {
      context.onSkipped().accept(transaction.hash());
      skips.report(
          ("skipping transaction %s, for which %s. It is tried again at growing intervals; make the"
                  + " application reject such a transaction when it is submitted")
              .formatted(transaction.hash(), failure.describe()));
    }
    pool.onBuilt(List.of(transaction), Payload.EMPTY);
  }

  /**
   * The attempts to build one block, which narrow down the transactions that make the application
   * fail.
   */
  private final class Search {
    private final Effect.Build effect;
    private final int maxTransactions;
    private final int maxPayloadBytes;
    private final Target target;
    private final long draftNanos;
    private final int maxCount;
    private final List<Transaction> candidates;
    private long beganNanos = nanoTime.getAsLong();

    /** The largest draft that has succeeded, and the transactions that it was offered. */
    private @Nullable Built best;

    private List<Transaction> passed = List.of();

    /**
     * The transactions of a failed build, less those that a successful one was given. One of them
     * is the cause.
     */
    private List<Transaction> failing = List.of();

    private int leftOut;
    private boolean isProposed;
    private int drafts;
    private long lastNanos;

    Search(Effect.Build effect, int maxTransactions, int maxPayloadBytes, Target target) {
      this.effect = effect;
      this.maxTransactions = maxTransactions;
      this.maxPayloadBytes = maxPayloadBytes;
      this.target = target;
      maxCount = Math.max(size.limit(effect), pool.window().minTransactions());
      draftNanos = size.targetNanos();
      candidates = target.select(Math.min(maxCount, maxTransactions));
    }

    void offer() {
      Set<Transaction> wanted = new HashSet<>(passed);
      wanted.addAll(failing.subList(0, Math.min(limit, failing.size())));
      Predicate<Transaction> isAllowed =
          failing.isEmpty() ? each -> !pool.skipped().contains(each.hash()) : wanted::contains;
      int count = (int) Math.min(maxCount, (long) passed.size() + limit);
      BuildTransactionOffer offer =
          new BuildTransactionOffer(candidates, isAllowed, count, pool.window().wantedBytes());
      draft(
          offer,
          false,
          draft -> {
            pool.setOwnPoolWaiting(offer.leavesOwn(draft instanceof Built && failing.isEmpty()));
            if (draft instanceof Built built) {
              next(onBuilt(offer, built) && passed.size() < maxCount);
            } else if (offer.all().isEmpty()) {
              isOutage((Failed) draft);
              next(false);
            } else {
              onFailed(offer.all(), (Failed) draft);
              next(true);
            }
          });
    }

    /**
     * Records a successful build and adjusts the limit on transactions for the next. Returns
     * whether to build again with more transactions.
     */
    private boolean onBuilt(BuildTransactionOffer offer, Built built) {
      boolean hasGrown = offer.all().size() > passed.size();
      boolean isSearching = hasSpecificFailure() && limit != ALL;
      best = built;
      passed = offer.all();
      failing = without(failing, passed);
      if (isSearching && !failing.isEmpty()) {
        hasLeftOut = false;
        narrow(failing.size() / 2);
        return hasGrown;
      }
      if (++succeeded >= REDUCED_DRAFTS || isSearching && (hasLeftOut || !offer.hasMore())) {
        limit = ALL;
      } else if (isSearching || fitsTwice(built.payload())) {
        limit = (int) Math.min(ALL, 2L * limit);
      }
      hasLeftOut = false;
      return isSearching && hasGrown && offer.hasMore();
    }

    private boolean fitsTwice(Payload built) {
      return 2L * built.transactions().size() <= maxTransactions
          && 2L * built.encoded().length() <= maxPayloadBytes
          && 2 * lastNanos <= effect.budgetNanos();
    }

    private void onFailed(List<Transaction> offered, Failed failure) {
      boolean isFirst = failing.isEmpty() && passed.isEmpty();
      lastFailure = failure;
      size.onFailed(offered.size(), lastNanos);
      validatedBlocks = failure.callback().equals("validate") ? REDUCED_DRAFTS : validatedBlocks;
      failing = without(offered, passed);
      // Retry with fewer transactions, or exclude the failing ones if the limit was already 1.
      // There may still be two: one from the engine's pool and one from the application's.
      narrow(limit == 1 ? 0 : reduced(failure, isFirst));
      succeeded = 0;
      if (!failing.isEmpty()) {
        reductions.report(
            "the draft for view %s has failed: %s; offering build %d transactions instead of %d"
                .formatted(
                    effect.view(), failure.describe(), passed.size() + limit, offered.size()));
      }
    }

    /** Returns how many of a failed build's transactions to pass to the next build. */
    private int reduced(Failed failure, boolean isFirst) {
      int half = Math.min(limit, failing.size()) / 2;
      if (failure.cause() == Cause.TOO_LATE) {
        return (int) Math.min(half, Math.max(1, failing.size() * draftNanos / (lastNanos + 1)));
      } else if (failure.isSpecific()) {
        // After the first failure, try the first transaction alone: a bad one moves to the front of
        // the pool as other leaders decide those around it. Do so if the build was so quick that a
        // wrong guess is cheap, or so slow that there is no time to bisect.
        boolean isQuick = lastNanos < draftNanos / 3;
        return isFirst && (isQuick || lastNanos >= draftNanos) ? Math.min(1, half) : half;
      }
      // The draft is too large. As a first guess, drop offered transactions from the end until
      // it would fit, assuming that the rest of the draft stays the same. Drop at most half.
      int count = failure.payload().transactions().size();
      long bytes = failure.payload().encoded().length();
      int kept = limit != ALL && succeeded == 0 ? half : failing.size();
      while (kept > half && (count > maxTransactions || bytes > maxPayloadBytes)) {
        count--;
        bytes -= Payload.encodedLength(failing.get(--kept));
      }
      return kept;
    }

    /**
     * Limits the next build to {@code count} of the failed build's transactions. With 0, marks them
     * all as suspects, which are left out of blocks until each has been tested alone.
     */
    private void narrow(int count) {
      limit = count;
      if (count == 0) {
        failing.forEach(each -> pool.skipped().suspect(each.hash()));
        failing = List.of();
        leftOut++;
        // After two transactions in a row were excluded for failing the build, try one at a time.
        // With many consecutive bad ones, bisection would have to isolate each from scratch.
        limit = hasLeftOut ? 1 : ALL;
        hasLeftOut = true;
      }
    }

    /** Asks for another draft if one is wanted and there is time, and otherwise proposes. */
    private void next(boolean isWanted) {
      // If the first build failed and the next has one transaction, try it even if time is short.
      // Its block lets all leaders measure a transaction's execution time, which the failed build
      // did not reveal.
      boolean showsCost = drafts == 1 && limit == 1 && !failing.isEmpty() && hasSpecificFailure();
      if (!isWanted || !showsCost && !isWithin(draftNanos * 3 / 2 - lastNanos / 2)) {
        propose();
      } else if (best == null && leftOut == 2) {
        // Two transactions are excluded and no build has succeeded. Try an empty block: if the
        // application fails on everything, every transaction would otherwise be excluded.
        later(() -> tryEmpty(() -> next(true)));
      } else {
        later(this::offer);
      }
    }

    private void propose() {
      if (latest != this || isProposed) {
        return;
      }
      isProposed = true;
      if (best != null) {
        size.onProposed(passed, best.payload(), passed.size() < maxCount && limit == ALL);
        pool.onBuilt(passed, best.payload());
      }
      target.finish(best);
      context.poolChanged().run();
      beganNanos = nanoTime.getAsLong();
      drafts = 0;
      if (pool.skipped().isDue()) {
        later(this::runTrials);
      } else if (best == null && Failed.LATE.equals(lastFailure)) {
        // The last build timed out and may never return. Build an empty block, because a later call
        // that completes keeps the node from being reported as stuck and not ready.
        later(() -> tryEmpty(() -> {}));
      }
    }

    private void runTrials() {
      if (maxTransactions > 0 && isWithin(draftNanos / 4)) {
        pool.skipped()
            .takeDue(effect.budgetNanos())
            .ifPresent(hash -> tryEmpty(() -> later(() -> tryAlone(hash))));
      }
    }

    /**
     * Builds a block without transactions and then runs {@code next}. If that block fails in a way
     * that leaves no transaction to blame, stops retrying and proposes the best block so far
     * instead.
     */
    private void tryEmpty(Runnable next) {
      leftOut++;
      draft(
          new BuildTransactionOffer(List.of(), any -> false, 0, 0),
          true,
          empty -> {
            if (empty instanceof Failed failure && isOutage(failure)) {
              propose();
            } else {
              best = best == null && !isProposed && empty instanceof Built built ? built : best;
              next.run();
            }
          });
    }

    /**
     * Handles the failure of a draft without transactions. Returns true if the transactions cannot
     * be blamed for earlier failures.
     */
    private boolean isOutage(Failed failure) {
      if (failure.cause() == Cause.TOO_LATE || !target.isCurrent()) {
        // Blame neither the transactions nor the application: the empty build may have waited
        // behind a slow one. The watchdog reports a call that hangs.
        return true;
      }
      outage.begin(failure);
      if (failure.cause() == Cause.REJECTED && !failure.equals(lastFailure)) {
        return false; // The application may reject only empty blocks.
      }
      pool.skipped().untried().forEach(pool::release);
      limit = ALL;
      hasLeftOut = false;
      return true;
    }

    private void tryAlone(Hash hash) {
      BuildTransactionOffer offer =
          new BuildTransactionOffer(
              pool.find(hash).stream().toList(), it -> it.hash().equals(hash), 1, 0);
      draft(
          offer,
          true,
          alone -> {
            if (alone instanceof Failed failure && !offer.all().isEmpty()) {
              skip(offer.all().get(0), failure, lastNanos);
            } else {
              pool.release(hash);
              if (offer.leavesOwn(false)) {
                pool.setOwnPoolWaiting(true);
              }
            }
            context.poolChanged().run();
            later(this::runTrials);
          });
    }

    private void draft(
        BuildTransactionOffer offer, boolean isTrial, Consumer<BlockBuildOutcome> next) {
      long began = nanoTime.getAsLong();
      // Give the test build of a suspect transaction 90% of the time allowed for a block, so that a
      // transaction is skipped as too slow only if it takes about all of that time.
      long patience = isTrial ? effect.budgetNanos() * 9 / 10 : draftNanos;
      Running call =
          new Running(
              began + patience,
              draft -> {
                lastNanos = nanoTime.getAsLong() - began;
                if (draft instanceof Built built) {
                  outage.onBuilt(built);
                }
                next.accept(lastNanos > effect.budgetNanos() ? Failed.LATE : draft);
              });
      drafts++;
      running.add(call);
      target.draft(
          offer,
          isTrial || validatedBlocks > 0 && !size.limitsItself,
          draft -> {
            if (running.remove(call)) {
              call.next().accept(draft);
            }
          });
    }

    private boolean isWithin(long nanos) {
      return drafts < MAX_DRAFTS && nanoTime.getAsLong() - beganNanos < nanos;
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
    return all.isEmpty() ? all : all.stream().filter(not(new HashSet<>(some)::contains)).toList();
  }
}
