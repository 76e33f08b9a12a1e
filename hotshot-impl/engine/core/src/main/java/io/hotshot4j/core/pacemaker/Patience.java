package io.hotshot4j.core.pacemaker;

import java.util.Arrays;

/**
 * An adaptive view timeout: 3 times the measured view duration, with an allowance for leaders that
 * have not failed, doubled while nothing is decided.
 *
 * @deprecated the replica does not use it, because it lets a faulty minority keep honest leaders'
 *     views too short. There is no public replacement
 */
@Deprecated
public final class Patience {
  /** The minimum timeout for any leader. */
  private static final long MIN_NANOS = 100_000_000L;

  /** The timeout for a leader that has not failed: it covers a pause, latency or a lost payload. */
  private static final long TRUSTED_NANOS = 1_000_000_000L;

  /**
   * The committee size above which the timeout for a leader that has not failed is halved, because
   * more consecutive leaders can be offline.
   */
  private static final int FEW_MEMBERS = 16;

  private static final int ROOM = 3;

  /** The maximum number of times that the timeout doubles, which takes one second to nine hours. */
  private static final int MAX_DOUBLINGS = 15;

  private final int tooManyToBeFaulty;
  private final long trustedNanos;
  private final boolean[] failed;

  /** The duration of each leader's last certified view. */
  private final long[] took;

  /** The durations of the latest certified views. */
  private final long[] latest;

  private int next;
  private long needed = MIN_NANOS;

  /** Creates the timeout for a committee of this size, with no leader marked as failed. */
  public Patience(int members) {
    tooManyToBeFaulty = members / 3 + 1;
    trustedNanos = members <= FEW_MEMBERS ? TRUSTED_NANOS : TRUSTED_NANOS / 2;
    failed = new boolean[members];
    took = new long[members];
    latest = new long[members];
  }

  /**
   * Returns how long to wait for a leader and for the certificate of its view.
   *
   * @param failedViews the number of failed views since the last decide
   */
  public long nanos(int leader, int failedViews) {
    int doublings = Math.min(failedViews / tooManyToBeFaulty, MAX_DOUBLINGS);
    if (doublings > 0) {
      return Math.max(needed, trustedNanos) << doublings;
    }
    long trusted = trustedNanos >> Math.min(failedViews, Long.SIZE - 1);
    return Math.max(needed, failed[leader] ? Math.min(ROOM * took[leader], trusted) : trusted);
  }

  /** Returns whether the last view that this member led failed. */
  public boolean hasFailed(int leader) {
    return failed[leader];
  }

  /** Records that this leader's view ended without a quorum certificate. */
  public void failed(int leader) {
    failed[leader] = true;
  }

  /** Records that this leader's view was certified. */
  public void succeeded(int leader) {
    failed[leader] = false;
  }

  /** Clears the failure of a member that has just become reachable. */
  public void trust(int leader) {
    failed[leader] = false;
  }

  /**
   * Records the time from when a leader had something to propose until its view was certified.
   *
   * @param failedViews as in {@link #nanos}
   */
  public void measured(int leader, long nanos, int failedViews) {
    took[leader] = nanos;
    latest[next] = nanos;
    next = (next + 1) % latest.length;
    if (failedViews >= tooManyToBeFaulty && ROOM * nanos > needed) {
      // Views have become slower, so this measurement replaces all earlier ones.
      Arrays.fill(latest, nanos);
    }
    // Takes the 33rd percentile of the recent view durations, because a faulty leader can delay two
    // views: its own, and the certificate of the one before.
    long[] sorted = latest.clone();
    Arrays.sort(sorted);
    needed = Math.max(MIN_NANOS, ROOM * sorted[sorted.length / 3]);
  }
}
