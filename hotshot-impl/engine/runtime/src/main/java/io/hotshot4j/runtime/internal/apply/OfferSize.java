package io.hotshot4j.runtime.internal.apply;

import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.core.Effect;
import java.util.HashSet;
import java.util.List;

/**
 * Limits a leader's offer to the transactions that the application can build and validate within a
 * view. It learns from this leader's builds and from the validation of every member's blocks. On
 * the application lane.
 */
final class OfferSize {
  /**
   * The time for a block's transactions. The others wait 500 ms for a leader after a failed view.
   */
  private static final long TARGET_NANOS = 400_000_000L;

  /** The least limit after a failed view. */
  static final int AFTER_FAILED_VIEW = 64;

  private static final int FAR_TOO_SLOW = 16;

  private final CallCost builds = new CallCost();
  final CallCost validations = new CallCost();
  private final long targetNanos;
  private final boolean limitsItself;
  private int used;
  private int unused;

  /** Gives a block as much time as leaders are configured to wait for one, if that is longer. */
  OfferSize(long blockIntervalNanos, boolean limitsItself) {
    this.limitsItself = limitsItself;
    targetNanos = Math.max(TARGET_NANOS, blockIntervalNanos);
  }

  /** Records the time of a build. One that leaves out all transactions shows no cost. */
  void onBuilt(List<Transaction> offered, Payload draft, long nanos) {
    int count = countUsed(offered, draft);
    if (count > 0 || offered.isEmpty()) {
      builds.add(count, nanos);
    }
  }

  /** Records how many of the offered transactions the proposed draft has left out. */
  void onProposed(List<Transaction> offered, Payload draft) {
    used = countUsed(offered, draft);
    unused = offered.size() - used;
  }

  private static int countUsed(List<Transaction> offered, Payload draft) {
    return offered.equals(draft.transactions())
        ? offered.size()
        : (int) offered.stream().filter(new HashSet<>(draft.transactions())::contains).count();
  }

  /** Returns whether a validation has taken many times as long as a block of a limited offer. */
  boolean isFarTooSlow(long nanos) {
    return nanos > FAR_TOO_SLOW * targetNanos;
  }

  /** Returns how long one draft should take. */
  long draftNanos(long budgetNanos) {
    long target = target(budgetNanos);
    return Math.max(builds.allowedNanos(target), validations.allowedNanos(target));
  }

  private long target(long budgetNanos) {
    return Math.min(targetNanos, budgetNanos / 2);
  }

  /** Returns the most transactions to offer for a block. */
  int limit(Effect.Build build) {
    if (limitsItself) {
      return Integer.MAX_VALUE;
    }
    long target = target(build.budgetNanos());
    long limit = Math.min(builds.limit(target), validations.limit(target));
    if (!build.view().follows(build.parent().view())) {
      // The previous leader may still be building the same backlog, which nobody has measured.
      limit = Math.min(limit, Math.max(AFTER_FAILED_VIEW, 2L * validations.count()));
    }
    // Transactions that the builder leaves out must not keep the others from it.
    return (int) Math.min(Integer.MAX_VALUE, limit + (2L * used < limit ? 2L : 1L) * unused);
  }
}
