package io.hotshot4j.transport.tcp.internal.fallback;

import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Detects the frames that one peer has sent over both transports. A frame cancels only one equal
 * frame from the other transport, so retransmissions still arrive. Whole frames are compared: with
 * a checksum, a relay could cancel a frame by sending another. Not thread-safe.
 */
final class DuplicateFrameFilter {
  static final long WINDOW_NANOS = 2_000_000_000L;
  static final int MAX_FRAMES = 64;

  private final Deque<Seen> first = new ArrayDeque<>();
  private final Deque<Seen> second = new ArrayDeque<>();
  private final AtomicLong freeBytes;

  private record Seen(ByteBuffer frame, long nanos) {}

  /**
   * Creates a detector that draws on {@code freeBytes}, the memory budget of all peers. If that is
   * used up, frames are not remembered and their duplicates are delivered.
   */
  DuplicateFrameFilter(AtomicLong freeBytes) {
    this.freeBytes = freeBytes;
  }

  /** Returns whether the other transport has delivered this frame, and forgets it if so. */
  boolean cancels(boolean isFirst, ByteBuffer frame) {
    for (Iterator<Seen> others = (isFirst ? second : first).iterator(); others.hasNext(); ) {
      if (others.next().frame().equals(frame)) {
        others.remove();
        freeBytes.addAndGet(frame.remaining());
        return true;
      }
    }
    return false;
  }

  void add(boolean isFirst, ByteBuffer frame, long now) {
    Deque<Seen> own = isFirst ? first : second;
    if (own.size() == MAX_FRAMES) {
      forgetOldest(own);
    }
    if (freeBytes.addAndGet(-frame.remaining()) >= 0) {
      own.add(new Seen(frame, now));
    } else {
      freeBytes.addAndGet(frame.remaining());
    }
  }

  void expire(long now) {
    for (Deque<Seen> each : List.of(first, second)) {
      while (!each.isEmpty() && now - each.element().nanos() >= WINDOW_NANOS) {
        forgetOldest(each);
      }
    }
  }

  private void forgetOldest(Deque<Seen> frames) {
    freeBytes.addAndGet(frames.remove().frame().remaining());
  }
}
