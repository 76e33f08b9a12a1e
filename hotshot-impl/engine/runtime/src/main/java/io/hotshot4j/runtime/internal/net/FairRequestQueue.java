package io.hotshot4j.runtime.internal.net;

import io.hotshot4j.core.message.Message;
import io.hotshot4j.runtime.internal.lane.Turn;
import io.hotshot4j.transport.PeerId;
import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToLongFunction;

/**
 * Queues requests, and serves the account (a peer, or a group of non-members) that has received the
 * fewest bytes next. All accounts therefore get equal shares, however much one requests. A new
 * account starts behind all that are waiting. Any thread.
 */
final class FairRequestQueue {
  private final int maxPeers;
  private final int maxRequests;

  // Guarded by this.
  private final Map<PeerId, AccountQueue> queues = new LinkedHashMap<>();

  /**
   * The total bytes sent to the requester that was served last. An idle requester resumes from this
   * count, so that it saves up no credit.
   */
  private long level;

  /**
   * A peer's request, and the identity whose rate limit it counts against, which several
   * non-members may share.
   */
  record Request(PeerId account, PeerId from, Message message) {}

  private static final class AccountQueue {
    final ArrayDeque<Request> requests = new ArrayDeque<>();
    long servedBytes;
  }

  /** Limits the number of requesters with queued requests, and the requests of each. */
  FairRequestQueue(int maxPeers, int maxRequests) {
    this.maxPeers = maxPeers;
    this.maxRequests = maxRequests;
  }

  /** Takes a request, unless the same one waits already or there are too many. */
  synchronized boolean add(Request request) {
    AccountQueue queue = queues.get(request.account());
    if (queue == null) {
      if (queues.size() >= maxPeers) {
        queues.values().removeIf(idle -> idle.requests.isEmpty());
      }
      if (queues.size() >= maxPeers) {
        return false;
      }
      queue = new AccountQueue();
      for (AccountQueue other : queues.values()) {
        queue.servedBytes =
            other.requests.isEmpty()
                ? queue.servedBytes
                : Math.max(queue.servedBytes, other.servedBytes);
      }
      queues.put(request.account(), queue);
    }
    if (queue.requests.size() >= maxRequests || queue.requests.contains(request)) {
      return false;
    }
    if (queue.requests.isEmpty()) {
      queue.servedBytes = Math.max(queue.servedBytes, level);
    }
    return queue.requests.add(request);
  }

  /**
   * Returns the shortest time that the rate limit makes any queued requester wait, or {@link
   * Turn#IDLE} if none is queued.
   */
  synchronized long nanosUntilNext(ToLongFunction<PeerId> delay) {
    return queues.entrySet().stream()
        .filter(queue -> !queue.getValue().requests.isEmpty())
        .mapToLong(queue -> delay.applyAsLong(queue.getKey()))
        .min()
        .orElse(Turn.IDLE);
  }

  /** Removes and returns the next request of a requester that the rate limit does not delay. */
  synchronized Optional<Request> next(ToLongFunction<PeerId> delay) {
    Optional<AccountQueue> least =
        queues.entrySet().stream()
            .filter(queue -> !queue.getValue().requests.isEmpty())
            .filter(queue -> delay.applyAsLong(queue.getKey()) == 0)
            .map(Map.Entry::getValue)
            .min((one, other) -> Long.compare(one.servedBytes, other.servedBytes));
    return least.map(queue -> {
      level = queue.servedBytes;
      return queue.requests.remove();
    });
  }

  /**
   * Adds an answer's bytes to its requester's total. Requesters with lower totals are served first.
   */
  synchronized void onAnswered(PeerId account, long bytes) {
    AccountQueue queue = queues.get(account);
    if (queue != null) {
      queue.servedBytes += bytes;
    }
  }
}
