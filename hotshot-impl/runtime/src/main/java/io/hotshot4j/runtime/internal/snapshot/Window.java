package io.hotshot4j.runtime.internal.snapshot;

import java.util.ArrayDeque;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.IntConsumer;

/**
 * Decides when to request each chunk of a download. The number of outstanding requests grows until
 * replies start to queue, so a long link is filled and a slow one is not flooded. On the loop of
 * {@link SnapshotFetch}.
 */
final class Window {
  /** Fewer than a member queues for another member. */
  static final int MAX_REQUESTS = 48;

  private static final int MAX_BYTES = 8 << 20;
  private static final int MIN_REQUESTS = 2;

  /** Variation in the round-trip time that does not indicate a queue. */
  private static final long JITTER_NANOS = 20_000_000L;

  private static final long MIN_TIMEOUT_NANOS = 1_000_000_000L;
  private static final long MAX_TIMEOUT_NANOS = 10_000_000_000L;

  private final int chunks;
  private final int maxSize;

  /** The outstanding requests, oldest first. */
  private final Map<Integer, Request> outstanding = new LinkedHashMap<>();

  private final ArrayDeque<Integer> lost = new ArrayDeque<>();
  private int next;
  private int size = MIN_REQUESTS;
  private long shortestNanos = Long.MAX_VALUE;
  private long timeoutNanos;
  private long quietSinceNanos;

  /** How many requests the next timeout repeats. */
  private int repeats = 1;

  /** The reply to a request that was {@code repeated} does not measure the round-trip time. */
  private record Request(long sentNanos, boolean repeated) {}

  /** Starts with a timeout based on the round-trip time of the offer. */
  Window(int chunks, int chunkBytes, long offerNanos, long now) {
    this.chunks = chunks;
    this.maxSize = Math.min(MAX_REQUESTS, MAX_BYTES / chunkBytes);
    this.timeoutNanos = timeout(MIN_TIMEOUT_NANOS + offerNanos);
    this.quietSinceNanos = now;
  }

  private static long timeout(long roundTripNanos) {
    return Math.min(MAX_TIMEOUT_NANOS, Math.max(MIN_TIMEOUT_NANOS, 2 * roundTripNanos));
  }

  /** Requests the chunks that are due. */
  void request(long now, IntConsumer send) {
    if (now - quietSinceNanos >= timeoutNanos) {
      // Only a few: the replies may be slow rather than lost.
      for (int chunk : outstanding.keySet().stream().limit(repeats).toList()) {
        outstanding.computeIfPresent(chunk, (key, old) -> new Request(old.sentNanos(), true));
        send.accept(chunk);
      }
      repeats = Math.min(2 * repeats, maxSize);
      timeoutNanos = timeout(timeoutNanos);
      quietSinceNanos = now;
    }
    while (outstanding.size() < size && (!lost.isEmpty() || next < chunks)) {
      boolean repeated = !lost.isEmpty();
      int chunk = repeated ? lost.remove() : next++;
      outstanding.put(chunk, new Request(now, repeated));
      send.accept(chunk);
    }
  }

  /**
   * A chunk has arrived.
   *
   * @param mayShrink false while another download may be the cause of queues
   * @return whether it was requested and had not arrived before
   */
  boolean onChunk(int chunk, long now, boolean mayShrink) {
    Request request = outstanding.remove(chunk);
    if (request == null) {
      return lost.remove(chunk);
    }
    quietSinceNanos = now;
    // The last chunk is shorter, so it may be quicker and overtake the others.
    if (!request.repeated() && chunk < chunks - 1) {
      long roundTrip = now - request.sentNanos();
      shortestNanos = Math.min(shortestNanos, roundTrip);
      timeoutNanos = timeout(roundTrip);
      repeats = 1;
      if (loseBefore(request.sentNanos() - roundTrip / 4 - JITTER_NANOS)) {
        size = Math.max(MIN_REQUESTS, size / 2);
      } else if (roundTrip <= shortestNanos * 3 / 2 + JITTER_NANOS) {
        size = Math.min(maxSize, size + 1);
      } else if (mayShrink) {
        size = Math.max(MIN_REQUESTS, size - 1);
      }
    }
    return true;
  }

  /** Members reply in order, so requests well before one that was answered are lost. */
  private boolean loseBefore(long nanos) {
    int before = lost.size();
    for (Iterator<Map.Entry<Integer, Request>> all = outstanding.entrySet().iterator();
        all.hasNext(); ) {
      Map.Entry<Integer, Request> each = all.next();
      if (each.getValue().sentNanos() < nanos) {
        lost.add(each.getKey());
        all.remove();
      }
    }
    return lost.size() > before;
  }
}
