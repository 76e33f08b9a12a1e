package io.hotshot4j.runtime.internal.apply;

import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.Effect;
import io.hotshot4j.runtime.internal.apply.Draft.Built;
import io.hotshot4j.runtime.internal.apply.Draft.Cause;
import io.hotshot4j.runtime.internal.apply.Draft.Failed;
import io.hotshot4j.runtime.internal.pool.RecentHashes;
import io.hotshot4j.runtime.internal.pool.SkippedTransactions;
import io.hotshot4j.runtime.internal.pool.TransactionPool;
import io.hotshot4j.support.internal.chain.TimedBuilder;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Asks the application for drafts, and offers it fewer transactions after each one that fails. It
 * asks again in the same view while there is time. The reduced offer also holds for later views,
 * because a slow application has time for only one draft in each.
 *
 * <p>Once a failure is narrowed down to one transaction, that one is left out and gets a
 * <em>trial</em> after the block is proposed: a draft without transactions, and then a draft with
 * only that one. It is skipped if only the second fails, and gets further trials at growing
 * intervals. On the application lane.
 */
final class Drafts {
  /** The most drafts for one block. */
  static final int MAX_DRAFTS = 1_000;

  /** A reduced offer ends after this many drafts in a row have succeeded. */
  static final int REDUCED_DRAFTS = 16;

  /** The most skipped transactions that are named in the log within 10 s. */
  static final int MAX_NAMED = 100;

  private static final int MAX_SUSPECTS = 1 << 17;
  private static final int ALL = Integer.MAX_VALUE;

  final OfferSize size;
  final Outage outage;
  private final ApplicationContext context;
  private final TransactionPool pool;
  private final SkippedTransactions skipped;
  private final LongSupplier nanoTime;
  private final FailureReporter reductions;
  private final FailureReporter skips;
  private final FailureReporter outages;

  /** The transactions of blocks that have failed validation. Null until there is one. */
  private @Nullable RecentHashes suspects;

  /** The drafts that the application has not completed. */
  private final List<Running> running = new ArrayList<>();

  private @Nullable Search latest;

  /** The most transactions to offer, beyond those that have succeeded in the same view. */
  private int limit = ALL;

  /** Whether the limit serves to find a transaction, so that it may grow within a view. */
  private boolean isSearching;

  /** The number of drafts that have succeeded since the offer was reduced. */
  private int succeeded;

  /** Whether a transaction was skipped, and no draft has succeeded since. */
  private boolean hasSkipped;

  /** The block that drafts are made for. */
  interface Target {
    /** Takes up to so many transactions from the pool. */
    List<Transaction> select(int maxCount);

    /** Calls {@code build}. {@code validates} is asked afterwards, once the offer is known. */
    void draft(Offer offer, BooleanSupplier validates, Consumer<Draft> next);

    /** Returns whether the application still has the parent's state. */
    boolean isCurrent();

    /** Proposes a draft, or the empty block if there is none. */
    void finish(@Nullable Built draft);
  }

  /** A draft that counts as too late if it is still running when it is checked after a time. */
  private record Running(long beganNanos, long lateNanos, Consumer<Draft> next) {}

  Drafts(ApplicationContext context, LongSupplier nanoTime) {
    this.context = context;
    this.pool = context.pool();
    this.skipped = pool.skipped();
    this.nanoTime = nanoTime;
    boolean limitsItself = context.application().screening().orElse(null) instanceof TimedBuilder;
    size = new OfferSize(context.blockInterval().toNanos(), limitsItself);
    outage = new Outage(nanoTime);
    reductions = new FailureReporter(context.trouble(), nanoTime);
    skips = new FailureReporter(context.trouble(), nanoTime, MAX_NAMED);
    outages = new FailureReporter(context.trouble(), nanoTime);
  }

  /** Finds a draft for a block with these limits. */
  void request(Effect.Build effect, int maxTransactions, int maxPayloadBytes, Target target) {
    latest = null;
    expire();
    latest = new Search(effect, maxTransactions, maxPayloadBytes, target);
    latest.offer();
  }

