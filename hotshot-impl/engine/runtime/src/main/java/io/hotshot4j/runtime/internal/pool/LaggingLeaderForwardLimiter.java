package io.hotshot4j.runtime.internal.pool;

import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.internal.InFlightBytesEstimator;
import io.hotshot4j.core.internal.SlowLinkTransitTime;
import java.util.stream.Stream;

/**
 * Limits the forwards to the members of an epoch that show no sign of keeping up. A member lags
 * from a failed view of its own until it proposes transactions again. It has little use for
 * forwards meanwhile, and needs its link to catch up. Guarded by the pool.
 */
final class LaggingLeaderForwardLimiter {
  /**
   * The forwards of all members to one lagging member may together use {@code 1 / SHARES} of a slow
   * link.
   */
  private static final int SHARES = 4;

  private final Membership membership;

  /**
   * By member index: the last view led by the member that failed, and the last in which it proposed
   * transactions.
   */
  private final long[] failed;

  private final long[] proposed;

  /** By member: the bytes that were forwarded to it while it lagged. */
  private final InFlightBytesEstimator[] sent;

  LaggingLeaderForwardLimiter(Membership membership) {
    int members = membership.committee().size();
    this.membership = membership;
    failed = new long[members];
    proposed = new long[members];
    sent =
        Stream.generate(() -> new InFlightBytesEstimator(SHARES * members))
            .limit(members)
            .toArray(InFlightBytesEstimator[]::new);
  }

  void onViewFailed(View view) {
    raise(failed, view);
  }

  /** The leader of a view has proposed a block with transactions. */
  void onProposed(View view) {
    raise(proposed, view);
  }

  private void raise(long[] views, View view) {
    if (view.isAfter(membership.root().view())) {
      int leader = membership.leader(view).index();
      views[leader] = Math.max(views[leader], view.value());
    }
  }

  boolean lags(int member) {
    return failed[member] > proposed[member];
  }

  /**
   * Returns whether more may be forwarded to a lagging member, given the bytes in transit and
   * {@code queuedBytes}. The next transaction's length is ignored, so that a long one is not
   * withheld forever.
   */
  boolean hasRoom(int member, int queuedBytes, long nowNanos) {
    return sent[member].at(nowNanos) + queuedBytes <= SlowLinkTransitTime.PROMPT_BYTES;
  }

  void onSent(int member, int bytes, long nowNanos) {
    if (lags(member)) {
      sent[member].add(bytes, nowNanos);
    }
  }
}
