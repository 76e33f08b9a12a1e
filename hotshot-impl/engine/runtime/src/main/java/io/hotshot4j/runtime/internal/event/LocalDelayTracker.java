package io.hotshot4j.runtime.internal.event;

import io.hotshot4j.api.StepListener.Step;
import java.util.Arrays;
import java.util.function.LongSupplier;

/**
 * Measures how long this member's disk and signer delay each of the messages that it signs. Only
 * lasting delays count, and only those that a block's content cannot cause. Thread-safe.
 */
public final class LocalDelayTracker {
  /**
   * The number of consecutive, non-overlapping calls that must all be slow before a delay counts.
   */
  private static final int CALLS = 3;

  /**
   * The time per payload byte that is subtracted from a sync's duration. It corresponds to a disk
   * that writes 10 MB/s.
   */
  private static final long NANOS_PER_BYTE = 100;

  private final LongSupplier nanoTime;
  private final Series syncs = new Series();
  private final Series signatures = new Series();
  private long storedBytes;
  private long syncedBytes;
  private volatile Delay longest = new Delay(Step.SYNC, 0);

  /** A step (disk sync or signing), and the least time that it has recently taken. */
  public record Delay(Step step, long nanos) {}

  /** The durations of the latest calls of one step: disk sync or signing. */
  private static final class Series {
    final long[] nanos = new long[CALLS];
    int next;
    long endedNanos = Long.MIN_VALUE;

    /** Returns the oldest duration, which every later call has lowered to its own. */
    long least() {
      return nanos[(next + 1) % CALLS];
    }

    /**
     * Records a call's duration. A quick call lowers all recorded durations at once; a slow one is
     * recorded only if it did not overlap the previous call.
     */
    void add(long began, long ended, long duration) {
      Arrays.setAll(nanos, i -> Math.min(nanos[i], duration));
      if (began >= endedNanos) {
        endedNanos = ended;
        next = (next + 1) % CALLS;
        nanos[next] = duration;
      }
    }
  }

  LocalDelayTracker(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
  }

  /** Returns the step with the longest delay. */
  public Delay longest() {
    return longest;
  }

  /** Records a payload that the next sync has to write. */
  public synchronized void onStored(int bytes) {
    storedBytes += bytes;
  }

  synchronized StepTimer.Span begin(Step step) {
    long began = nanoTime.getAsLong();
    long unsyncedFrom = syncedBytes;
    long syncsUpTo = storedBytes;
    return () -> {
      long ended = nanoTime.getAsLong();
      synchronized (this) {
        if (step == Step.SYNC) {
          long writing = (storedBytes - unsyncedFrom) * NANOS_PER_BYTE;
          syncs.add(began, ended, Math.max(0, ended - began - writing));
          syncedBytes = syncsUpTo;
        } else {
          signatures.add(began, ended, ended - began);
        }
        longest =
            signatures.least() > syncs.least()
                ? new Delay(Step.SIGN, signatures.least())
                : new Delay(Step.SYNC, syncs.least());
      }
    };
  }
}
