package io.hotshot4j.transport.tcp.internal.fallback;

import java.nio.ByteBuffer;
import java.util.concurrent.atomic.AtomicLong;

/** How one peer is reached. Written under the peer's lock; any thread reads the volatile fields. */
final class Route {
  /** The largest frame that counts as small. Larger frames normally take only one transport. */
  static final int SMALL_BYTES = 16 << 10;

  private static final long SECOND_NANOS = 1_000_000_000L;

  /**
   * Large frames are remembered for duplicate detection only this long after the last frame from
   * the second transport.
   */
  private static final long RECENT_NANOS = 5 * SECOND_NANOS;

  // The frames and bytes per second accepted from the second transport while the first works. The
  // second does not authenticate senders, so it must not be able to use up a peer's quota in the
  // engine.
  private static final int EXTRA_FRAMES = 100;
  private static final int EXTRA_BYTES = 4 << 20;

  volatile boolean hasFirst;
  volatile boolean hasSecond;

  /** Whether the peer has a fallback transport too. Any other would not understand a probe. */
  volatile boolean hasGreeted;

  /**
   * Whether the peer has sent a fallback frame, such as a probe, over the first transport. A
   * greeting alone proves nothing, because a relay can forge it.
   */
  volatile boolean answersProbes;

  volatile RoundTripMonitor roundTrips;
  final DuplicateFrameFilter duplicates;

  private long secondNanos;
  private long periodNanos;
  private int extraFrames;
  private long extraBytes;

  Route(AtomicLong freeBytes, long now) {
    this.roundTrips = new RoundTripMonitor(now);
    this.duplicates = new DuplicateFrameFilter(freeBytes);
    this.secondNanos = now - RECENT_NANOS;
    this.periodNanos = now;
  }

  /** Returns whether this peer needs a copy over the second transport. */
  boolean needsSecond() {
    return hasSecond && (!hasFirst || roundTrips.isInDoubt());
  }

  /** Returns whether the first transport is known to fail, whatever the second one claims. */
  boolean reliesOnSecond() {
    return !hasFirst || answersProbes && roundTrips.isInDoubt();
  }

  /** Returns whether to hand a frame to the engine. */
  boolean admits(boolean isFirst, ByteBuffer frame, long now) {
    if (!isFirst) {
      secondNanos = now;
    }
    return !duplicates.cancels(isFirst, frame)
        && (isFirst || reliesOnSecond() || admitsExtra(frame, now));
  }

  private boolean admitsExtra(ByteBuffer frame, long now) {
    if (now - periodNanos >= SECOND_NANOS) {
      periodNanos = now;
      extraFrames = 0;
      extraBytes = 0;
    }
    boolean hasRoom = extraFrames++ < EXTRA_FRAMES && extraBytes < EXTRA_BYTES;
    extraBytes += frame.remaining();
    return hasRoom;
  }

  /**
   * Remembers a frame that the engine has accepted, if a duplicate may arrive over the other
   * transport.
   */
  void onDelivered(boolean isFirst, ByteBuffer frame, long now) {
    boolean mayRecur = frame.remaining() <= SMALL_BYTES || now - secondNanos < RECENT_NANOS;
    if (hasFirst && hasSecond && mayRecur) {
      duplicates.add(isFirst, frame, now);
    }
  }
}
