package io.hotshot4j.state.internal.front;

import io.hotshot4j.support.internal.time.TokenBucket;
import java.util.Comparator;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Admitted requests that wait only for space in a block, unlike those that were tried and could not
 * run yet. Any thread.
 */
final class BlockSpaceWaitQueue<R> {
  /**
   * A request that is executed within this time of its submission shows that the queue is short for
   * its priority.
   */
  private static final long QUICK_NANOS = 1_000_000_000L;

  /**
   * The time per second that may be spent on checking requests that are then refused as excess
   * load. Only the state machine's admission check reveals a request's priority, but it competes
   * with blocks for the backend and the cache.
   */
  private static final long REFUSAL_NANOS = 125_000_000L;

  private final FrontendEnvironment scheduler;
  private final QueueDelayEstimator delay;
  private final TokenBucket refusals;
  private long refusedPriority;

  /**
   * The waiting requests in reverse order of service: lowest priority first, and the newest first
   * within a priority.
   */
  private final TreeMap<Position<R>, PendingRequest<R>> waiting =
      new TreeMap<>(
          Comparator.comparingLong((Position<R> it) -> it.priority)
              .thenComparingLong(it -> -it.number));

  // The submission time and the priority of the last request that was served within QUICK_NANOS.
  private long quickSubmittedNanos;
  private long quickPriority;

  record Position<R>(BlockSpaceWaitQueue<R> queue, long ticket, long priority, long number) {}

  BlockSpaceWaitQueue(FrontendEnvironment scheduler, QueueOverloadClock congestion) {
    this.scheduler = scheduler;
    this.quickSubmittedNanos = scheduler.nanoTime();
    this.refusals = new TokenBucket(REFUSAL_NANOS, REFUSAL_NANOS, scheduler::nanoTime);
    this.delay = new QueueDelayEstimator(scheduler::nanoTime, congestion);
  }

  /** Adds a request that is in no queue. Calls that were in one before keep their age. */
  synchronized Position<R> add(PendingRequest<R> pending, long number, @Nullable Position<R> old) {
    long age = old == null ? 0 : old.queue.delay.ticket() - old.ticket;
    long ticket = delay.ticket() - age;
    Position<R> at = new Position<>(this, ticket, pending.rank().priority(), number);
    waiting.put(at, pending);
    delay.add(ticket, pending.calls().size());
    return at;
  }

  /** Removes a request, and returns whether it was in this queue. */
  synchronized boolean remove(PendingRequest<R> pending, Position<R> at) {
    if (!waiting.remove(at, pending)) {
      return false;
    }
    delay.remove(at.ticket, pending.calls().size());
    return true;
  }

  boolean isOverloaded() {
    return delay.isOverloaded();
  }

  void onBlock() {
    delay.onProgress();
  }

  /**
   * Lowers the estimated service rate, because a block has had no space for the requests that
   * remain.
   */
  synchronized void onCrowdedOut() {
    if (!waiting.isEmpty()) {
      delay.onServed(0);
    }
  }

  /**
   * Removes an executed request, and updates the estimated service rate with the number of its
   * calls that have run.
   */
  synchronized void onServed(PendingRequest<R> pending, Position<R> at, int calls) {
    if (waiting.remove(at, pending)) {
      // The calls that did not run are submitted again, so they still count as waiting when the
      // rate is updated.
      delay.remove(at.ticket, calls);
      delay.onServed(calls);
      delay.remove(at.ticket, pending.calls().size() - calls);
      if (calls == pending.calls().size()
          && scheduler.nanoTime() - pending.submittedNanos() < QUICK_NANOS) {
        quickSubmittedNanos = pending.submittedNanos();
        quickPriority = at.priority;
      }
    }
  }

  /** Returns whether a much later request, of no higher priority, has been served quickly. */
  synchronized boolean isOvertaken(PendingRequest<R> pending) {
    return quickSubmittedNanos - pending.submittedNanos() > 2 * QUICK_NANOS
        && quickPriority <= pending.rank().priority();
  }

  /**
   * Returns whether to refuse a new request, because it would wait too long for its deadline and no
   * request of lower priority can be evicted for it.
   */
  synchronized boolean refuses(long priority, long dueNanos) {
    return !hasBelow(priority) && isTooLong(priority, dueNanos);
  }

  /**
   * Records a request that was refused as excess load, and charges the time since {@code
   * startNanos}, when its admission check began, to the time budget for checking such requests.
   */
  synchronized void onRefused(long priority, long startNanos) {
    refusedPriority = priority;
    // Charge the admission check's duration to the token bucket, but limit the debt, because the
    // check may have waited through an outage of the backend.
    refusals.takeWithLimitedDebt(scheduler.nanoTime() - startNanos);
  }

  /**
   * Returns whether to refuse a request without checking it. That happens if the time budget for
   * checking refused requests is used up, and a request with the last refused priority would be
   * refused again.
   */
  synchronized boolean refusesUnchecked(long dueNanos) {
    return refusals.nanosUntilOpen() > 0 && refuses(refusedPriority, dueNanos);
  }

  /** Returns a request of lower priority that has to give way, because it would wait too long. */
  synchronized Optional<PendingRequest<R>> displacedBy(long priority, long dueNanos) {
    return hasBelow(priority) && isTooLong(waiting.firstKey().priority, dueNanos)
        ? Optional.of(waiting.firstEntry().getValue())
        : Optional.empty();
  }

  private boolean isTooLong(long priority, long dueNanos) {
    return (priority < quickPriority || scheduler.nanoTime() - quickSubmittedNanos > QUICK_NANOS)
        && delay.refuses(dueNanos);
  }

  private boolean hasBelow(long priority) {
    return !waiting.isEmpty() && waiting.firstKey().priority < priority;
  }
}
