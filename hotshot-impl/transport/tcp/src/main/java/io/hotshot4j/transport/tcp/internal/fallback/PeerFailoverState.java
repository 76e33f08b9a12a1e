package io.hotshot4j.transport.tcp.internal.fallback;

import java.nio.ByteBuffer;
import java.util.concurrent.atomic.AtomicLong;

/** How one peer is reached. Written under the peer's lock; any thread reads the volatile fields. */
final class PeerFailoverState {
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

  /**
   * Whether the peer is known to run a {@code FallbackTransport} too. Other peers would not
   * understand a round-trip probe.
   */
  volatile boolean hasGreeted;

  /**
   * Whether the peer has sent one of {@code FallbackTransport}'s own frames, such as a round-trip
   * probe, over the primary transport. Its address announcement over the backup transport proves
   * nothing, because a relay server can forge it.
   */
  volatile boolean answersProbes;

  volatile PrimaryPathFailureDetector roundTrips;
  final DuplicateFrameFilter duplicates;

  private long secondNanos;
  private long periodNanos;
  private int extraFrames;
  private long extraBytes;

  PeerFailoverState(AtomicLong freeBytes, long now) {
    this.roundTrips = new PrimaryPathFailureDetector(now);
    this.duplicates = new DuplicateFrameFilter(freeBytes);
    this.secondNanos = now - RECENT_NANOS;
    this.periodNanos = now;
  }

  /**
   * Returns whether this peer needs a copy of each frame over the backup transport: that reaches
   * the peer, and the primary one is disconnected or slow to answer.
   */
  boolean needsSecond() {
    return hasSecond && (!hasFirst || roundTrips.isInDoubt());
  }

  /**
   * Returns whether the primary transport to this peer is known to be disconnected or unresponsive.
   * Nothing that arrives over the backup transport affects the answer.
   */
  boolean reliesOnSecond() {
    return !hasFirst || answersProbes && roundTrips.isInDoubt();
  }

  /**
   * Returns whether to deliver a received frame. False for a duplicate from the other transport,
   * and for a frame over the backup transport's rate limit while the primary one works.
   */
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
