package io.hotshot4j.program.internal.http;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.eclipse.jetty.io.Connection;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.io.ssl.SslConnection;
import org.eclipse.jetty.server.ConnectionMetaData;
import org.eclipse.jetty.websocket.core.WebSocketConnection;

/**
 * Limits an HTTP server's connections, in total and per client. At the limit a new connection
 * replaces the one that has been idle longest, and never one with a request in progress or an open
 * WebSocket. There always is an idle one, because requests are refused while {@link #isCrowded}.
 * Trusted proxies have the connections of many clients, so only the total limits them. Thread-safe.
 */
final class ConnectionBounds implements Connection.Listener {
  /**
   * The 429 response that is written to an idle connection before it is closed to make room, in
   * case the client has just sent a request.
   */
  private static final byte[] REFUSAL =
      Errors.closingResponse(
          "429 Too Many Requests\r\nRetry-After: 1",
          ApiError.of(
              429,
              "too_many_connections",
              "there are too many connections, and this one was idle longest; connect again"));

  private static final int MAX_SPARE = 256;

  private final Quota limit;
  private final TrustedProxies proxies;

  // Guarded by this. Idle connections, which have no admitted request, are in order of last use.
  private final Map<Connection, AddressRange> idle = new LinkedHashMap<>();
  private final Map<Connection, AddressRange> busy = new HashMap<>();
  private final Map<AddressRange, Integer> byClient = new HashMap<>();
  private int streams;

  ConnectionBounds(Quota limit, TrustedProxies proxies) {
    this.limit = limit;
    this.proxies = proxies;
  }

  @Override
  public void onOpened(Connection connection) {
    if (connection instanceof SslConnection) {
      // Only the connection inside it is counted, which opens at the same time.
      return;
    }
    if (!(connection.getEndPoint().getRemoteSocketAddress() instanceof InetSocketAddress from)) {
      return;
    }
    Optional<Connection> leaving;
    synchronized (this) {
      AddressRange client = AddressRange.ofClient(from.getAddress());
      idle.put(connection, client);
      streams += connection instanceof WebSocketConnection ? 1 : 0;
      int ofClient = byClient.merge(client, 1, Integer::sum);
      boolean isClientFull = ofClient > limit.perClient() && !proxies.trust(from.getAddress());
      if (!isClientFull && idle.size() + busy.size() <= limit.total()) {
        return;
      }
      leaving =
          idle.entrySet().stream()
              .filter(entry -> !isClientFull || entry.getValue().equals(client))
              .map(Map.Entry::getKey)
              .filter(each -> !isOpenStream(each))
              .findFirst();
      leaving.ifPresent(this::onClosed);
    }
    leaving.ifPresent(ConnectionBounds::refuse);
  }

  /**
   * Returns whether a connection is an active WebSocket. One that was refused or has ended only
   * waits for the client to close it.
   */
  private static boolean isOpenStream(Connection connection) {
    return connection instanceof WebSocketConnection
        && !ProxySafety.socketOf(connection.getEndPoint()).isOutputShutdown();
  }

  /**
   * Closes a connection, after sending a 429 response if it is plain HTTP. Writing over TLS could
   * start a handshake, which is too much work for a selector thread.
   */
  private static void refuse(Connection connection) {
    EndPoint socket = connection.getEndPoint();
    try {
      if (connection instanceof ConnectionMetaData && !(socket instanceof EndPoint.Wrapper)) {
        socket.flush(ByteBuffer.wrap(REFUSAL));
      }
    } catch (IOException _) {
      // The client has gone.
    }
    ProxySafety.abort(socket);
  }

  /**
   * Returns whether requests and WebSockets hold nearly all connections, in which case only health
   * and metrics requests are admitted. The quotas on requests and streams prevent that, unless the
   * limit on open files has reduced the number of connections.
   */
  synchronized boolean isCrowded() {
    return busy.size() + streams >= limit.total() - Math.min(MAX_SPARE, limit.total() / 4);
  }

  /**
   * Marks a connection as busy until {@link #release}, so that it is not closed to make room for a
   * new one. Returns false if it has just been closed.
   */
  synchronized boolean hold(Connection connection) {
    AddressRange client = idle.remove(connection);
    if (client != null) {
      busy.put(connection, client);
    }
    return client != null;
  }

  synchronized void release(Connection connection) {
    AddressRange client = busy.remove(connection);
    if (client != null) {
      idle.put(connection, client);
    }
  }

  @Override
  public synchronized void onClosed(Connection connection) {
    release(connection);
    AddressRange client = idle.remove(connection);
    if (client != null) {
      streams -= connection instanceof WebSocketConnection ? 1 : 0;
      byClient.computeIfPresent(client, (_, count) -> count == 1 ? null : count - 1);
    }
  }
}
