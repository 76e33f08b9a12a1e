package io.hotshot4j.runtime.internal.health;

import io.hotshot4j.api.NodeReadiness;
import io.hotshot4j.api.StepListener.Step;
import io.hotshot4j.runtime.internal.context.NodeContext;
import io.hotshot4j.runtime.internal.event.LocalDelayTracker;
import io.hotshot4j.runtime.internal.pool.TransactionPool;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Reports why this member skips its turns as leader when it is slow, and detects when its clients'
 * transactions need it to lead anyway. Runs on the replica thread, unless a method says otherwise.
 */
public final class SkippedLeaderTurnMonitor {
  private static final long LOG_NANOS = 60_000_000_000L;

  /**
   * If other leaders have not proposed one of this member's transactions for this long, it leads a
   * view itself although it is slow.
   */
  private static final long INCLUSION_TIMEOUT_NANOS = 1_000_000_000L;

  private final NodeContext node;
  private final TransactionPool pool;
  private final AtomicBoolean isRequested = new AtomicBoolean();

  private long nextLogNanos = Long.MIN_VALUE;
  private long nextCheckNanos = Long.MIN_VALUE;

  /** Why this member declined to lead its last view as leader, if it did. */
  private volatile Optional<String> reason = Optional.empty();

  public SkippedLeaderTurnMonitor(NodeContext node, TransactionPool pool) {
    this.node = node;
    this.pool = pool;
  }

  /**
   * Records and logs the cause after this member has skipped its turn as leader because it is slow.
   */
  public void onStoodBack() {
    LocalDelayTracker.Delay delay = node.steps().delays().longest();
    String cause =
        delay.step() == Step.SYNC
            ? "its disk needs %d ms for a sync"
            : "its signer needs %d ms for a signature";
    String why =
        "stands back as leader because "
            + cause.formatted(delay.nanos() / 1_000_000)
            + ", far longer than a quorum needs to vote";
    reason = Optional.of(why);
    node.steps().onStoodBack(delay.step());
    if (node.nanoTime() >= nextLogNanos) {
      nextLogNanos = node.nanoTime() + LOG_NANOS;
      node.reporter()
          .warn(why + ". It still votes, and leads again once you have removed the delay");
    }
  }

  /**
   * Clears the reported reason why this member declines to lead. Called when it leads again, and
   * when an epoch begins, in which it may never be leader.
   */
  public void clear() {
    reason = Optional.empty();
  }

  /**
   * Records that a block is requested, perhaps for transactions that only this member has.
   * Thread-safe.
   */
  public void onBlockRequested() {
    isRequested.set(true);
  }

  /** Returns whether this member must take its turn as leader although it may be slow. */
  public boolean needsTurn() {
    if (reason.isPresent() && node.nanoTime() >= nextCheckNanos) {
      nextCheckNanos = node.nanoTime() + INCLUSION_TIMEOUT_NANOS;
      isRequested.compareAndSet(false, pool.stillHasOwnWaiting());
    }
    return isRequested.get() && isRequested.getAndSet(false);
  }

  /**
   * Appends the reason for skipping leader turns to a readiness detail, without changing whether
   * the node is ready. Thread-safe.
   */
  public NodeReadiness explain(NodeReadiness readiness) {
    return reason
        .map(why -> NodeReadiness.of(readiness.reason(), readiness.detail() + "; " + why))
        .orElse(readiness);
  }
}
