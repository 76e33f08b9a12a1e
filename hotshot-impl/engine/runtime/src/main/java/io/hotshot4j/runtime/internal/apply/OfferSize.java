package io.hotshot4j.runtime.internal.apply;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.core.Effect;
import io.hotshot4j.support.internal.chain.TimedBuilder;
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
    /** The shorter of the last two calls without transactions. One may have waited for another. */
    private long emptyNanos;

    private long lastEmptyNanos = Long.MAX_VALUE;

    /** What a call with one transaction takes beyond that, which no smaller offer can save. */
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
      // A cost that seems to be fixed may not be, so the offer grows at most 16 times.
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

  /** Gives a block as much time as leaders are configured to wait for one, if that is longer. */
  OfferSize(ApplicationContext context) {
    targetNanos = Math.max(TARGET_NANOS, context.blockInterval().toNanos());
    limitsItself = context.application().screening().orElse(null) instanceof TimedBuilder;
  }

  /** Records the time of a build. One that leaves out all transactions shows no cost. */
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
      // An earlier leader may still be building the same backlog, which nobody has measured.
      limit =
          Math.min(
              limit, Math.max(AFTER_FAILED_VIEW, (isAfterFailure ? 2L : 16L) * validations.count));
    }
    // Transactions that the builder leaves out must not keep the others from it.
    limit += (2L * used < limit ? 2L : 1L) * unused;
    return limitsItself ? Integer.MAX_VALUE : (int) Math.min(Integer.MAX_VALUE, limit);
  }
}
