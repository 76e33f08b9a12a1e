package io.hotshot4j.program.internal.http;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.eclipse.jetty.websocket.api.Session;

/**
 * Limits the open streams, such as WebSockets, per client and in total. The same quota must be
 * passed to {@link HttpBounds}, so that the server allows enough connections for them. Thread-safe.
 */
public final class StreamBounds {
  private final int total;
  private final int perClient;

  // Guarded by this.
  private final Map<AddressRange, Integer> byClient = new HashMap<>();
  private int open;
  private boolean isClosed;

  /** Creates a limiter with the quota's total and per-client numbers of open streams. */
  public StreamBounds(Quota quota) {
    this.total = quota.total();
    this.perClient = quota.perClient();
  }

  /**
   * Returns the address range that identifies a WebSocket's client. Behind a trusted proxy, it is
   * taken from the forwarding headers.
   */
  public static AddressRange client(Session session, TrustedProxies proxies) {
    InetSocketAddress peer = (InetSocketAddress) session.getRemoteSocketAddress();
    return AddressRange.ofClient(
        proxies.client(
            peer.getAddress(), values(session, "Forwarded"), values(session, "X-Forwarded-For")));
  }

  private static List<String> values(Session session, String header) {
    return Optional.ofNullable(session.getUpgradeRequest().getHeaders(header)).orElse(List.of());
  }

  /** Counts a new stream until {@code leave} is called, or refuses it if there are too many. */
  public synchronized void enter(AddressRange client) {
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

  /** Returns the number of open streams. */
  public synchronized int count() {
    return open;
  }

  /** Stops counting one of a client's streams, which {@link #enter} has admitted. */
  public synchronized void leave(AddressRange client) {
    open--;
    byClient.computeIfPresent(client, (_, count) -> count == 1 ? null : count - 1);
    notifyAll();
  }

  /** Refuses new streams, and waits up to {@code most} for the open ones to end. */
  public synchronized void close(Duration most) {
    isClosed = true;
    long end = System.nanoTime() + most.toNanos();
    try {
      for (long left = most.toMillis();
          open > 0 && left > 0;
          left = (end - System.nanoTime()) / 1_000_000) {
        wait(left);
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }
}
