package io.hotshot4j.runtime.internal.application;

import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.core.Effect;
import io.hotshot4j.support.internal.chain.SelfTimedBuildMarker;
import java.util.HashSet;
import java.util.List;

/**
 * Limits the number of transactions that a leader passes to {@code build}. There is no limit until
 * the transactions of a call take a third of the time to build, or a view fails while its leader
 * builds. The limit ends with the backlog. On the application lane.
 */
final class BuildSizeLimiter {
  private static final int ALL = Integer.MAX_VALUE;

  /** The least time that members wait for a leader that builds is 500 ms. */
  private static final long MIN_TARGET_NANOS = 400_000_000L;

  /** The most transactions that are offered after an overrun, unless recent blocks were larger. */
  private static final int AFTER_OVERRUN = 64;

  /**
   * The limit grows at most this much with a call, because few transactions say little about many.
   */
  private static final int MAX_GROWTH = 16;

  /** A limit begins at what takes this time, which members wait for, and then grows by quarters. */
  private static final long QUICK_NANOS = 700_000_000L;

  final Limit validations = new Limit();
  private final Limit builds = new Limit();
  final boolean limitsItself;

  /** The time for one call: a third of the time to build, because a draft may need two calls. */
  private long allowedNanos = 5_000_000_000L;

  /** How many offered transactions this leader's last proposal has used and left out. */
  private int used;

  private int unused;

  /**
   * Whether the limit has kept nothing out of this leader's last proposal, and not fallen since.
   */
  private boolean hadWholeBacklog;

  /** The limit that follows from the calls of one method. */
  final class Limit {
    private int max = ALL;
    private int lastCount;
    long lastNanos;

    /** The number of transactions that would take {@code QUICK_NANOS}, going by the last call. */
    private long quickCount = AFTER_OVERRUN;

    /** The time of a call with at most one transaction, which smaller blocks cannot save. */
    private long fixedNanos;

    /** Records a call that has succeeded. Only one that took too long lowers the limit. */
    void add(int count, long nanos) {
      lastNanos = nanos;
      if (count == 0) {
        fixedNanos = Math.max(fixedNanos, nanos);
        return;
      }
      lastCount = count;
      fixedNanos = count == 1 ? nanos : 2 * nanos < fixedNanos ? 0 : fixedNanos;
      // A cost that seems fixed may not be, so an eighth of the time always counts.
      long variable = Math.max(nanos - fixedNanos, nanos / 8);
      quickCount = Math.min(quick(count, variable), (long) MAX_GROWTH * count);
      if (variable > allowedNanos) {
        lower(quickCount);
        lastCount = 0;
      } else {
        long grown = Math.max(quickCount, count + count / 4 + 1L);
        int fitting = (int) ((double) count * allowedNanos / Math.max(1, variable));
        max = (int) Math.max(max, Math.min(grown, fitting));
      }
    }

    private void lower(long count) {
      hadWholeBacklog = false;
      max = (int) Math.min(max, Math.max(1, count));
    }
  }

  BuildSizeLimiter(ApplicationCallDependencies context) {
    limitsItself = context.application().screening().orElse(null) instanceof SelfTimedBuildMarker;
  }

  private long quick(int count, long nanos) {
    return count * Math.min(QUICK_NANOS, allowedNanos) / Math.max(1, nanos);
  }

  void onBuilt(List<Transaction> offered, Payload draft, long nanos) {
    builds.add(countUsed(offered, draft), nanos);
  }

  /** Records a draft that has failed. It shows a cost too if it took too long. */
  void onFailed(int count, long nanos) {
    if (nanos > allowedNanos && count > 1) {
      validations.lower(quick(count, nanos));
    }
  }

  /**
   * Records that a view has failed while its leader was building. The leader may still be executing
   * a backlog whose cost nobody knows. A small block shows that cost to all members, which would
   * otherwise each be blocked by the same backlog.
   */
  void onOverrun() {
    validations.lower(
        Math.max(Math.min(AFTER_OVERRUN, validations.quickCount), 2L * validations.lastCount));
  }

  /** Records this leader's proposal, and lifts the limit if it has been needless for a round. */
  void onProposed(List<Transaction> offered, Payload draft, boolean isWholeBacklog) {
    used = countUsed(offered, draft);
    unused = offered.size() - used;
    if (isWholeBacklog && hadWholeBacklog) {
      builds.max = ALL;
      validations.max = ALL;
    }
    hadWholeBacklog =
        isWholeBacklog && Math.max(builds.lastNanos, validations.lastNanos) <= allowedNanos;
  }

  static int countUsed(List<Transaction> offered, Payload draft) {
    return offered.equals(draft.transactions())
        ? offered.size()
        : (int) offered.stream().filter(new HashSet<>(draft.transactions())::contains).count();
  }

  /**
   * Returns how long a leader can build without risking its view. Members extend their wait by 4
   * times the validation of the previous block, so the target grows with the blocks.
   */
  long targetNanos() {
    return Math.min(MIN_TARGET_NANOS + 2 * validations.lastNanos, allowedNanos);
  }

  /** Returns the time for a turn's drafts. It adds the fixed cost of 4 calls to the target. */
  long searchNanos() {
    return Math.min(targetNanos() + 4 * validations.fixedNanos, allowedNanos);
  }

  /** Returns the most transactions to pass to the application's {@code build} for a block. */
  int limit(Effect.Build build) {
    allowedNanos = build.budgetNanos() / 3;
    long limit = Math.min(builds.max, validations.max);
    // Transactions that the builder leaves out cost no time, and must not crowd out the others.
    limit += (2L * used < limit ? 2L : 1L) * unused;
    return limitsItself ? ALL : (int) Math.min(ALL, limit);
  }
}
