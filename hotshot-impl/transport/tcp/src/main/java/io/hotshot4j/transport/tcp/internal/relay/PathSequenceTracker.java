package io.hotshot4j.transport.tcp.internal.relay;

import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Tracks the sequence numbers and delivery deadlines of one kind of envelope on a path, in both
 * directions. Guarded by the path.
 */
final class PathSequenceTracker {
  /**
   * The ticks after which an unconfirmed frame is overdue, in addition to its transmission time on
   * a slow link.
   */
  static final int OVERDUE_TICKS = 15;

  /** The speed of the slow link that deadlines allow for. */
  private static final int BYTES_PER_TICK = 100 << 10;

  /** The frames up to this sequence number must be confirmed by this tick. */
  private record Deadline(long sequence, long tick) {}

  private final long mostQueuedBytes;
  private long sent;
  private long confirmed;

  // The pending deadlines. At most one is added per tick, and the relay cannot influence them.
  private final Deque<Deadline> deadlines = new ArrayDeque<>();
  private long timed;

  /** The bytes that would still be queued on a link with a speed of {@code BYTES_PER_TICK}. */
  private long queuedBytes;

  private long highest;
  private long accepted;

  /** Creates a tracker whose deadlines allow at most {@code extraTicks} for transmission time. */
  PathSequenceTracker(int extraTicks) {
    this.mostQueuedBytes = (long) extraTicks * BYTES_PER_TICK;
  }

  /**
   * Assigns the next outgoing sequence number, and adds the payload's length to the backlog from
   * which delivery deadlines are estimated.
   */
  long next(int bytes) {
    queuedBytes = Math.min(mostQueuedBytes, queuedBytes + bytes);
    return ++sent;
  }

  void confirm(long sequence) {
    confirmed = Math.max(confirmed, sequence);
  }

  boolean isConfirmed() {
    return confirmed >= sent;
  }

  /** Returns whether a frame has become overdue. */
  boolean tick(long now) {
    if (timed < sent) {
      timed = sent;
      deadlines.add(new Deadline(sent, now + OVERDUE_TICKS + queuedBytes / BYTES_PER_TICK));
    }
    queuedBytes = Math.max(0, queuedBytes - BYTES_PER_TICK);
    boolean isOverdue = false;
    while (!deadlines.isEmpty() && deadlines.element().tick() < now) {
      isOverdue |= deadlines.remove().sequence() > confirmed;
    }
    return isOverdue;
  }

  /**
   * Returns whether a sequence number is above all accepted ones. A lane keeps its frames in order,
   * so no replay window is needed.
   */
  boolean isNew(long sequence) {
    return sequence > highest;
  }

  void accept(long sequence) {
    highest = sequence;
    accepted++;
  }

  long highest() {
    return highest;
  }

  long missed() {
    return highest - accepted;
  }
}
