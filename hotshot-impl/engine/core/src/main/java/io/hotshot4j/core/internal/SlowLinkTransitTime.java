package io.hotshot4j.core.internal;

/**
 * Estimates how long data may be in transit on a slow link. Transports do not report what they have
 * delivered, so a node waits this long before it takes data for lost, and requests or sends it
 * again.
 */
public final class SlowLinkTransitTime {
  /**
   * The number of bytes that are assumed to take no time beyond the latency, which the callers' own
   * waits cover.
   */
  public static final int PROMPT_BYTES = 64 << 10;

  /** The longest estimate, so that lost data is repeated soon even after a large backlog. */
  public static final long MAX_NANOS = 16_000_000_000L;

  /**
   * The assumed transit time per byte. It corresponds to only 1 Mbit/s, because a node's peers
   * share its link.
   */
  public static final long NANOS_PER_BYTE = 8_000;

  private static final int MAX_DOUBLINGS = 3;
  private static final int SIGNATURE_BYTES = 64;

  private SlowLinkTransitTime() {}

  /**
   * Returns the estimated transit time of data that has already been sent {@code repetitions} times
   * to the same peer. The estimate doubles with each repetition, up to three times, because the
   * link may be slower than assumed, or shared with other senders.
   */
  public static long nanos(long bytes, int repetitions) {
    return nanos(bytes) << Math.min(repetitions, MAX_DOUBLINGS);
  }

  /** Returns the time that a link of 1 Gbit/s needs to send one certificate to every member. */
  public static long certificateBroadcastNanos(int members) {
    return members <= ResponderSubsetSelector.SMALL_COMMITTEE
        ? 0
        : 8L * members * (SIGNATURE_BYTES * members * 2 / 3);
  }

  /** Returns the estimated transit time of this many outstanding bytes. */
  public static long nanos(long bytes) {
    return Math.clamp(bytes - PROMPT_BYTES, 0, MAX_NANOS / NANOS_PER_BYTE) * NANOS_PER_BYTE;
  }
}
