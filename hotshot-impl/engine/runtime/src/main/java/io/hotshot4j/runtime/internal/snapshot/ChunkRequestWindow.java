package io.hotshot4j.runtime.internal.snapshot;

import java.util.ArrayDeque;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.IntConsumer;

/**
 * Decides when to request each chunk of a download. As many requests are outstanding as chunks have
 * arrived in the last 1.5 round trips, plus one, so a long link is filled and a slow one is not
 * flooded. On the loop of {@link SnapshotDownloadCoordinator}.
 */
final class ChunkRequestWindow {
  /**
   * The maximum number of outstanding requests. It is below the number of requests that a member
   * queues for another member.
   */
  static final int MAX_REQUESTS = 48;

  private static final int MAX_BYTES = 8 << 20;
  private static final int MIN_REQUESTS = 2;

  /** Variation in the round-trip time that does not indicate a queue. */
  private static final long JITTER_NANOS = 20_000_000L;

  private static final long MIN_TIMEOUT_NANOS = 1_000_000_000L;
  private static final long MAX_TIMEOUT_NANOS = 25_000_000_000L;

  private final int chunks;
  private final int maxSize;

  /** The outstanding requests, oldest first. */
  private final Map<Integer, Request> outstanding = new LinkedHashMap<>();

  private final ArrayDeque<Integer> lost = new ArrayDeque<>();

  /** When the latest chunks arrived. */
  private final ArrayDeque<Long> arrivals = new ArrayDeque<>();

  private int next;
  private int limit;
  private int size = MIN_REQUESTS;
  private long shortestNanos = MAX_TIMEOUT_NANOS;
  private long timeoutNanos;
  private long quietSinceNanos;

  /** How many requests the next timeout repeats. */
  private int repeats = 1;

  /**
   * An outstanding request. If it was {@code repeated}, its reply is not used to measure the
   * round-trip time.
   */
  private record Request(long sentNanos, boolean repeated) {}

  /** Starts with a timeout based on the expected round-trip time of a chunk. */
  ChunkRequestWindow(int chunks, int chunkBytes, long expectedNanos, long now) {
    this.chunks = chunks;
    this.limit = chunks;
    this.maxSize = Math.min(MAX_REQUESTS, MAX_BYTES / chunkBytes);
    this.timeoutNanos = timeout(2 * MIN_TIMEOUT_NANOS + expectedNanos);
    this.quietSinceNanos = now;
  }

  private static long timeout(long roundTripNanos) {
    return Math.clamp(2 * roundTripNanos, MIN_TIMEOUT_NANOS, MAX_TIMEOUT_NANOS);
  }

  /**
   * Moves the window to start at chunk {@code first}: no new request is made below that chunk, or
   * more than a full window above it.
   */
  void slideTo(int first) {
    next = Math.max(next, first);
    limit = Math.min(chunks, first + maxSize);
    lost.removeIf(chunk -> chunk < first);
  }

  /** Requests the chunks that are due. */
  void request(long now, IntConsumer send) {
    if (now - quietSinceNanos >= timeoutNanos) {
      // Repeats only a few requests, because the replies may be slow rather than lost.
      for (int chunk : outstanding.keySet().stream().limit(repeats).toList()) {
        outstanding.computeIfPresent(chunk, (_, old) -> new Request(old.sentNanos(), true));
        send.accept(chunk);
      }
      timeoutNanos = timeout(timeoutNanos);
      quietSinceNanos = now;
    }
    while (outstanding.size() < size && (!lost.isEmpty() || next < limit)) {
      boolean repeated = !lost.isEmpty();
      int chunk = repeated ? lost.remove() : next++;
      outstanding.put(chunk, new Request(now, repeated));
      send.accept(chunk);
    }
  }

  /**
   * Records the arrival of a chunk, and adjusts the window size and the timeout.
   *
   * @param mayShrink false while another download may be the cause of queueing delays
   * @return whether the chunk was requested and had not arrived before
   */
  boolean onChunk(int chunk, long now, boolean mayShrink) {
    Request request = outstanding.remove(chunk);
    if (request == null) {
      if (lost.remove(chunk)) {
        return true;
      }
      // This chunk is a duplicate, so its request was repeated needlessly. Backs off, because the
      // link is slow rather than lossy, and has been busy with the duplicate.
      repeats = 1;
      timeoutNanos = timeout(timeoutNanos);
      quietSinceNanos = now;
      return false;
    }
    quietSinceNanos = now;
    if (request.repeated()) {
      repeats = Math.min(2 * repeats, maxSize);
    } else if (chunk < chunks - 1) {
      // The last chunk is not timed: it is shorter, so it may overtake the others.
      long roundTrip = now - request.sentNanos();
      shortestNanos = Math.min(shortestNanos, roundTrip);
      timeoutNanos = timeout(roundTrip);
      repeats = 1;
      loseBefore(request.sentNanos() - roundTrip / 4 - JITTER_NANOS);
    }
    arrivals.add(now);
    while (arrivals.size() >= maxSize
        || now - arrivals.element() > shortestNanos * 3 / 2 + JITTER_NANOS) {
      arrivals.remove();
    }
    size = Math.max(mayShrink ? MIN_REQUESTS : size, arrivals.size() + 1);
    return true;
  }

  /**
   * Marks the outstanding requests sent before this time as lost. Members reply in order, so a
   * request sent well before an answered one will get no reply.
   */
  private void loseBefore(long nanos) {
    for (Iterator<Map.Entry<Integer, Request>> all = outstanding.entrySet().iterator();
        all.hasNext(); ) {
      Map.Entry<Integer, Request> each = all.next();
      if (each.getValue().sentNanos() < nanos) {
        lost.add(each.getKey());
        all.remove();
      }
    }
  }

  /** The number of requests that have not been answered. */
  int outstanding() {
    return outstanding.size();
  }
}
