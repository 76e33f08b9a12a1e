package io.hotshot4j.runtime.internal.apply;

import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Records that the application fails to build or validate even a block without transactions.
 * Thread-safe.
 */
public final class BuildOutageTracker {
  /**
   * The application's failure on an empty block stops being reported after this time if other
   * leaders have had transactions accepted, because in an idle network this member's next build may
   * be minutes away.
   */
  private static final long EXPIRY_NANOS = 10_000_000_000L;

  private final CallbackFailureReporter reporter;
  private final LongSupplier nanoTime;
  private BlockBuildOutcome.@Nullable Failed failure;
  private long failedNanos;
  private boolean othersProceed;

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

  private boolean isOfValidation() {
    return failure != null && failure.callback().equals("validate");
  }

  /**
   * Returns the application's failure on an empty block as a reason why the node is not ready, or
   * empty if there is none. An application may reject empty blocks on purpose, so a rejection
   * counts only if {@code isStalled}: pending work is not being decided.
   */
  public synchronized Optional<String> reason(boolean isStalled) {
    if (failure == null
        || failure.cause() == BlockBuildOutcome.Cause.REJECTED && !isStalled
        || othersProceed && nanoTime.getAsLong() - failedNanos > EXPIRY_NANOS) {
      return Optional.empty();
    }
    return Optional.of(describe(failure));
  }

  private static String describe(BlockBuildOutcome.Failed failure) {
    return "even for a block without transactions, "
        + failure.describe()
        + "; check the application and what it depends on, such as its database";
  }
}
