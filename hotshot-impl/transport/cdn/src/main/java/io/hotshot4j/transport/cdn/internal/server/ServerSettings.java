package io.hotshot4j.transport.cdn.internal.server;

import io.hotshot4j.api.Timing;
import io.hotshot4j.api.types.Availability;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.transport.cdn.internal.protocol.LinkSettings;
import io.hotshot4j.transport.netty.internal.ConnectionLimiter;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.IntFunction;

/**
 * The values of a {@code CdnServerOptions}, which documents and validates them.
 *
 * @param connections the limits for a committee of a given size
 */
public record ServerSettings(
    Optional<InetAddress> address,
    int port,
    int nodes,
    Duration startDelay,
    Timing timing,
    int maxTransactions,
    Availability availability,
    Optional<Genesis> genesis,
    BiFunction<Committee, List<Bytes>, Bytes> application,
    LinkSettings link,
    IntFunction<ConnectionLimiter.Limits> connections,
    int threads,
    ServerAccess access) {
  /** Returns the connection limits for a committee of this size. */
  ConnectionLimiter.Limits limits(int members) {
    ConnectionLimiter.Limits wanted = connections.apply(members);
    return access.tls().isEmpty()
        ? wanted
        : ServerTls.fit(wanted, members, Runtime.getRuntime().maxMemory());
  }

  /**
   * Returns the maximum number of observers for a committee of this size. Every client needs two
   * connections.
   */
  int maxObservers(int members) {
    ConnectionLimiter.Limits limits = limits(members);
    return Math.max(0, (limits.total() - limits.handshakes()) / 2 - members);
  }
}
