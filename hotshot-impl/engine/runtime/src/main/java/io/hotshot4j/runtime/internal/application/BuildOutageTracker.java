package io.hotshot4j.runtime.internal.application;

import io.hotshot4j.api.app.Verdict;
import io.hotshot4j.api.types.View;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Records that the application fails whatever it is offered: even on a block without transactions,
 * or on all new transactions. Thread-safe.
 */
public final class BuildOutageTracker {
  private static final String ADVICE =
      "; check the application and what it depends on, such as its database";

  /**
   * The application's failure on an empty block stops being reported after this time if other
   * leaders have had transactions accepted, because in an idle network this member's next build may
   * be minutes away.
   */
  private static final long EXPIRY_NANOS = 10_000_000_000L;

  /**
   * New transactions must fail for this long before the node is not ready, and it is ready again
   * once none has failed for as long. It would otherwise get no traffic that could succeed.
   */
  private static final long FAILING_NANOS = 30_000_000_000L;

  private final CallbackFailureReporter reporter;
  private final LongSupplier nanoTime;
  private BlockBuildOutcome.@Nullable Failed failure;
  private long failedNanos;
  private boolean othersProceed;

  /** The highest blocks on which the application has accepted and rejected an empty one. */
  private long acceptedEmpty = -1;

  private long rejectedEmpty = -1;

  /** The failures of new transactions since transactions last succeeded. */
  private @Nullable Streak streak;

  private record Streak(
      View first, View last, long sinceNanos, long lastNanos, BlockBuildOutcome.Failed cause) {}

  BuildOutageTracker(Consumer<String> trouble, LongSupplier nanoTime) {
    this.reporter = new CallbackFailureReporter(trouble, nanoTime);
    this.nanoTime = nanoTime;
  }

  synchronized void begin(BlockBuildOutcome.Failed cause) {
    failure = cause;
    failedNanos = nanoTime.getAsLong();
    othersProceed = false;
    reporter.report(describe(cause));
  }

  /**
   * Returns whether the application has failed on an empty block, and accepted no transactions
   * since.
   */
  synchronized boolean isFailing() {
    return failure != null && failure.cause() != BlockBuildOutcome.Cause.REJECTED && !othersProceed;
  }

  /** Returns whether all new transactions have been failing for this long, and still are. */
  synchronized boolean failsOnTransactions(long nanos) {
    return streak != null
        && streak.lastNanos() - streak.sinceNanos() >= nanos
        && nanoTime.getAsLong() - streak.lastNanos() <= FAILING_NANOS;
  }

  /** Records a failed draft of transactions that were under no suspicion. */
  synchronized void onTransactionsFailed(View view, BlockBuildOutcome.Failed cause) {
    long now = nanoTime.getAsLong();
    long since =
        streak == null || now - streak.lastNanos() > FAILING_NANOS ? now : streak.sinceNanos();
    streak = new Streak(streak == null ? view : streak.first(), view, since, now, cause);
  }

  /**
   * Records that transactions have succeeded. Returns whether that ends an outage: new ones had
   * failed in several turns in a row.
   */
  synchronized boolean onTransactionsPassed() {
    boolean wasOutage = streak != null && !streak.first().equals(streak.last());
    streak = null;
    return wasOutage;
  }

  /** Forgets the failure, because this node may not lead in the epoch that begins. */
  synchronized void onEpoch() {
    failure = null;
  }

  /**
   * Clears the recorded application failure after a successful build, unless it was {@code
   * validate} that failed and the new block was not validated.
   */
  synchronized void onBuilt(BlockBuildOutcome.Built draft) {
    failure = isOfValidation() && !draft.isValidated() ? failure : null;
  }

  /**
   * Records that the application has accepted a block of any leader, which clears a recorded
   * failure of {@code validate}.
   */
  synchronized void onAccepted(boolean hasTransactions) {
    failure = isOfValidation() ? null : failure;
    othersProceed |= hasTransactions;
  }

  /** Records the application's verdict on a block without transactions. */
  synchronized void onEmptyBlock(long parentHeight, Verdict verdict) {
    if (verdict instanceof Verdict.Accepted) {
      acceptedEmpty = Math.max(acceptedEmpty, parentHeight);
    } else {
      rejectedEmpty = Math.max(rejectedEmpty, parentHeight);
    }
  }

  /** Returns whether the application wants no empty block now, so that none is due. */
  public synchronized boolean rejectsEmpty() {
    return rejectedEmpty > acceptedEmpty;
  }

  private boolean isOfValidation() {
    return failure != null && failure.callback().equals("validate");
  }

  /**
   * Returns the application's failure as a reason why the node is not ready, or empty if there is
   * none. An application may reject empty blocks on purpose, so a rejection counts only if {@code
   * isStalled}: pending work is not being decided.
   */
  public synchronized Optional<String> reason(boolean isStalled) {
    if (failure == null
        || failure.cause() == BlockBuildOutcome.Cause.REJECTED && !isStalled
        || othersProceed && nanoTime.getAsLong() - failedNanos > EXPIRY_NANOS) {
      return Optional.ofNullable(streak)
          .filter(_ -> failsOnTransactions(FAILING_NANOS))
          .map(it -> "for all new transactions, " + it.cause().describe() + ADVICE);
    }
    return Optional.of(describe(failure));
  }

  private static String describe(BlockBuildOutcome.Failed failure) {
    return "even for a block without transactions, " + failure.describe() + ADVICE;
  }
}
