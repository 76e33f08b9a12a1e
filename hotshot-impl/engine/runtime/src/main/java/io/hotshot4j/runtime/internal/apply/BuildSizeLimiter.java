package io.hotshot4j.runtime.internal.apply;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.core.Effect;
import io.hotshot4j.support.internal.chain.SelfTimedBuildMarker;
import java.util.HashSet;
import java.util.List;

/**
 * Limits the number of transactions that a leader passes to {@code build} to what the application
 * can build and validate within a view. It learns from this leader's builds and from the validation
 * of every member's blocks. On the application lane.
 */
final class BuildSizeLimiter {
  /**
   * The target time for building or validating a block's transactions. After a failed view, the
   * other members wait only 500 ms for a leader.
   */
  private static final long TARGET_NANOS = 400_000_000L;

  /**
   * After a failed view, the number of transactions passed to {@code build} is capped. This is the
   * lowest value of that cap.
   */
  private static final int AFTER_FAILED_VIEW = 64;

  private static final int CAUTIOUS_BLOCKS = 2;

  final Cost validations = new Cost();
  private final Cost builds = new Cost();
  private final long targetNanos;
  final boolean limitsItself;

  /**
   * How many of the transactions passed to {@code build} this leader's last proposal has used and
   * left out.
   */
  private int used;

  private int unused;

  /**
   * For how many more non-empty blocks, after a failed view, the number of transactions passed to
   * {@code build} may grow only gradually.
   */
  private int cautiousBlocks;

  /** The cost of one callback, estimated from its latest calls. */
  static final class Cost {
    /**
     * The duration of a call without transactions. It is the shorter of the last two such calls,
     * because one may have waited behind another call.
     */
    private long emptyNanos;

    private long lastEmptyNanos = Long.MAX_VALUE;

    /**
     * The time by which a call with one transaction exceeds a call with none. It counts as a fixed
     * cost, which smaller blocks cannot save.
     */
    private long singleNanos;

    /** The transactions of the latest call that had any, and the time attributed to them. */
    private int count;

    private long nanos;

    void add(int transactions, long callNanos) {
      if (transactions == 0) {
        emptyNanos = Math.min(callNanos, lastEmptyNanos);
        lastEmptyNanos = callNanos;
        return;
      }
      count = transactions;
      emptyNanos = 2 * callNanos < emptyNanos ? 0 : emptyNanos;
      nanos = Math.max(0, callNanos - emptyNanos);
      singleNanos = count == 1 ? nanos : 2 * nanos < singleNanos ? 0 : singleNanos;
      // Subtract the fixed cost, but keep at least an eighth of the time. A cost that seems fixed
      // may not be, so the number of transactions per block may grow at most 16-fold.
      nanos = count == 1 ? nanos : Math.max(nanos - singleNanos, nanos / 8);
    }

    /**
     * Returns the time allowed for a block's transactions: the target, or more if the callback's
     * fixed cost is high, because smaller blocks would not reduce that cost.
     */
    private long allowedNanos(long target) {
      return Math.max(target, Math.max(2 * singleNanos, emptyNanos));
    }

    private long limit(long target) {
      double fitting = (double) count * allowedNanos(target) / nanos;
      return nanos == 0 ? Integer.MAX_VALUE : Math.max(1, (int) fitting);
    }
  }

  /**
   * Sets the target time for a block to 400 ms or the configured block interval, whichever is
   * longer.
   */
  BuildSizeLimiter(ApplicationCallDependencies context) {
    targetNanos = Math.max(TARGET_NANOS, context.blockInterval().toNanos());
    limitsItself = context.application().screening().orElse(null) instanceof SelfTimedBuildMarker;
  }

  /**
   * Records the duration of a build. A build that used none of its offered transactions is ignored,
   * because it says nothing about their cost.
   */
  void onBuilt(List<Transaction> offered, Payload draft, long nanos) {
    int count = countUsed(offered, draft);
    if (count > 0 || offered.isEmpty()) {
      builds.add(count, nanos);
    }
  }

  /** Records an accepted proposal of any leader. */
  void onAccepted(Block block, Block parent) {
    if (!block.view().follows(parent.view())) {
      cautiousBlocks = CAUTIOUS_BLOCKS;
    } else if (block.header().transactionCount() > 0 && cautiousBlocks > 0) {
      cautiousBlocks--;
    }
  }

  void onProposed(List<Transaction> offered, Payload draft) {
    used = countUsed(offered, draft);
    unused = offered.size() - used;
  }

  private static int countUsed(List<Transaction> offered, Payload draft) {
    return offered.equals(draft.transactions())
        ? offered.size()
        : (int) offered.stream().filter(new HashSet<>(draft.transactions())::contains).count();
  }

  /** Returns how long one attempt to build and validate a block should take. */
  long draftNanos(Effect.Build build) {
    long nanos = Math.max(builds.allowedNanos(targetNanos), validations.allowedNanos(targetNanos));
    return Math.min(nanos, build.budgetNanos() / 2);
  }

  /** Returns the most transactions to pass to the application's {@code build} for a block. */
  int limit(Effect.Build build) {
    long target = Math.min(targetNanos, build.budgetNanos() / 2);
    long limit = Math.min(builds.limit(target), validations.limit(target));
    boolean isAfterFailure = !build.view().follows(build.parent().view());
    if (isAfterFailure || cautiousBlocks > 0) {
      // After a failed view, cap the transaction count at a multiple of the last validated block's.
      // The failed leader may still be building from the same pending transactions, whose cost
      // nobody has measured.
      limit =
          Math.min(
              limit, Math.max(AFTER_FAILED_VIEW, (isAfterFailure ? 2L : 16L) * validations.count));
    }
    // Raise the limit for the transactions that the builder left out last time, so that they do
    // not crowd out the others.
    limit += (2L * used < limit ? 2L : 1L) * unused;
    return limitsItself ? Integer.MAX_VALUE : (int) Math.min(Integer.MAX_VALUE, limit);
  }
}
