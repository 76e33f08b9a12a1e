package io.hotshot4j.state.internal.app;

import io.hotshot4j.api.app.VoteContext;
import io.hotshot4j.state.internal.exec.Abandoned;
import io.hotshot4j.state.internal.exec.BlockRun;
import io.hotshot4j.state.internal.wire.Envelope;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.function.LongSupplier;

/**
 * The time that this member spends on a proposal before it withholds its vote. It doubles with each
 * failed view.
 */
final class Allowance {
  /**
   * Three times a leader's time. A view without a quorum lasts 4 times as long as its validation.
   */
  private static final long BASE_NANOS = 600_000_000;

  private static final int MOST_DOUBLINGS = 12;

  /** A leader finishes its last call, so a running one gets a multiple of the allowance. */
  private static final int CALL_FACTOR = 3;

  /** The same for a call that an honest leader has finished within its time to build. */
  private static final int PROVEN_CALL_FACTOR = 32;

  private final VoteContext vote;
  private final LongSupplier nanoTime;
  private long startNanos;
  private final long nanos;
  private int callFactor = CALL_FACTOR;
  private boolean hasCalled;
  private boolean isInCall;
  private long callStartNanos;

  Allowance(VoteContext vote, LongSupplier nanoTime) {
    this.vote = vote;
    this.nanoTime = nanoTime;
    this.startNanos = nanoTime.getAsLong();
    this.nanos = BASE_NANOS << Math.min(vote.failedViews(), MOST_DOUBLINGS);
  }

  /** Runs the first hook, whose time does not count, because it is the same for every leader. */
  void begin(BlockRun<?> run) {
    long before = nanoTime.getAsLong();
    run.begin();
    startNanos += nanoTime.getAsLong() - before;
  }

  /** Gives the block's only call more time. */
  void onProvenCall() {
    callFactor = PROVEN_CALL_FACTOR;
  }

  /** Throws if it is too late for a request. An honest block gets as far as its first call. */
  void beforeRequest(int index) {
    if (hasCalled || index > Drafting.MOST_BARRIERS) {
      requireTime(nanoTime.getAsLong());
    }
  }

  /** Calls {@link BlockRun#add}, and throws if it is too late or the block has used up its work. */
  Optional<String> add(BlockRun<?> run, int index, Envelope request, IntPredicate skips) {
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
    isInCall = false;
    return objection;
  }

  private void beforeCall(boolean isOverLimit) {
    if (isOverLimit) {
      throw new Abandoned("not voting: the block begins a call beyond its work limit");
    }
    callStartNanos = nanoTime.getAsLong();
    if (hasCalled) {
      requireTime(callStartNanos);
    }
    hasCalled = true;
    isInCall = true;
  }

  /** Returns whether to interrupt the state machine. Hooks are the same for every leader. */
  boolean interrupts() {
    return vote.isOver() || isInCall && nanoTime.getAsLong() - callStartNanos > callFactor * nanos;
  }

  private void requireTime(long now) {
    if (now - startNanos > nanos) {
      throw new Abandoned(
          "not voting: the block takes more than %d ms; its leader is faulty, or much faster than this node"
              .formatted(nanos / 1_000_000));
    }
  }
}
