package io.hotshot4j.state.internal.app;

import io.hotshot4j.api.app.VoteContext;
import io.hotshot4j.state.internal.exec.BlockExecutor;
import io.hotshot4j.state.internal.exec.ExecutionAbandoned;
import io.hotshot4j.state.internal.wire.SignedRequest;
import java.time.Duration;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * The time that this member spends on the calls of a proposal before it withholds its vote. It
 * doubles with each failed view.
 */
final class ValidationBudget {
  /**
   * The longest time that a view waits for members that validate more slowly than this one, before
   * doubling for failed views. It is short because the view timeout already covers most of the
   * difference between members that vote.
   */
  static final Duration SPREAD = Duration.ofMillis(200);

  /**
   * The time budget when no view has failed. It covers the 200 ms in which a leader adds calls, one
   * more call with the default work limit, and a margin.
   */
  private static final long BASE_NANOS = 600_000_000;

  private static final int MAX_DOUBLINGS = 12;

  /**
   * The factor by which the budget grows for a block's only call, if an honest leader has finished
   * that call within its time to build a block.
   */
  private static final int PROVEN_CALL_FACTOR = 32;

  private final VoteContext vote;
  private final LongSupplier nanoTime;
  private long startNanos;
  private long nanos;
  private boolean isInCall;

  ValidationBudget(VoteContext vote, LongSupplier nanoTime) {
    this.vote = vote;
    this.nanoTime = nanoTime;
    this.startNanos = nanoTime.getAsLong();
    this.nanos = BASE_NANOS << Math.min(vote.failedViews(), MAX_DOUBLINGS);
  }

  /**
   * Runs the start of a block ({@code beginBlock} and the L1 messages) without charging its time to
   * the budget, because a leader cannot choose that work.
   */
  <T> T untimed(Supplier<T> beginning) {
    long before = nanoTime.getAsLong();
    T result = beginning.get();
    startNanos += nanoTime.getAsLong() - before;
    return result;
  }

  /**
   * Extends the time budget of a block with a single call, because an honest leader is known to
   * have finished that call.
   */
  void onProvenCall() {
    nanos *= PROVEN_CALL_FACTOR;
  }

  /**
   * Throws if the time budget is used up before the request with this index. The first {@code
   * MAX_BARRIERS + 1} requests are exempt, because an honest leader may include {@code
   * MAX_BARRIERS} requests without calls, and a block of only those must never time out.
   */
  void beforeRequest(int index) {
    if (index > BlockAssembler.MAX_BARRIERS) {
      requireTime();
    }
  }

  /**
   * Executes a request with {@link BlockExecutor#add}. Throws if the time budget runs out, or a
   * call begins after the block has reached its work limit.
   */
  Optional<String> add(BlockExecutor<?> run, int index, SignedRequest request, IntPredicate skips) {
    beforeRequest(index);
    Optional<String> objection =
        run.add(
            request,
            call -> {
              boolean isSkipped = skips.test(call);
              if (!isSkipped) {
                beforeCall(run.isOverLimit());
              }
              return isSkipped;
            });
    afterCall();
    return objection;
  }

  private void beforeCall(boolean isOverLimit) {
    if (isOverLimit) {
      throw new ExecutionAbandoned("not voting: the block begins a call beyond its work limit");
    }
    afterCall();
    isInCall = true;
  }

  /**
   * Throws if the call that has just ended exceeded the time budget. A call that does not touch the
   * store cannot be interrupted, so it may end late.
   */
  private void afterCall() {
    if (isInCall) {
      isInCall = false;
      requireTime();
    }
  }

  /**
   * Returns whether to interrupt the state machine, because the view is over or a call has exceeded
   * the time budget. The budget does not interrupt {@code beginBlock} or {@code endBlock}.
   */
  boolean interrupts() {
    // If the view is over, interrupt only after half of BASE_NANOS. A lagging member sees the views
    // of certified blocks as over, and should still finish executing a short block.
    long spent = nanoTime.getAsLong() - startNanos;
    return spent > BASE_NANOS / 2 && vote.isOver() || isInCall && isLate();
  }

  private boolean isLate() {
    return nanoTime.getAsLong() - startNanos > nanos;
  }

  private void requireTime() {
    if (isLate()) {
      throw new ExecutionAbandoned(
          "not voting: the block takes more than %d ms; its leader is faulty, or much faster than this node"
              .formatted(nanos / 1_000_000));
    }
  }
}
