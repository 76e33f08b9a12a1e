package io.hotshot4j.runtime.internal.event;

import io.hotshot4j.api.StepListener.Step;
import java.util.Arrays;
import java.util.List;
import java.util.function.LongSupplier;

/**
 * Measures how long this member's disk, signer and application delay each of the messages that it
 * signs. Only lasting delays count, and only those that a block's content cannot cause.
 * Thread-safe.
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

  /**
   * Once validations take this long, an empty block is validated too, to tell a slow application
   * from expensive blocks.
   */
  private static final long SLOW_VALIDATION_NANOS = 25_000_000L;

  private static final long PROBE_PAUSE_NANOS = 10_000_000_000L;

  private final LongSupplier nanoTime;
  private final Series validations = new Series(Step.VALIDATE);
  private final List<Series> series =
      List.of(new Series(Step.SYNC), new Series(Step.SIGN), validations);
  private long nextProbeNanos = Long.MIN_VALUE;
  private long storedBytes;
  private long syncedBytes;
  private volatile Delay longest = new Delay(Step.SYNC, 0);

  /** A step (disk sync, signing or validation), and the least time that it has recently taken. */
  public record Delay(Step step, long nanos) {}

  /** The durations of the latest calls of one step: disk sync, signing or validation. */
  private static final class Series {
    final Step step;

    /** The durations of the last calls, and then that of the last one without transactions. */
    final long[] nanos = new long[CALLS + 1];

    int next;
    long endedNanos = Long.MIN_VALUE;

    Series(Step step) {
      this.step = step;
    }

    /** Returns the minimum of the first {@code count} entries of {@code nanos}. */
    long least(int count) {
      long least = Long.MAX_VALUE;
      for (int i = 0; i < count; i++) {
        least = Math.min(least, nanos[i]);
      }
      return least;
    }

    /**
     * Records a call's duration. A quick call lowers all recorded durations at once; a slow one is
     * recorded only if it did not overlap the previous call.
     */
    void add(long began, long ended, long duration, boolean hasTransactions) {
      Arrays.setAll(nanos, i -> Math.min(nanos[i], duration));
      if (began >= endedNanos) {
        endedNanos = ended;
        next = (next + 1) % CALLS;
        nanos[next] = duration;
        nanos[CALLS] = hasTransactions ? nanos[CALLS] : duration;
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

  /**
   * Returns whether to validate an empty block now, to find out whether the application is slow or
   * the blocks are expensive. A busy chain has no empty blocks that would show it.
   */
  public synchronized boolean takeProbe() {
    long now = nanoTime.getAsLong();
    boolean isDue =
        now >= nextProbeNanos
            && validations.least(CALLS) >= SLOW_VALIDATION_NANOS
            && validations.least(CALLS + 1) < validations.least(CALLS) / 2;
    nextProbeNanos = isDue ? now + PROBE_PAUSE_NANOS : nextProbeNanos;
    return isDue;
  }

  /** Records a payload that the next sync has to write. */
  public synchronized void onStored(int bytes) {
    storedBytes += bytes;
  }

  synchronized StepTimer.Span begin(Step step, boolean hasTransactions) {
    long began = nanoTime.getAsLong();
    long unsyncedFrom = syncedBytes;
    long syncsUpTo = storedBytes;
    return () -> {
      long ended = nanoTime.getAsLong();
      synchronized (this) {
        long duration = ended - began;
        if (step == Step.SYNC) {
          duration = Math.max(0, duration - (storedBytes - unsyncedFrom) * NANOS_PER_BYTE);
          syncedBytes = syncsUpTo;
        }
        Delay most = new Delay(step, 0);
        for (Series each : series) {
          if (each.step == step) {
            each.add(began, ended, duration, hasTransactions);
          }
          long nanos = each.least(CALLS + 1);
          most = nanos > most.nanos() ? new Delay(each.step, nanos) : most;
        }
        longest = most;
      }
    };
  }
}
