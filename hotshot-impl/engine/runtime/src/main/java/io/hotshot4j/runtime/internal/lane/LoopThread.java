package io.hotshot4j.runtime.internal.lane;

import io.hotshot4j.support.internal.thread.DaemonThreads;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Function;

/** A loop on a thread of its own, parked while there is nothing to do. */
final class LoopThread implements Loop, SpinWait.Waiter {
  /**
   * How long {@link #close} lets the current iteration run, counted from the start of the
   * iteration. It always waits for at least {@code GRACE_MILLIS}.
   */
  private static final long TURN_MILLIS = 5_000;

  private static final long GRACE_MILLIS = 1_000;

  private final Thread thread;
  private final Consumer<Thread> abandon;
  private final Turn turn;
  private final Consumer<Throwable> onFailure;
  private final SpinWait waiting;
  private final AtomicBoolean signalled = new AtomicBoolean();
  private volatile boolean parked;
  private volatile boolean closed;
  private volatile long turnNanos = System.nanoTime();

  LoopThread(
      Function<Runnable, Thread> threads,
      Consumer<Thread> abandon,
      Turn turn,
      Consumer<Throwable> onFailure,
      long spinNanos) {
    this.waiting = new SpinWait(spinNanos, this);
    this.abandon = abandon;
    this.turn = turn;
    this.onFailure = onFailure;
    this.thread = threads.apply(this::runTurns);
  }

  @Override
  public void start() {
    thread.start();
  }

  @Override
  public void wake() {
    // This thread sets signalled and then reads parked; the loop sets parked and then reads
    // signalled. At least one sees the other's write, so no wake-up is lost.
    if (!signalled.getAndSet(true) && parked) {
      LockSupport.unpark(thread);
    }
  }

  private void runTurns() {
    try {
      while (!closed) {
        signalled.set(false);
        turnNanos = System.nanoTime();
        long nanos = turn.run();
        if (nanos > 0) {
          waiting.await(nanos);
          // Clears the interrupt flag. An interrupt does not end the loop, and a pending one would
          // prevent parking.
          Thread.interrupted();
        }
      }
    } catch (Throwable e) {
      // Failure policy: whatever comes out of the loop's body, errors included, stops the node. The
      // handler does that; swallowing it here would leave a node that looks alive.
      onFailure.accept(e);
    }
  }

  @Override
  public long nanoTime() {
    return System.nanoTime();
  }

  @Override
  public boolean isWoken() {
    return signalled.get() || closed;
  }

  @Override
  public void giveWay() {
    Thread.yield();
  }

  @Override
  public void park(long nanos) {
    parked = true;
    if (!isWoken()) {
      if (nanos == Turn.IDLE) {
        LockSupport.park(this);
      } else {
        LockSupport.parkNanos(this, nanos);
      }
    }
    parked = false;
  }

  @Override
  public void close() {
    boolean idle = parked;
    closed = true;
    LockSupport.unpark(thread);
    if (thread != Thread.currentThread()) {
      DaemonThreads.join(thread, GRACE_MILLIS * 1_000_000);
      long left = TURN_MILLIS - (idle ? GRACE_MILLIS : (System.nanoTime() - turnNanos) / 1_000_000);
      DaemonThreads.join(thread, left * 1_000_000);
      if (thread.isAlive()) {
        abandon.accept(thread);
        thread.interrupt();
      }
    }
  }
}
