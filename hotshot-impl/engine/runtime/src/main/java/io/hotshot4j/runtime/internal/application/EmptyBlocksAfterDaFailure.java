package io.hotshot4j.runtime.internal.application;

import io.hotshot4j.api.types.View;
import io.hotshot4j.core.internal.SlowLinkTransitTime;
import java.time.Duration;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Determines whether this leader's next block may have transactions, if payloads are dispersed.
 *
 * <p>A block with transactions usually needs a quorum of the DA committee, and an empty one does
 * not. After its block with transactions has failed, a leader therefore <em>pauses</em>: it
 * proposes empty blocks until one of them is decided. Only its own views count, so other leaders
 * cannot start a pause by failing.
 *
 * <p>The payload may also have failed because it needs a longer timeout, and quick empty blocks
 * keep the timeout short. So the 4th, 16th, 64th... pause in a row begins only after an attempt has
 * had 16 s, 64 s, 256 s... or half of the configured view timeout. Up to that limit, every pause
 * but the first also needs an attempt that has had its payload's {@linkplain SlowLinkTransitTime
 * transit time}. Thread-safe.
 */
public final class EmptyBlocksAfterDaFailure {
  private static final long NANOS_PER_PAUSE = 4_000_000_000L;

  private final long maxNanos;
  private final LongSupplier nanoTime;

  /** The view in which this leader has proposed a payload, or null once that view has ended. */
  private @Nullable View attempt;

  private long sentNanos;
  private int sentBytes;

  /**
   * How often this leader has fallen back to empty blocks since a payload of its own was last
   * certified.
   */
  private int pauses;

  private boolean paused;

  public EmptyBlocksAfterDaFailure(Duration viewTimeout, LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
    this.maxNanos = viewTimeout.toNanos() / 2; // Half, since the view began before the attempt.
  }

  /** Records that this leader has proposed a payload in a view. */
  public synchronized void onSent(View view, int payloadBytes) {
    sentBytes = payloadBytes;
    attempt = view;
    sentNanos = nanoTime.getAsLong();
  }

  /**
   * Records the outcome of this leader's last proposed payload when a later view begins. If that
   * view begins after a timeout rather than by a quorum certificate, and the payload has had enough
   * time, the leader falls back to proposing empty blocks.
   */
  public synchronized void onViewEntered(View view, boolean byQc) {
    View sent = attempt;
    if (sent == null || !view.isAfter(sent)) {
      return;
    }
    attempt = null;
    if (byQc) {
      pauses = view.follows(sent) ? 0 : pauses;
    } else if (nanoTime.getAsLong() - sentNanos >= minNanosBefore(pauses + 1)) {
      pauses++;
      paused = true;
    }
  }

  private long minNanosBefore(int pause) {
    boolean isPowerOfFour =
        Integer.bitCount(pause) == 1 && Integer.numberOfTrailingZeros(pause) % 2 == 0;
    long nanos =
        Math.max(SlowLinkTransitTime.nanos(sentBytes), isPowerOfFour ? pause * NANOS_PER_PAUSE : 0);
    return pause > 1 ? Math.min(nanos, maxNanos) : 0;
  }

  /**
   * Lets this leader propose transactions again, because an empty block of its own has been
   * decided.
   */
  public synchronized void onEmptyBlockDecided() {
    paused = false;
  }

  /**
   * Clears the history of failed payloads and allows transactions again, at the start of an epoch,
   * whose DA committee may differ.
   */
  public synchronized void reset() {
    attempt = null;
    pauses = 0;
    paused = false;
  }

  /**
   * Returns whether this leader's next block may have transactions. A block that ends the epoch has
   * none while this leader's payloads fail to be certified, because changing the epoch may be the
   * only way to a working DA committee.
   */
  synchronized boolean allowsPayload(boolean endsEpoch) {
    return !paused && !(endsEpoch && pauses > 0);
  }
}
