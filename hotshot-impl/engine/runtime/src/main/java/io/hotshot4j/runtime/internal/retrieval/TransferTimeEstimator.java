package io.hotshot4j.runtime.internal.retrieval;

import io.hotshot4j.core.internal.SlowLinkTransitTime;

/**
 * Estimates how long the answers to a {@link PayloadRetrieval}'s requests take on this node's link,
 * from their lengths. On its loop.
 */
final class TransferTimeEstimator {
  /**
   * The slowest transfer rate that is assumed. An answer that arrives at this rate or faster is
   * waited for.
   */
  private static final double SLOWEST_NANOS_PER_BYTE = SlowLinkTransitTime.NANOS_PER_BYTE;

  private static final double FASTEST_NANOS_PER_BYTE = SLOWEST_NANOS_PER_BYTE / 16;

  /**
   * The upper limit of all estimates. It is far above {@link SlowLinkTransitTime#MAX_NANOS},
   * because a payload may be abandoned after this time.
   */
  private static final long MAX_NANOS = 300_000_000_000L;

  /**
   * The smallest transfer that is used to measure the link. The first {@code LATENCY_NANOS} of a
   * transfer are ignored too, because they say nothing about bandwidth.
   */
  private static final long MIN_SAMPLE_BYTES = 32 << 10;

  private static final long LATENCY_NANOS = 250_000_000L;

  /** Other peers are asked after twice the expected time, and the same ones after eight times. */
  private static final int TIMEOUT_FACTOR = 2;

  private static final int REPEAT_FACTOR = 8;

  private boolean isMeasured;
  private double nanosPerByte;

  /**
   * The time, counted from {@code busySinceNanos}, for which answers that are no longer needed will
   * occupy the link.
   */
  private long busyNanos;

  private long busySinceNanos;

  /**
   * Updates the rate estimate from an answer that took {@code nanos} while payloads with a total
   * length of {@code bytes} were being retrieved.
   */
  void onTransfer(long bytes, long nanos) {
    if (bytes >= MIN_SAMPLE_BYTES) {
      isMeasured = true;
      nanosPerByte =
          Math.min(SLOWEST_NANOS_PER_BYTE, Math.max(0, nanos - LATENCY_NANOS) / (double) bytes);
    }
  }

  /**
   * Adds the transfer time of answers that are no longer needed to the link's busy time. Requests
   * cannot be withdrawn, so later answers queue behind these bytes.
   */
  void onNeedless(long bytes, long now) {
    busyNanos = Math.min(MAX_NANOS, busyNanos(now) + nanos(bytes, nanosPerByte));
    busySinceNanos = now;
  }

  private long busyNanos(long now) {
    return busyNanos == 0 ? 0 : Math.max(0, busyNanos - (now - busySinceNanos));
  }

  /** Returns the time after which other peers are asked too. */
  long timeoutNanos(long bytes, long now) {
    return Math.min(MAX_NANOS, busyNanos(now) + nanos(bytes, TIMEOUT_FACTOR * nanosPerByte));
  }

  /**
   * Returns the time for which an answer may still be in transit.
   *
   * @param assumesSlowest whether to disregard the speed of earlier answers
   */
  long transitNanos(long bytes, boolean assumesSlowest) {
    double measured = Math.max(FASTEST_NANOS_PER_BYTE, REPEAT_FACTOR * nanosPerByte);
    return nanos(
        bytes,
        isMeasured && !assumesSlowest
            ? Math.min(measured, SLOWEST_NANOS_PER_BYTE)
            : SLOWEST_NANOS_PER_BYTE);
  }

  private static long nanos(long bytes, double perByte) {
    return Math.min(MAX_NANOS, (long) (bytes * perByte));
  }
}
