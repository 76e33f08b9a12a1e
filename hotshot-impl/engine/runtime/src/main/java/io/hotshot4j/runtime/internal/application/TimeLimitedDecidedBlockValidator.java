package io.hotshot4j.runtime.internal.application;

import io.hotshot4j.api.app.Verdict;
import io.hotshot4j.runtime.internal.lane.CompletionStages;
import io.hotshot4j.runtime.internal.lane.Loop;
import io.hotshot4j.runtime.internal.lane.Scheduling;
import io.hotshot4j.runtime.internal.lane.Turn;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Makes the calls to {@code validate} for blocks that are already decided. Such a block must be
 * applied even if the application gives no verdict, so a call that takes too long counts as failed.
 * One call at a time, on the application lane.
 */
public final class TimeLimitedDecidedBlockValidator {
  private static final long LIMIT_SECONDS = 10;
  private static final long LIMIT_NANOS = TimeUnit.SECONDS.toNanos(LIMIT_SECONDS);

  /**
   * After a timeout, calls fail at once for this long, so that the node spends only a small share
   * of its time waiting for verdicts.
   */
  private static final long PAUSE_NANOS = 10 * LIMIT_NANOS;

  private final Scheduling scheduling;

  /**
   * Times out the latest call. Started when a call first returns a stage that is not complete yet.
   */
  private final Loop timer;

  private boolean started;
  private volatile @Nullable Call latest;
  private volatile long notBeforeNanos;

  private record Call(CompletableFuture<Verdict> verdict, long dueNanos) {}

  /**
   * Creates an instance. {@code onFailure} is called if the timer fails, and must stop the node.
   */
  public TimeLimitedDecidedBlockValidator(Scheduling scheduling, Consumer<Throwable> onFailure) {
    this.scheduling = scheduling;
    this.timer = scheduling.loop("check", this::turn, onFailure);
  }

  /** Ends the timer. Any thread. */
  public void close() {
    timer.close();
  }

  /** Returns a stage that completes with the verdict, or fails if there is none in time. */
  CompletionStage<Verdict> call(Supplier<CompletionStage<Verdict>> validate) {
    if (scheduling.nanoTime() < notBeforeNanos) {
      return CompletableFuture.failedStage(timeout());
    }
    CompletableFuture<Verdict> given = called(validate).toCompletableFuture();
    if (given.isDone()) {
      return given;
    }
    CompletableFuture<Verdict> verdict = given.copy();
    latest = new Call(verdict, scheduling.nanoTime() + LIMIT_NANOS);
    if (started) {
      timer.wake();
    } else {
      started = true;
      timer.start();
    }
    return verdict;
  }

  private static CompletionStage<Verdict> called(Supplier<CompletionStage<Verdict>> validate) {
    try {
      return CompletionStages.called(validate);
    } catch (VirtualMachineError e) {
      throw e;
    } catch (Error e) {
      // Failure policy: anything thrown fails only this call. A non-voting node's validate may be a
      // stub that throws an error such as AssertionError.
      return CompletableFuture.failedStage(e);
    }
  }

  private long turn() {
    Call call = latest;
    if (call == null || call.verdict().isDone()) {
      return Turn.IDLE;
    }
    long now = scheduling.nanoTime();
    if (now < call.dueNanos()) {
      return call.dueNanos() - now;
    }
    notBeforeNanos = now + PAUSE_NANOS;
    call.verdict().completeExceptionally(timeout());
    return Turn.IDLE;
  }

  private static TimeoutException timeout() {
    return new TimeoutException("validate did not complete within " + LIMIT_SECONDS + " s");
  }
}
