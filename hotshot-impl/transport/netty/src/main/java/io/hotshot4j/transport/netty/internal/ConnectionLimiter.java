package io.hotshot4j.transport.netty.internal;

import java.net.Inet6Address;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Limits connections and unfinished handshakes, in total and per address. An excess connection is
 * rejected, never queued, so a flood uses no resources beyond the limits, and cannot keep an honest
 * client out for longer than that client's handshake takes.
 *
 * <p>Threads: any.
 */
public final class ConnectionLimiter {
  /** A connection, as far as this class needs to know it. */
  public interface Connection {
    /** Rejects and closes the connection at once, without blocking. */
    void turnAway(CloseConnectionException reason);
  }

  /** The most connections, and the most handshakes among them, in total and per address. */
  public record Limits(int total, int perAddress, int handshakes, int handshakesPerAddress) {}

  // Guarded by this. Handshakes are in order of arrival.
  private Limits limits;
  private final Map<Connection, ByteBuffer> guests = new HashMap<>();
  private final Map<ByteBuffer, Integer> byAddress = new HashMap<>();
  private final LinkedHashMap<Connection, ByteBuffer> handshakes = new LinkedHashMap<>();

  public ConnectionLimiter(Limits limits) {
    this.limits = limits;
  }

  /** Changes the limits for the connections that arrive from now on. */
  public synchronized void limit(Limits others) {
    limits = others;
  }

  /**
   * Admits a new connection, or rejects it at a connection limit. At a handshake limit, the oldest
   * unfinished handshake is closed instead.
   */
  public void arrive(Connection connection, InetAddress from) {
    ByteBuffer address = network(from);
    Connection turnedAway = null;
    String why = "";
    synchronized (this) {
      if (guests.size() >= limits.total()) {
        turnedAway = connection;
        why = "the limit of " + limits.total() + " connections has been reached";
      } else if (byAddress.getOrDefault(address, 0) >= limits.perAddress()) {
        turnedAway = connection;
        why = "the limit of " + limits.perAddress() + " connections per address has been reached";
      } else {
        Optional<Connection> displaced = displacedBy(address);
        if (displaced.isPresent()) {
          turnedAway = displaced.get();
          why = "too many handshakes in progress; this one was the oldest";
          forget(turnedAway);
        }
        guests.put(connection, address);
        byAddress.merge(address, 1, Integer::sum);
        handshakes.put(connection, address);
      }
    }
    if (turnedAway != null) {
      turnedAway.turnAway(new CloseConnectionException(CloseConnectionException.Kind.BUSY, why));
    }
  }

  private Optional<Connection> displacedBy(ByteBuffer address) {
    long ofAddress = handshakes.values().stream().filter(address::equals).count();
    if (ofAddress >= limits.handshakesPerAddress()) {
      return handshakes.entrySet().stream()
          .filter(entry -> entry.getValue().equals(address))
          .map(Map.Entry::getKey)
          .findFirst();
    }
    return handshakes.size() >= limits.handshakes()
        ? handshakes.keySet().stream().findFirst()
        : Optional.empty();
  }

  /** Records that a connection has completed its handshake. */
  public synchronized void registered(Connection connection) {
    handshakes.remove(connection);
  }

  /**
   * Counts a refused connection as a handshake while its peer reads the reason, so that refused
   * connections cannot crowd out accepted ones. Returns false if the handshake limits leave no
   * capacity for it.
   */
  public synchronized boolean refused(Connection connection) {
    ByteBuffer address = guests.get(connection);
    if (address == null
        || !handshakes.containsKey(connection) && displacedBy(address).isPresent()) {
      forget(connection);
      return false;
    }
    handshakes.putIfAbsent(connection, address);
    return true;
  }

  /** Removes a closed connection. Does nothing if it is unknown. */
  public synchronized void leave(Connection connection) {
    forget(connection);
  }

  /** Connections that were let in and have not left. */
  public synchronized int present() {
    return guests.size();
  }

  private void forget(Connection connection) {
    handshakes.remove(connection);
    ByteBuffer address = guests.remove(connection);
    if (address != null) {
      byAddress.computeIfPresent(address, (_, count) -> count == 1 ? null : count - 1);
    }
  }

  /** Maps an IPv6 address to its /64 network, because one client usually controls all of that. */
  public static ByteBuffer network(InetAddress address) {
    ByteBuffer bytes = ByteBuffer.wrap(address.getAddress());
    return address instanceof Inet6Address ? bytes.limit(8) : bytes;
  }
}
