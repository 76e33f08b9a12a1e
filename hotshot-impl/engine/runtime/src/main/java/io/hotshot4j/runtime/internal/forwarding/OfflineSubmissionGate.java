package io.hotshot4j.runtime.internal.forwarding;

import io.hotshot4j.api.NodeReadiness;
import io.hotshot4j.api.NotAdmittedException;
import io.hotshot4j.api.PoolLimits;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.runtime.internal.context.NodeContext;
import io.hotshot4j.runtime.internal.lane.Lane;
import io.hotshot4j.runtime.internal.loop.ReplicaLoop;
import io.hotshot4j.support.internal.chain.IsolatedMemberSubmissionCutoff;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * Keeps transactions out of the pool while this member has been {@linkplain
 * IsolatedMemberSubmissionCutoff out of contact} for so long that it may have been removed from the
 * committee. Transactions submitted right after startup wait for it to reach the other members
 * instead of being refused. Any thread.
 */
public final class OfflineSubmissionGate {
  private static final long START_NANOS = 30_000_000_000L;
  private static final long TICK_NANOS = 50_000_000L;

  private final NodeContext node;
  private final ReplicaLoop loop;
  private final Supplier<NodeReadiness> readiness;

  /**
   * Resubmits the postponed transactions. Calls to the pool may run application code, which must
   * not run on the replica thread.
   */
  private final Lane lane;

  // Guarded by this.
  private final Queue<Runnable> waiting = new ArrayDeque<>();
  private long bytes;

  private volatile boolean isStarting;

  /** Creates the gate. Must be called before the replica starts. */
  public OfflineSubmissionGate(
      NodeContext node, ReplicaLoop loop, Lane lane, Supplier<NodeReadiness> readiness) {
    this.node = node;
    this.loop = loop;
    this.lane = lane;
    this.readiness = readiness;
    isStarting = isOld();
    if (isStarting) {
      loop.execute(() -> check(node.nanoTime() + START_NANOS));
      node.onClose(this::endStart);
    }
  }

  private boolean isOld() {
    return IsolatedMemberSubmissionCutoff.isTooLong(
        node.components().self(),
        node.epochs().history().latest().committee(),
        loop.status().decided(),
        node.start().hasNewKey(),
        node.scheduling().wallMillis());
  }

  /** Returns whether new transactions must go to {@link #postpone}. */
  public boolean isClosed() {
    return isOld()
        && switch (readiness.get().reason()) {
          case NOT_RUNNING, REJOINING, NOT_CONNECTED, PROGRESS_UNKNOWN -> true;
          default -> false;
        };
  }

  /**
   * Queues a transaction and calls {@code again} when the node has reached the other members after
   * startup or has stopped waiting for them, unless the caller has completed the result by then.
   * Throws {@code NotAdmittedException} if that wait is over or the queue is full.
   */
  public synchronized <T> CompletionStage<T> postpone(
      Transaction transaction, Supplier<CompletionStage<T>> again) {
    PoolLimits limits = node.components().options().pool();
    int length = transaction.bytes().length();
    if (!isStarting || waiting.size() >= limits.transactions() || bytes + length > limits.bytes()) {
      throw new NotAdmittedException(IsolatedMemberSubmissionCutoff.REFUSAL);
    }
    bytes += length;
    CompletableFuture<Void> turn = new CompletableFuture<>();
    waiting.add(() -> turn.complete(null));
    return turn.thenCompose(_ -> again.get());
  }

  private void check(long deadlineNanos) {
    if (isClosed() && node.nanoTime() - deadlineNanos < 0) {
      loop.after(TICK_NANOS, () -> check(deadlineNanos));
    } else {
      lane.execute(this::endStart);
    }
  }

  private void endStart() {
    List<Runnable> all;
    synchronized (this) {
      isStarting = false;
      all = List.copyOf(waiting);
      waiting.clear();
    }
    all.forEach(Runnable::run);
  }
}
