package io.hotshot4j.transport.nats.internal;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The servers to try: those that are configured, then those that the cluster has announced. Their
 * order is random to spread the load, and the same for the node's control and bulk connections. Any
 * thread.
 */
final class ClusterServerList {
  private static final int MAX_ANNOUNCED = 64;

  /**
   * A server to dial.
   *
   * @param certifiedName the name that its certificate must have
   */
  record Target(ServerUrl server, String certifiedName) {
    boolean isAt(ServerUrl other) {
      return server.host().equals(other.host()) && server.port() == other.port();
    }
  }

  private final List<Target> configured;
  private volatile List<Target> announced = List.of();

  ClusterServerList(List<ServerUrl> servers) {
    configured = shuffled(servers.stream().map(each -> new Target(each, each.host())).toList());
  }

  private static List<Target> shuffled(List<Target> targets) {
    List<Target> copy = new ArrayList<>(targets);
    Collections.shuffle(copy);
    return copy;
  }

  /**
   * Records the server addresses that a server's INFO announces. As in NATS' Go client, a server
   * that is announced by an IP address needs a certificate for the name of the server that
   * announced it. A list that has only shrunk is ignored, because a partitioned server stops
   * announcing the healthy servers that it cannot reach.
   */
  synchronized void announce(Target by, List<String> addresses) {
    List<Target> targets = new ArrayList<>();
    for (String address : addresses.subList(0, Math.min(addresses.size(), MAX_ANNOUNCED))) {
      try {
        ServerUrl parsed = ServerUrl.parse(address, 1);
        ServerUrl server =
            new ServerUrl(by.server().tls(), parsed.host(), parsed.port(), by.server().login());
        if (configured.stream().noneMatch(target -> target.isAt(server))) {
          boolean keepsName = isAddress(server.host()) && !isAddress(by.certifiedName());
          targets.add(new Target(server, keepsName ? by.certifiedName() : server.host()));
        }
      } catch (IllegalArgumentException _) {
        // Skip a malformed address; the others may still work.
      }
    }
    if (!announced.containsAll(targets)) {
      announced = shuffled(targets);
    }
  }

  private static boolean isAddress(String host) {
    return host.startsWith("[") || host.matches("[0-9.]+");
  }

  /** Returns all servers in the order in which to try them, with {@code last} at the end. */
  List<Target> round(@Nullable ServerUrl last) {
    List<Target> round = new ArrayList<>(configured);
    round.addAll(announced);
    round.sort(Comparator.comparing(target -> last != null && target.isAt(last)));
    return round;
  }

  /** Returns at most so many servers, chosen at random. */
  List<Target> sample(int count) {
    return shuffled(round(null)).stream().limit(count).toList();
  }
}