  /** Gives up on the drafts that have been running for too long. */
  void expire() {
    for (Running each : List.copyOf(running)) {
      if (nanoTime.getAsLong() - each.lateNanos() >= 0 && running.remove(each)) {
        each.next().accept(tooLate(each));
      }
    }
  }

  private Failed tooLate(Running draft) {
    long millis = (nanoTime.getAsLong() - draft.beganNanos()) / 1_000_000;
    return new Failed(Cause.TOO_LATE, "build or validate", "did not end within " + millis + " ms");
  }

  /**
   * Marks the transactions of a block that has failed validation. A draft with one of them is
   * validated before it is proposed, or each leader would lose several views to find the bad one.
   */
  void suspect(List<Transaction> transactions) {
    suspects = suspects == null ? new RecentHashes(MAX_SUSPECTS) : suspects;
    suspects.addAll(transactions);
  }

  private boolean hasSuspect(Offer offer) {
    RecentHashes known = suspects;
    return known != null && offer.all().stream().anyMatch(each -> known.contains(each.hash()));
  }

  /** The application has rejected a proposal of any leader, or has failed on it. */
  void onProposalFailed(View view, Payload payload, Failed failure) {
    suspect(payload.transactions());
    Search own = latest;
    if (own == null
        || own.best == null
        || !own.effect.view().equals(view)
        || !own.best.payload().equals(payload)) {
      return;
    }
    suspect(own.passed);
    if (own.passed.isEmpty()) {
      onOutage(failure);
    } else if (own.best.isValidated()) { // Otherwise the next draft finds the cause in one view.
      if (own.passed.size() == 1) {
        skip(own.passed.get(0), failure, 0);
      } else {
        reduce(view, own.passed.size(), own.passed.size() / 2, failure);
        isSearching = false;
      }
    }
  }

  private void reduce(View view, int offered, int next, Failed failure) {
    limit = next;
    succeeded = 0;
    isSearching = isSpecific(failure);
    reductions.report(
        "the draft for view %s has failed: %s; offering build %d transactions instead of %d"
            .formatted(view, failure.describe(), limit, offered));
  }

  /** Returns whether a failure comes from a transaction rather than from their number. */
  private static boolean isSpecific(Failed failure) {
    return failure.cause() == Cause.THROWN || failure.cause() == Cause.REJECTED;
  }

  private void skip(Transaction transaction, Failed failure, long draftNanos) {
    if (skipped.onFailed(transaction.hash(), draftNanos)) {
      context.onSkipped().accept(transaction.hash());
      skips.report(
          "skipping transaction %s, for which %s. It is tried again at growing intervals; make the"
                  .formatted(transaction.hash(), failure.describe())
              + " application reject such a transaction when it is submitted");
    }
    pool.onBuilt(List.of(transaction), Payload.EMPTY);
    context.poolChanged().run();
  }

  private void onOutage(Failed failure) {
    limit = ALL;
    outage.begin(failure);
    outages.report(Outage.describe(failure));
  }

  /** The drafts for one block. */
  private final class Search {
    private final Effect.Build effect;
    private final int maxTransactions;
    private final int maxPayloadBytes;
    private final Target target;
    private final long beganNanos = nanoTime.getAsLong();
    private final long draftNanos;
    private final int maxCount;
    private final List<Transaction> candidates;

    /** The transactions that a failure was narrowed down to. They wait for a later block. */
    private final Set<Hash> leftOut = new HashSet<>();

    /** The largest draft that has succeeded, and the transactions that it was offered. */
    private @Nullable Built best;

    private List<Transaction> passed = List.of();
    private boolean validatesAll;
    private boolean wasLate;
    private boolean isFinished;
    private int drafts;
    private long lastDraftNanos;

