package io.hotshot4j.runtime.internal.application;

import io.hotshot4j.api.types.View;
import io.hotshot4j.core.internal.SlowLinkTransitTime;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Delays a leader's large payloads while the view timeout is too short for them, so that it does
 * not send one in every round. After two failures in a row, and as long as the last payload may be
 * in transit, a payload of at least half that size is sent only once its view has lasted longer
 * than the failed ones did. A view that ends before that fails as it would have anyway, so the
 * timeout still grows. One failure proves nothing about the link: a short outage or faulty leaders
 * can cause it. Runs on the replica thread.
 */
public final class LargePayloadSendBackoff {
  private final LongSupplier nanoTime;

  /** The view of the last payload that was sent, until that view ends. */
  private @Nullable View attempt;

  private long proposedNanos;
  private long sentNanos;
  private int sentBytes;

  /** The number of payloads in a row that were sent and failed, and their longest view. */
  private int failures;

  private long longestNanos;

  public LargePayloadSendBackoff(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
  }

  /** Returns how long to hold back a payload that is proposed now. */
  public long nanos(int payloadBytes) {
    if (failures < 2 || payloadBytes < sentBytes / 2) {
      return 0;
    }
    long transit =
        SlowLinkTransitTime.nanos(sentBytes, failures - 1) - (nanoTime.getAsLong() - sentNanos);
    return Math.max(0, Math.min(transit, longestNanos + longestNanos / 4));
  }

  /** This leader has sent a payload, after holding it back for this long. */
  public void onSent(View view, int payloadBytes, long delayNanos) {
    attempt = view;
    sentNanos = nanoTime.getAsLong();
    proposedNanos = sentNanos - delayNanos;
    sentBytes = payloadBytes;
  }

  /** A view begins, with a quorum certificate of the previous one or after a timeout. */
  public void onViewEntered(View view, boolean byQc) {
    if (attempt == null || !view.isAfter(attempt)) {
      return;
    }
    if (byQc) {
      reset();
    } else {
      attempt = null;
      failures++;
      longestNanos = Math.max(longestNanos, nanoTime.getAsLong() - proposedNanos);
    }
  }

  /** Forgets the failures, as at the start of an epoch. */
  public void reset() {
    attempt = null;
    failures = 0;
    longestNanos = 0;
  }
}
