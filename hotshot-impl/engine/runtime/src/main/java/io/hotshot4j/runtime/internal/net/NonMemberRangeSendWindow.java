package io.hotshot4j.runtime.internal.net;

import io.hotshot4j.api.types.Hash;
import io.hotshot4j.core.message.BlockRequest;
import io.hotshot4j.transport.PeerId;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.LongSupplier;

/**
 * Limits the bytes of block ranges in transit to non-members, so that they do not fill the queues
 * of a slow uplink. Transports do not report what they have sent, so a non-member acknowledges each
 * large range. The limit grows only while ranges arrive faster than a slow link could carry them.
 * Thread-safe.
 */
public final class NonMemberRangeSendWindow {
  /**
   * The message by which a non-member acknowledges a block range. It is a request for a block that
   * does not exist, so nodes that expect no acknowledgments ignore it.
   */
  public static final BlockRequest ACKNOWLEDGMENT = new BlockRequest(Hash.ZERO, false);

  /**
   * Announces that its sender acknowledges ranges, and is sent ahead of each range request. Like
   * the acknowledgment, it is a request for a block that does not exist.
   */
  public static final BlockRequest ANNOUNCEMENT = new BlockRequest(Hash.ZERO, true);

  /** The minimum length of a range that counts against the limit and is acknowledged. */
  public static final int MIN_RANGE_BYTES = 16 << 10;

  private static final long MIN_BYTES = 128 << 10;
  private static final long MAX_BYTES = 1 << 20;

  /**
   * The time per byte at 12 Mbit/s. The limit grows only if ranges are acknowledged faster than
   * that.
   */
  private static final long NANOS_PER_BYTE = 667;

  /**
   * The time after which an unacknowledged range stops counting against the limit, so that a silent
   * peer cannot block the others.
   */
  private static final long EXPIRY_NANOS = 500_000_000L;

  private final LongSupplier nanoTime;

  // Guarded by this.
  private final Set<PeerId> acknowledging = new LinkedHashSet<>();
  private final SequencedMap<PeerId, Sent> inTransit = new LinkedHashMap<>();
  private long limit = MIN_BYTES;
  private long acknowledgedBytes;

  /** A range in transit, with the time and the {@link #acknowledgedBytes} at which it was sent. */
  private record Sent(long bytes, long nanos, long acknowledgedBefore) {}

  NonMemberRangeSendWindow(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
  }

  /** Returns whether a peer has announced that it acknowledges ranges. */
  synchronized boolean appliesTo(PeerId peer) {
    return acknowledging.contains(peer);
  }

  synchronized void onSent(PeerId peer, long bytes) {
    if (bytes >= MIN_RANGE_BYTES) {
      Sent before = inTransit.remove(peer);
      long total = bytes + (before == null ? 0 : before.bytes());
      inTransit.put(peer, new Sent(total, nanoTime.getAsLong(), acknowledgedBytes));
    }
  }

  synchronized void onAnnounced(PeerId peer) {
    acknowledging.remove(peer);
    acknowledging.add(peer);
    if (acknowledging.size() > NonMemberRateAccounts.MAX_ACCOUNTS) {
      acknowledging.remove(acknowledging.iterator().next());
    }
  }

  synchronized void onAcknowledged(PeerId peer) {
    Sent sent = inTransit.remove(peer);
    if (sent != null) {
      acknowledgedBytes += sent.bytes();
      long slowNanos = (acknowledgedBytes - sent.acknowledgedBefore()) * NANOS_PER_BYTE;
      boolean isFast = nanoTime.getAsLong() - sent.nanos() < slowNanos;
      limit = isFast ? Math.min(MAX_BYTES, limit + sent.bytes()) : Math.max(MIN_BYTES, limit / 2);
    }
  }

  /** Returns 0 if a range may be sent, or else the time until the oldest one stops counting. */
  synchronized long nanosUntilOpen() {
    long now = nanoTime.getAsLong();
    if (inTransit.values().removeIf(sent -> now - sent.nanos() >= EXPIRY_NANOS)) {
      limit = Math.max(MIN_BYTES, limit / 2);
    }
    return inTransit.values().stream().mapToLong(Sent::bytes).sum() < limit
        ? 0
        : inTransit.firstEntry().getValue().nanos() + EXPIRY_NANOS - now;
  }
}