    Search(Effect.Build effect, int maxTransactions, int maxPayloadBytes, Target target) {
      this.effect = effect;
      this.maxTransactions = maxTransactions;
      this.maxPayloadBytes = maxPayloadBytes;
      this.target = target;
      draftNanos = Math.min(size.draftNanos(effect.budgetNanos()), effect.budgetNanos() / 2);
      maxCount = Math.max(size.limit(effect), pool.window().minTransactions());
      candidates = target.select(Math.min(maxCount, maxTransactions));
    }

    void offer() {
      int count = (int) Math.min(maxCount, (long) passed.size() + limit);
      Offer offer =
          new Offer(
              candidates,
              hash -> !skipped.contains(hash) && !leftOut.contains(hash),
              count,
              pool.window().wantedBytes());
      draft(
          offer,
          false,
          draft -> {
            pool.setOwnPoolWaiting(offer.leavesOwn(draft instanceof Built));
            if (draft instanceof Built built) {
              onBuilt(offer, built, count < maxCount);
            } else {
              onFailed(offer.all(), (Failed) draft);
            }
          });
    }

    private void onBuilt(Offer offer, Built built, boolean wasReduced) {
      boolean hasGrown = offer.all().size() > passed.size();
      best = built;
      passed = offer.all();
      hasSkipped = false;
      if (++succeeded >= REDUCED_DRAFTS || isSearching && !offer.hasMore()) {
        limit = ALL;
      } else if (fits(built.payload(), 2) && 2 * lastDraftNanos <= effect.budgetNanos()
          || isSearching) {
        limit = (int) Math.min(ALL, 2L * limit);
      }
      next(isSearching && wasReduced && hasGrown && offer.hasMore());
    }

    private void onFailed(List<Transaction> offered, Failed failure) {
      if (failure.callback().equals("validate")) {
        validatesAll = true;
        suspect(offered);
      }
      wasLate = failure.cause() == Cause.TOO_LATE && !offered.isEmpty();
      List<Transaction> added = new ArrayList<>(offered);
      added.removeAll(new HashSet<>(passed));
      if (offered.isEmpty()) {
        onOutage(failure);
        next(false);
      } else if (added.size() > 1 && limit > 1) {
        reduce(effect.view(), added.size(), reduced(added, failure), failure);
        if (limit == 1 && failure.cause() == Cause.TOO_LATE) {
          skipped.suspect(added.get(0).hash()); // Its trial costs no view, unlike its draft.
        }
        next(true);
      } else {
        // With both pools, the smallest offer has one transaction of each.
        added.forEach(each -> skipped.suspect(each.hash()));
        added.forEach(each -> leftOut.add(each.hash()));
        isSearching = isSpecific(failure);
        // In a run of such transactions, halving the offer again would isolate each one anew.
        limit = hasSkipped || !passed.isEmpty() ? 1 : ALL;
        hasSkipped = true;
        if (best == null && hasTime()) {
          later(() -> tryEmpty(() -> next(true)));
        } else {
          next(!added.isEmpty());
        }
      }
    }

    /** Returns how many of the transactions of a failed draft to offer next. */
    private int reduced(List<Transaction> offered, Failed failure) {
      int half = offered.size() / 2;
      if (failure.cause() == Cause.TOO_LATE) {
        return (int)
            Math.max(1, Math.min(half, offered.size() * draftNanos / (lastDraftNanos + 1)));
      } else if (failure.cause() != Cause.TOO_LARGE || limit != ALL && succeeded == 0) {
        return half;
      }
      // The rest of the draft is assumed to stay as it is.
      int count = failure.payload().transactions().size();
      long bytes = failure.payload().encoded().length();
      int kept = offered.size();
      while (kept > half && (count > maxTransactions || bytes > maxPayloadBytes)) {
        count--;
        bytes -= Payload.encodedLength(offered.get(--kept));
      }
      return kept < offered.size() ? kept : half;
    }

    private boolean fits(Payload built, long times) {
      return times * built.transactions().size() <= maxTransactions
          && times * built.encoded().length() <= maxPayloadBytes;
    }

