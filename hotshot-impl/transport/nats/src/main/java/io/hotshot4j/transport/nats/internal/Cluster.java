package io.hotshot4j.transport.nats.internal;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The servers to try: those that are configured, then those that the cluster has announced. */
final class Cluster {
  private static final int MAX_ANNOUNCED = 64;

  /**
   * A server to dial.
   *
   * @param certifiedName the name that its certificate must have
   */
  record Target(Server server, String certifiedName) {
    boolean isAt(Server other) {
      return server.host().equals(other.host()) && server.port() == other.port();
    }
  }

  private final List<Target> configured;
  private volatile List<Target> announced = List.of();

  Cluster(List<Server> servers) {
    configured = servers.stream().map(server -> new Target(server, server.host())).toList();
  }

  /**
   * Takes the addresses in a server's INFO. As in NATS' Go client, a server that is announced by an
   * IP address needs a certificate for the name of the server that announced it.
   */
  void announce(Target by, List<String> addresses) {
    List<Target> targets = new ArrayList<>();
    for (String address : addresses.subList(0, Math.min(addresses.size(), MAX_ANNOUNCED))) {
      try {
        Server parsed = Server.parse(address, 1);
        Server server =
            new Server(by.server().tls(), parsed.host(), parsed.port(), by.server().login());
        if (configured.stream().noneMatch(target -> target.isAt(server))) {
          boolean keepsName = isAddress(server.host()) && !isAddress(by.certifiedName());
          targets.add(new Target(server, keepsName ? by.certifiedName() : server.host()));
        }
      } catch (IllegalArgumentException e) {
        // The other addresses may still serve.
      }
    }
    if (!targets.isEmpty()) {
      announced = List.copyOf(targets);
    }
  }

  private static boolean isAddress(String host) {
    return host.startsWith("[") || host.matches("[0-9.]+");
  }

  /** Returns one round of attempts, in random order to spread the load, with one server last. */
  List<Target> round(@Nullable Server last) {
    List<Target> round = new ArrayList<>(configured);
    round.addAll(announced);
    Collections.shuffle(round.subList(0, configured.size()));
    Collections.shuffle(round.subList(configured.size(), round.size()));
    round.sort(Comparator.comparing(target -> last != null && target.isAt(last)));
    return round;
  }
}
