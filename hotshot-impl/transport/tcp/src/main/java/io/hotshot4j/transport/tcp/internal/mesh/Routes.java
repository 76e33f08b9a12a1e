package io.hotshot4j.transport.tcp.internal.mesh;

import io.hotshot4j.support.internal.transport.Interfaces;
import io.hotshot4j.transport.tcp.internal.address.Endpoint;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The addresses of this machine from which it reaches the relay, or else the peers, at one time.
 *
 * @param local loopback comes last, because the list of peers may name this node as localhost
 * @param unreached the hosts without an address or a route
 */
record Routes(List<InetAddress> local, List<String> unreached) {
  /** Resolves the hosts, which may take seconds. */
  static Routes find(Settings settings) {
    Routes toRelay = find(settings, settings.routeTo().stream());
    if (!toRelay.local.isEmpty()) {
      return toRelay;
    }
    Stream<String> peers = settings.peers().stream().map(Endpoint::host).distinct();
    Routes toPeers = find(settings, peers);
    return new Routes(
        toPeers.local,
        Stream.concat(toRelay.unreached.stream(), toPeers.unreached.stream()).toList());
  }

  private static Routes find(Settings settings, Stream<String> hosts) {
    List<InetAddress> local = new ArrayList<>();
    List<String> unreached = new ArrayList<>();
    hosts.forEach(
        host -> towards(settings, host).ifPresentOrElse(local::add, () -> unreached.add(host)));
    local.sort(Comparator.comparing(InetAddress::isLoopbackAddress));
    return new Routes(local, unreached);
  }

  private static Optional<InetAddress> towards(Settings settings, String host) {
    try {
      return Stream.of(settings.resolver().resolve(host))
          .flatMap(remote -> Interfaces.towards(remote).stream())
          .findFirst();
    } catch (UnknownHostException e) {
      return Optional.empty();
    }
  }

  Optional<InetAddress> best() {
    return local.stream().findFirst();
  }

  /**
   * Returns where a node that listens at this address should listen instead. An outage of the name
   * service does not move it from an address that other machines may be using.
   *
   * @param own all addresses of this machine
   */
  Optional<InetAddress> insteadOf(InetAddress current, List<InetAddress> own) {
    boolean mayMove = unreached.isEmpty() || current.isLoopbackAddress() || !own.contains(current);
    return best()
        .filter(
            best ->
                !local.contains(current)
                    || current.isLoopbackAddress() && !best.isLoopbackAddress())
        .filter(best -> mayMove);
  }
}
