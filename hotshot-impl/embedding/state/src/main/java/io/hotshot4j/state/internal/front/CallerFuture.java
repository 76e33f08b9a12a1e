package io.hotshot4j.state.internal.front;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * The future that is returned to a caller. Completing it runs the caller's dependent actions, which
 * may block, so the outcome is first recorded (settled) and a bounded thread pool completes the
 * future later. A thread that waits for the future does not depend on a free thread of that pool:
 * it completes the future itself once the outcome is known.
 */
final class CallerFuture<T> extends CompletableFuture<T> {
  /**
   * The caller's future from which this stage was derived, or null if this is that future itself.
   */
  private final @Nullable CallerFuture<?> origin;

  private final CompletableFuture<Boolean> settled;
  private volatile @Nullable Runnable completion;

  CallerFuture() {
    this(null, new CompletableFuture<>());
  }

  private CallerFuture(@Nullable CallerFuture<?> origin, CompletableFuture<Boolean> settled) {
    this.origin = origin;
    this.settled = settled;
  }

  /** Records the action that completes this future. It may run more than once. */
  void settle(Runnable action) {
    completion = action;
    settled.complete(true);
  }

  /**
   * Completes this future if {@code settle} has recorded its outcome. The caller's dependent
   * actions then run on this thread.
   */
  void deliver() {
    Runnable action = completion;
    if (action != null) {
      action.run();
      completion = null; // Release the action, which refers to the transaction; that may be large.
    }
  }

  /**
   * Makes this future complete as soon as {@code settle} records its outcome, bypassing the
   * callback pool. Only for futures without dependent actions from user code, which could block.
   */
  void deliverAtOnce() {
    var _ = settled.thenRun(this::deliver);
  }

  private CallerFuture<?> original() {
    return origin == null ? this : origin;
  }

  @Override
  public <U> CompletableFuture<U> newIncompleteFuture() {
    return new CallerFuture<>(original(), settled);
  }

  @Override
  public T join() {
    if (mayDeliver()) {
      settledOrDone().join();
      original().deliver();
    }
    return super.join();
  }

  @Override
  public T get() throws InterruptedException, ExecutionException {
    if (mayDeliver()) {
      settledOrDone().get();
      original().deliver();
    }
    return super.get();
  }

  @Override
  public T get(long timeout, TimeUnit unit)
      throws InterruptedException, ExecutionException, TimeoutException {
    long began = System.nanoTime();
    if (mayDeliver()) {
      settledOrDone().get(timeout, unit);
      original().deliver();
    }
    long left = Math.max(0, unit.toNanos(timeout)) - (System.nanoTime() - began);
    return super.get(left, TimeUnit.NANOSECONDS);
  }

  /**
   * Returns whether a waiting thread may complete this future itself. It may if it is a callback
   * thread or there are no dependent actions, which must stay on the callback pool's threads.
   */
  private boolean mayDeliver() {
    return !isDone()
        && (SystemFrontendEnvironment.isCallbackThread()
            || origin == null && getNumberOfDependents() == 0);
  }

  private CompletableFuture<?> settledOrDone() {
    return anyOf(settled, this).handle((_, _) -> true);
  }
}