    /** Continues only if a draft without transactions succeeds. Otherwise none is to blame. */
    private void tryEmpty(Runnable next) {
      draft(
          new Offer(List.of(), any -> false, 0, 0),
          true,
          empty -> {
            if (empty instanceof Built built) {
              best = best == null && !isFinished ? built : best;
              next.run();
            } else {
              pool.releaseUntried();
              onOutage((Failed) empty);
              propose();
            }
          });
    }

    /** Runs the trials that are due, for a limited time. */
    private void runTrials(long untilNanos) {
      if (maxTransactions > 0 && drafts < 2 * MAX_DRAFTS && nanoTime.getAsLong() - untilNanos < 0) {
        skipped
            .takeDue(effect.budgetNanos())
            .ifPresent(hash -> tryEmpty(() -> later(() -> tryAlone(hash, untilNanos))));
      }
    }

    private void tryAlone(Hash hash, long untilNanos) {
      Offer offer = new Offer(pool.find(hash).stream().toList(), hash::equals, 1, 0);
      draft(
          offer,
          true,
          alone -> {
            if (alone instanceof Failed failure && !offer.all().isEmpty()) {
              skip(offer.all().get(0), failure, lastDraftNanos);
            } else {
              pool.release(hash);
              if (offer.leavesOwn(false)) {
                pool.setOwnPoolWaiting(true);
              }
              context.poolChanged().run();
            }
            later(() -> runTrials(untilNanos));
          });
    }

    private void draft(Offer offer, boolean isTrial, Consumer<Draft> next) {
      long began = nanoTime.getAsLong();
      Consumer<Draft> timed =
          draft -> {
            lastDraftNanos = nanoTime.getAsLong() - began;
            if (draft instanceof Built built) {
              outage.onBuilt(built);
            }
            next.accept(draft);
          };
      // Only a draft that has used up about the whole budget may cause a skip or an outage.
      boolean mayBlame = isTrial || offer.pending().isEmpty();
      long patience = mayBlame ? effect.budgetNanos() * 9 / 10 : draftNanos;
      var call = new Running(began, began + patience, timed);
      drafts++;
      running.add(call);
      target.draft(
          offer,
          () -> isTrial || validatesAll || hasSuspect(offer),
          draft -> {
            boolean isLate = nanoTime.getAsLong() - began > effect.budgetNanos();
            if (running.remove(call) && (isLate || draft instanceof Built || target.isCurrent())) {
              timed.accept(isLate ? tooLate(call) : draft);
            }
          });
    }

    /** Asks for another draft if one is wanted and there is time, and otherwise finishes. */
    private void next(boolean isWanted) {
      if (isWanted && hasTime()) {
        later(this::offer);
        return;
      }
      propose();
      if (skipped.isDue()) {
        later(() -> runTrials(nanoTime.getAsLong() + draftNanos / 4));
      } else if (wasLate) {
        later(() -> tryEmpty(() -> {})); // Shows whether the application hangs for every block.
      }
    }

    /** Transactions that could be proposed wait only briefly for more. */
    private boolean hasTime() {
      long allowed = passed.isEmpty() ? draftNanos * 3 / 2 : draftNanos / 4;
      return drafts < MAX_DRAFTS && nanoTime.getAsLong() - beganNanos < allowed;
    }

    /** Continues in another task, so that validations and decisions can run in between. */
    private void later(Runnable step) {
      context
          .lane()
          .execute(
              () -> {
                if (latest == this && target.isCurrent()) {
                  step.run();
                }
              });
    }

    private void propose() {
      if (latest != this || isFinished) {
        return;
      }
      isFinished = true;
      if (best != null) {
        limit = isSearching ? Math.max(limit, passed.size()) : limit;
        size.onProposed(passed, best.payload());
        pool.onBuilt(passed, best.payload());
      }
      target.finish(best);
      context.poolChanged().run();
    }
  }
}
