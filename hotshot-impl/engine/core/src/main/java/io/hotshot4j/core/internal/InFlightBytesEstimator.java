package io.hotshot4j.core.internal;

/**
 * Counts the bytes that a slow link would still have to send. The count falls with time, and is at
 * most {@link SlowLinkTransitTime#PROMPT_BYTES} after {@link SlowLinkTransitTime#MAX_NANOS}. Not
 * thread-safe.
 */
public final class InFlightBytesEstimator {
  private final long nanosPerByte;
  private final long maxBytes;
  private long bytes;
  private long sinceNanos;

  /** Creates a counter for a sender that gets {@code 1 / shares} of the link's bandwidth. */
  public InFlightBytesEstimator(int shares) {
    nanosPerByte = shares * SlowLinkTransitTime.NANOS_PER_BYTE;
    maxBytes = SlowLinkTransitTime.PROMPT_BYTES + SlowLinkTransitTime.MAX_NANOS / nanosPerByte;
  }

  /** Adds bytes that are sent now, and returns the new count. */
  public long add(long sent, long nowNanos) {
    bytes = Math.min(at(nowNanos) + sent, maxBytes);
    sinceNanos = nowNanos;
    return bytes;
  }

  /** Returns the count at a time. */
  public long at(long nowNanos) {
    return Math.max(0, bytes - Math.max(0, nowNanos - sinceNanos) / nanosPerByte);
  }
}
