package io.hotshot4j.examples.common.http;

import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.eclipse.jetty.io.Connection;
import org.eclipse.jetty.io.ssl.SslConnection;
import org.eclipse.jetty.websocket.core.WebSocketConnection;

/**
 * Bounds the connections of the API, in total and by client. At the bound a newcomer takes the
 * place of the connection that has been open longest without a request under way; who only
 * connects, or never ends its headers, is the first to go. Clients with a kept-alive connection
 * connect again by themselves. Trusted proxies have the connections of many clients: only the total
 * bounds them.
 *
 * <p>Threads: any.
 */
final class ConnectionBounds implements Connection.Listener {
  private final int total;
  private final int perClient;
  private final TrustedProxies proxies;

  // Guarded by this; in order of arrival.
  private final LinkedHashMap<Connection, AddressRange> open = new LinkedHashMap<>();
  private final Map<AddressRange, Integer> byClient = new HashMap<>();

  ConnectionBounds(int total, int perClient, TrustedProxies proxies) {
    this.total = total;
    this.perClient = perClient;
    this.proxies = proxies;
  }

  @Override
  public void onOpened(Connection connection) {
    if (connection instanceof SslConnection) {
      // What it carries counts, and opens with it.
      return;
    }
    if (!(connection.getEndPoint().getRemoteSocketAddress() instanceof InetSocketAddress from)) {
      return;
    }
    Optional<Connection> leaving;
    synchronized (this) {
      AddressRange client = AddressRange.ofClient(from.getAddress());
      leaving = leavingFor(client, !proxies.trust(from.getAddress()));
      leaving.ifPresent(this::forget);
      open.put(connection, client);
      byClient.merge(client, 1, Integer::sum);
    }
    leaving.ifPresent(other -> ProxySafety.abort(other.getEndPoint()));
  }

  private Optional<Connection> leavingFor(AddressRange newcomer, boolean bounded) {
    boolean clientFull = bounded && byClient.getOrDefault(newcomer, 0) >= perClient;
    if (!clientFull && open.size() < total) {
      return Optional.empty();
    }
    Optional<Connection> eldest = Optional.empty();
    for (Map.Entry<Connection, AddressRange> entry : open.entrySet()) {
      if (!clientFull || entry.getValue().equals(newcomer)) {
        Connection candidate = entry.getKey();
        if (isBetweenRequests(candidate)) {
          return Optional.of(candidate);
        }
        eldest = eldest.or(() -> Optional.of(candidate));
      }
    }
    return eldest;
  }

  /** A WebSocket never is: what it sends is still its answer. */
  private static boolean isBetweenRequests(Connection connection) {
    return !(connection instanceof WebSocketConnection)
        && connection.getMessagesIn() <= connection.getMessagesOut();
  }

  @Override
  public synchronized void onClosed(Connection connection) {
    forget(connection);
  }

  private void forget(Connection connection) {
    AddressRange client = open.remove(connection);
    if (client != null) {
      byClient.computeIfPresent(client, (key, count) -> count == 1 ? null : count - 1);
    }
  }
}
