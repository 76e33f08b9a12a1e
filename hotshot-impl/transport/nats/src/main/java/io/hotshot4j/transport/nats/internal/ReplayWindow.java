package io.hotshot4j.transport.nats.internal;

import java.util.Arrays;

/** Accepts each sequence number at most once, and tolerates some reordering. */
final class ReplayWindow {
  static final int SIZE = 1_024;

  private final long[] seen = new long[SIZE / Long.SIZE];
  private final long floor;
  private long highest;

  /** Creates a window that rejects all sequence numbers below {@code floor}. */
  ReplayWindow(long floor) {
    this.floor = floor;
    this.highest = floor;
  }

  synchronized boolean isNew(long sequence) {
    return sequence >= floor
        && sequence > highest - SIZE
        && (sequence > highest || (seen[word(sequence)] & (1L << sequence)) == 0);
  }

  /** Records the number of an authenticated message, and returns whether it is new. */
  synchronized boolean accept(long sequence) {
    if (!isNew(sequence)) {
      return false;
    }
    if (sequence - highest >= SIZE) {
      Arrays.fill(seen, 0);
      highest = sequence;
    }
    while (highest < sequence) {
      highest++;
      seen[word(highest)] &= ~(1L << highest);
    }
    seen[word(sequence)] |= 1L << sequence;
    return true;
  }

  private static int word(long sequence) {
    return (int) (sequence % SIZE) / Long.SIZE;
  }
}
