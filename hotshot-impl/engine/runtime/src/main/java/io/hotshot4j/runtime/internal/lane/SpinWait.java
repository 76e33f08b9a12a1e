package io.hotshot4j.runtime.internal.lane;

/**
 * Spins before it parks if recent waits were short. An idle processor goes to sleep, and in a
 * virtual machine it can take milliseconds to wake up. One thread.
 */
final class SpinWait {
  /**
   * The number of consecutive short waits after which spinning begins. One long wait cancels this
   * many short ones.
   */
  static final int SHORT_WAITS = 8;

  /** The thread that waits. */
  interface Waiter {
    long nanoTime();

    /** Whether there is something to do. */
    boolean isWoken();

    /** Lets other threads have the processor, if any want it. */
    void giveWay();

    /** Sleeps until woken, for at most {@code nanos}; {@link Turn#IDLE} means no limit. */
    void park(long nanos);
  }

  private final long limitNanos;
  private final Waiter waiter;

  /**
   * A score that rises with short waits and falls with long ones; the thread spins while it is at
   * least {@link #SHORT_WAITS}. It ranges from 0 to twice that, so that one long wait among short
   * ones does not stop the spinning.
   */
  private int credit;

  /**
   * Creates a waiting strategy that spins for at most {@code limitNanos} per wait. With 0, the
   * thread always parks.
   */
  SpinWait(long limitNanos, Waiter waiter) {
    this.limitNanos = limitNanos;
    this.waiter = waiter;
  }

  /** Waits until the waiter is woken or {@code nanos} have passed. */
  void await(long nanos) {
    if (limitNanos == 0) {
      waiter.park(nanos);
      return;
    }
    if (waiter.isWoken()) {
      return; // The credit stays unchanged: there was no wait to measure.
    }
    long began = waiter.nanoTime();
    long spun = credit >= SHORT_WAITS ? spin(began, Math.min(nanos, limitNanos)) : 0;
    if (spun < nanos && !waiter.isWoken()) {
      waiter.park(nanos == Turn.IDLE ? nanos : nanos - spun);
    }
    credit =
        waiter.nanoTime() - began < limitNanos
            ? Math.min(credit + 1, 2 * SHORT_WAITS)
            : Math.max(credit - SHORT_WAITS, 0);
  }

  /** Returns the time spent spinning. */
  private long spin(long began, long max) {
    long spun = 0;
    while (spun < max && !waiter.isWoken()) {
      waiter.giveWay();
      spun = waiter.nanoTime() - began;
    }
    return spun;
  }
}
