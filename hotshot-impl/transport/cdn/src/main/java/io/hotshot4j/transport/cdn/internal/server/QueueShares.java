package io.hotshot4j.transport.cdn.internal.server;

import java.util.HashMap;
import java.util.Map;

/**
 * Who sent what waits in the queue of a client. Once most of a queue is taken, the rest belongs to
 * those who have little in it: a member that sends without end must neither crowd out the others'
 * votes nor fill the queue and so have the client cut off.
 *
 * <p>Threads: any.
 */
final class QueueShares {
  private final Map<Session, Long> waiting = new HashMap<>();
  private long movedAt;

  /** What this one has in the queue. */
  synchronized long of(Session sender) {
    return waiting.getOrDefault(sender, 0L);
  }

  synchronized void add(Session sender, int bytes, long now) {
    if (waiting.isEmpty()) {
      movedAt = now;
    }
    waiting.merge(sender, (long) bytes, Long::sum);
  }

  /** A frame has left the queue. */
  synchronized void remove(Session sender, int bytes, long now) {
    movedAt = now;
    waiting.computeIfPresent(sender, (key, sum) -> sum <= bytes ? null : sum - bytes);
  }

  /** Whether something waits and nothing has left the queue for so long. */
  synchronized boolean isStill(long nanos, long now) {
    return !waiting.isEmpty() && now - movedAt > nanos;
  }
}
