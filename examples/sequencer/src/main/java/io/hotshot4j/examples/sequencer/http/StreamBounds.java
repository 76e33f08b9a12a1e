package io.hotshot4j.examples.sequencer.http;

import io.hotshot4j.examples.common.http.AddressRange;
import io.hotshot4j.examples.common.http.ApiError;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/**
 * Bounds the streams of each client and of all together, below what {@code ConnectionBounds} has,
 * so that some connections are left for requests.
 *
 * <p>Threads: any.
 */
final class StreamBounds {
  private final int total;
  private final int perClient;

  // Guarded by this.
  private final Map<AddressRange, Integer> byClient = new HashMap<>();
  private int open;
  private boolean isClosed;

  StreamBounds(int total, int perClient) {
    this.total = total;
    this.perClient = perClient;
  }

  /** Counts one more, which has to leave; refused if there are too many. */
  synchronized void enter(AddressRange client) {
    if (isClosed) {
      throw ApiError.unavailable("not_running", "the node is shutting down");
    }
    int ofClient = byClient.getOrDefault(client, 0);
    if (ofClient >= perClient) {
      throw ApiError.of(
          429, "too_many_streams", "a client may have at most " + perClient + " open streams");
    }
    if (open >= total) {
      throw ApiError.unavailable("busy", "all " + total + " streams are in use; try again later");
    }
    open++;
    byClient.put(client, ofClient + 1);
  }

  synchronized void leave(AddressRange client) {
    open--;
    byClient.computeIfPresent(client, (key, count) -> count == 1 ? null : count - 1);
    notifyAll();
  }

  /** Lets nobody in any more, and waits a while until all have left. */
  synchronized void close(Duration most) {
    isClosed = true;
    long end = System.nanoTime() + most.toNanos();
    try {
      for (long left = most.toMillis();
          open > 0 && left > 0;
          left = (end - System.nanoTime()) / 1_000_000) {
        wait(left);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
