package io.hotshot4j.transport.cdn.internal.server;

import java.util.HashMap;
import java.util.Map;

/**
 * Tracks each sender's share of a client's queue. Once most of the queue is used, the rest is
 * reserved for senders with little in it. A flooding member must neither crowd out the others'
 * votes nor fill the queue, which would disconnect the client.
 *
 * <p>Threads: any.
 */
final class SenderQueueQuotas {
  private final Map<ClientSession, Long> waiting = new HashMap<>();
  private long movedAt;

  /** Returns the queued bytes of a sender. */
  synchronized long of(ClientSession sender) {
    return waiting.getOrDefault(sender, 0L);
  }

  synchronized void add(ClientSession sender, int bytes, long now) {
    if (waiting.isEmpty()) {
      movedAt = now;
    }
    waiting.merge(sender, (long) bytes, Long::sum);
  }

  /** Subtracts a frame that has left the queue from its sender's share. */
  synchronized void remove(ClientSession sender, int bytes, long now) {
    movedAt = now;
    waiting.computeIfPresent(sender, (_, sum) -> sum <= bytes ? null : sum - bytes);
  }

  /**
   * Returns whether tracked frames are queued and none has left the queue for more than {@code
   * nanos}.
   */
  synchronized boolean isStill(long nanos, long now) {
    return !waiting.isEmpty() && now - movedAt > nanos;
  }
}
