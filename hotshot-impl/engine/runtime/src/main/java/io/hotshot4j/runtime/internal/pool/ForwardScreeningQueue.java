package io.hotshot4j.runtime.internal.pool;

import io.hotshot4j.transport.PeerId;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.function.Function;

/**
 * Queues forwarded transactions for the application's admission check on an executor, round-robin
 * by peer. A forward that exceeds the queue limits is dropped, and its sender repeats it. Any
 * thread.
 */
public final class ForwardScreeningQueue {
  /** The queue limit for one peer. */
  static final long PEER_BYTES = 256 << 10;

  /** The queue limit for all peers that share a quota. */
  static final long QUOTA_BYTES = 2 << 20;

  /** The fixed cost of a queued forward, in bytes. */
  private static final long OVERHEAD = 256;

  private final Executor lane;
  private final Function<PeerId, TransactionPoolPartition> quotas;
  private final BiConsumer<PeerId, ReceivedForward> screen;

  /** The queued bytes of each peer and each quota. Guarded by this. */
  private final Map<Object, Long> queued = new HashMap<>();

  /** Guarded by this. */
  private final Map<PeerId, ArrayDeque<Forward>> waiting = new HashMap<>();

  private record Forward(ReceivedForward received, TransactionPoolPartition quota, long bytes) {}

  /**
   * Creates a queue that runs {@code screen}, the admission check of forwarded transactions, on the
   * executor {@code lane}. Neither function is called under this queue's lock.
   */
  ForwardScreeningQueue(
      Executor lane,
      Function<PeerId, TransactionPoolPartition> quotas,
      BiConsumer<PeerId, ReceivedForward> screen) {
    this.lane = lane;
    this.quotas = quotas;
    this.screen = screen;
  }

  /**
   * Queues a peer's forwarded transactions for the admission check. A peer with nothing queued may
   * exceed the byte limit that it shares with other peers.
   */
  public void add(PeerId from, ReceivedForward forward) {
    TransactionPoolPartition quota = quotas.apply(from);
    long bytes = OVERHEAD + forward.payload().encoded().length();
    synchronized (this) {
      long own = queued.getOrDefault(from, 0L);
      if (own >= PEER_BYTES || queued.getOrDefault(quota, 0L) >= (own == 0 ? 8 : 1) * QUOTA_BYTES) {
        return;
      }
      count(from, quota, bytes);
      waiting
          .computeIfAbsent(from, _ -> new ArrayDeque<>())
          .add(new Forward(forward, quota, bytes));
      if (own > 0) {
        return;
      }
    }
    lane.execute(() -> screenNext(from));
  }

  /**
   * Screens a peer's oldest queued forward, and schedules its next one. Each peer has one task on
   * the executor at a time, so the peers take turns.
   */
  private void screenNext(PeerId from) {
    Forward next;
    synchronized (this) {
      next = Objects.requireNonNull(waiting.get(from)).remove();
    }
    screen.accept(from, next.received());
    synchronized (this) {
      count(from, next.quota(), -next.bytes());
      if (!queued.containsKey(from)) {
        waiting.remove(from);
        return;
      }
    }
    lane.execute(() -> screenNext(from));
  }

  private synchronized void count(PeerId from, TransactionPoolPartition quota, long bytes) {
    for (Object key : List.of(from, quota)) {
      queued.merge(key, bytes, (old, more) -> old + more == 0 ? null : old + more);
    }
  }
}
