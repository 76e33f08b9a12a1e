package io.hotshot4j.state.internal.front;

import io.hotshot4j.api.types.PublicKey;
import java.util.Comparator;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The admitted requests of this node's callers, ordered by rank for eviction. Barriers (requests
 * without calls) bypass this queue.
 */
final class AdmittedRequestEvictionQueue<R> {
  private final TreeSet<PendingRequest<R>> taken =
      new TreeSet<>(
          Comparator.comparing((PendingRequest<R> pending) -> pending.rank())
              .thenComparingLong(pending -> pending.entry().number));
  private final FrontendContext<R> node;
  private final QueueOverloadClock congestion;

  // Heavy clients, which have recently slowed down a block, have their own queue. Leaders alternate
  // between them and the others, so each kind has its own delay.
  private final BlockSpaceWaitQueue<R> ordinary;
  private final BlockSpaceWaitQueue<R> heavy;

  private long bytes;
  private long count;

  /** A request's place in the queues, which only this class changes. */
  static final class Entry<R> {
    private EvictionRank rank = EvictionRank.FIRST;

    /** The order of admission, or 0 before it. */
    private long number;

    /**
     * The request's current or last position in a queue for block space, or null if its calls were
     * never in one.
     */
    private BlockSpaceWaitQueue.@Nullable Position<R> position;

    /**
     * The reading of {@code QueueOverloadClock}, which advances only during overload, after which
     * the request has waited too long for block space; {@code NEVER} if it waits for something
     * else.
     */
    private long mark = QueueOverloadClock.NEVER;

    EvictionRank rank() {
      return rank;
    }

    /**
     * Returns whether the request's calls have never been queued for block space, even as part of
     * an earlier request.
     */
    boolean isNew() {
      return position == null;
    }

    /**
     * Returns an entry with the same eviction rank and waiting time, for a new request that takes
     * over calls of this one.
     */
    Entry<R> successor() {
      Entry<R> next = new Entry<>();
      next.rank = rank;
      next.position = position;
      next.mark = mark;
      return next;
    }
  }

  AdmittedRequestEvictionQueue(FrontendContext<R> node) {
    this.node = node;
    this.congestion = new QueueOverloadClock(node.scheduler()::nanoTime, node.lifetime());
    this.ordinary = new BlockSpaceWaitQueue<>(node.scheduler(), congestion);
    this.heavy = new BlockSpaceWaitQueue<>(node.scheduler(), congestion);
  }

  /**
   * Returns the wait queue for a client: the heavy one if the client has recently slowed down a
   * block, otherwise the ordinary one. Thread-safe.
   */
  BlockSpaceWaitQueue<R> queueOf(PublicKey client) {
    return node.application().admissions().isHeavy(client) ? heavy : ordinary;
  }

  private BlockSpaceWaitQueue<R> queueOf(PendingRequest<R> pending) {
    return queueOf(
        pending.request() == null ? node.signer().publicKey() : pending.request().client());
  }

  /** Admits a request, and evicts lower-ranked ones if necessary. */
  boolean add(PendingRequest<R> pending, Consumer<PendingRequest<R>> evict) {
    while (bytes + weight(pending) > PendingCallLimiter.BYTES) {
      Optional<PendingRequest<R>> victim = below(pending.rank(), false);
      if (victim.isEmpty()) {
        return false;
      }
      evict.accept(victim.get());
    }
    BlockSpaceWaitQueue<R> queue = queueOf(pending);
    // Use the default deadline, not the request's own: a short expiry must not let it evict others
    // sooner.
    long dueNanos = node.nextDueNanos();
    for (int left = pending.entry().isNew() ? pending.calls().size() : 0; left > 0; ) {
      Optional<PendingRequest<R>> victim = queue.displacedBy(pending.rank().priority(), dueNanos);
      victim.ifPresent(evict);
      left -= victim.map(it -> it.calls().size()).orElse(left);
    }
    bytes += weight(pending);
    pending.entry().number = ++count;
    if (!pending.rank().equals(EvictionRank.LAST)) {
      enqueue(pending, queue);
    }
    return taken.add(pending);
  }

  private void enqueue(PendingRequest<R> pending, BlockSpaceWaitQueue<R> queue) {
    Entry<R> entry = pending.entry();
    if (entry.isNew()) {
      entry.mark = congestion.mark(pending.dueNanos());
    }
    entry.position = queue.add(pending, entry.number, entry.position);
  }

  boolean isOverloaded() {
    return ordinary.isOverloaded();
  }

  void onBlock() {
    ordinary.onBlock();
    heavy.onBlock();
  }

  /**
   * Records that a block with calls was applied while blocks are full. This counts the elapsed time
   * as overload, and lowers the wait queues' estimated service rates.
   */
  void onFullBlock() {
    congestion.onSaturated();
    ordinary.onCrowdedOut();
    heavy.onCrowdedOut();
  }

  /**
   * Returns whether a request has waited for block space for half the time to its deadline, while
   * other requests have run.
   */
  boolean isCrowdedOut(PendingRequest<R> pending) {
    return congestion.hasPassed(pending.entry().mark);
  }

  void onServed(PendingRequest<R> pending, int calls) {
    BlockSpaceWaitQueue.Position<R> at = pending.entry().position;
    if (at != null) {
      at.queue().onServed(pending, at, calls);
    }
  }

  /**
   * Updates a request's place among those that wait for block space, after a change of its priority
   * or queue. If it was tried and could not run ({@code isPostponed}), or much later requests have
   * run first, it stays admitted but no longer counts as waiting for space.
   */
  void review(PendingRequest<R> pending, boolean isPostponed) {
    BlockSpaceWaitQueue.Position<R> at = pending.entry().position;
    BlockSpaceWaitQueue<R> queue = queueOf(pending);
    boolean leaves = isPostponed || queue.isOvertaken(pending);
    if (leaves) {
      pending.entry().mark = QueueOverloadClock.NEVER;
    }
    if (at != null
        && (leaves || at.queue() != queue || at.priority() != pending.rank().priority())
        && at.queue().remove(pending, at)
        && !leaves) {
      enqueue(pending, queue);
    }
  }

  private static long weight(PendingRequest<?> pending) {
    return pending.length() + (long) PendingCallLimiter.OVERHEAD * pending.calls().size();
  }

  void remove(PendingRequest<R> pending) {
    BlockSpaceWaitQueue.Position<R> at = pending.entry().position;
    if (at != null) {
      at.queue().remove(pending, at);
    }
    if (taken.remove(pending)) {
      bytes -= weight(pending);
    }
  }

  /** Changes the rank of a request, unless it has been admitted and removed again. */
  void rerank(PendingRequest<R> pending, EvictionRank rank) {
    Entry<R> entry = pending.entry();
    if (entry.number == 0) {
      entry.rank = rank;
    } else if (!rank.equals(entry.rank) && taken.remove(pending)) {
      entry.rank = rank;
      taken.add(pending);
    }
  }

  /**
   * Returns the first request to evict among those ranked below {@code rank}. If {@code
   * isSubmitted}, considers only requests that were submitted to the pool.
   */
  Optional<PendingRequest<R>> below(EvictionRank rank, boolean isSubmitted) {
    for (PendingRequest<R> each : taken) {
      if (each.rank().compareTo(rank) >= 0) {
        break;
      }
      if (!isSubmitted || each.request() != null) {
        return Optional.of(each);
      }
    }
    return Optional.empty();
  }

  boolean isEmpty() {
    return taken.isEmpty();
  }
}
