package io.hotshot4j.runtime.internal.apply;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.core.Effect;
import io.hotshot4j.support.internal.chain.TimeLimitedBlockBuilder;
import java.util.HashSet;
import java.util.List;

/**
 * Limits a leader's offer to the transactions that the application can build and validate within a
 * view. It learns from this leader's builds and from the validation of every member's blocks. On
 * the application lane.
 */
final class BuildSizeLimiter {
  /**
   * The target time for building or validating a block's transactions. After a failed view, the
   * other members wait only 500 ms for a leader.
   */
  private static final long TARGET_NANOS = 400_000_000L;

  /** The cap on the offer after a failed view is at least this many transactions. */
  private static final int AFTER_FAILED_VIEW = 64;

  private static final int CAUTIOUS_BLOCKS = 2;

  final Cost validations = new Cost();
  private final Cost builds = new Cost();
  private final long targetNanos;
  final boolean limitsItself;

  /** How many of the offered transactions the last proposed draft has used and left out. */
  private int used;

  private int unused;

  /** For how many more blocks with transactions the offer grows slowly, after a failed view. */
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
     * The time that a call with one transaction takes beyond {@code emptyNanos}. No smaller offer
     * can save this time.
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
      // Subtract the fixed cost, but keep at least an eighth of the time. A cost that seems
      // fixed may not be, so the offer may grow at most 16-fold.
      nanos = count == 1 ? nanos : Math.max(nanos - singleNanos, nanos / 8);
    }

    /** Raises a target to the fixed cost, so that such a cost does not shrink the blocks. */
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
  BuildSizeLimiter(ApplicationContext context) {
    targetNanos = Math.max(TARGET_NANOS, context.blockInterval().toNanos());
    limitsItself =
        context.application().screening().orElse(null) instanceof TimeLimitedBlockBuilder;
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

  /** Returns how long one draft should take. */
  long draftNanos(Effect.Build build) {
    long nanos = Math.max(builds.allowedNanos(targetNanos), validations.allowedNanos(targetNanos));
    return Math.min(nanos, build.budgetNanos() / 2);
  }

  /** Returns the most transactions to offer for a block. */
  int limit(Effect.Build build) {
    long target = Math.min(targetNanos, build.budgetNanos() / 2);
    long limit = Math.min(builds.limit(target), validations.limit(target));
    boolean isAfterFailure = !build.view().follows(build.parent().view());
    if (isAfterFailure || cautiousBlocks > 0) {
      // Cap the offer at a multiple of the last validated block. An earlier leader may still be
      // building from the same backlog, whose cost nobody has measured.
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
