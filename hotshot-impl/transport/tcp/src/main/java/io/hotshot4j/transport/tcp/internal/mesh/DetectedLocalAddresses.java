package io.hotshot4j.transport.tcp.internal.mesh;

import io.hotshot4j.support.internal.thread.DaemonThreads;
import io.hotshot4j.support.internal.transport.LocalAddresses;
import io.hotshot4j.transport.tcp.internal.address.Endpoint;
import io.netty.util.NetUtil;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * A snapshot of the local addresses from which this machine reaches the CDN server, or else the
 * peers. If the host to listen on is a name, holds that name's address instead.
 *
 * @param local the local addresses; loopback comes last, because the list of peers may name this
 *     node as localhost
 * @param unreached the hosts without an address or a route
 */
record DetectedLocalAddresses(List<InetAddress> local, List<String> unreached) {
  static final DetectedLocalAddresses NONE = new DetectedLocalAddresses(List.of(), List.of());

  /** Resolves the hosts, which may take seconds. */
  static DetectedLocalAddresses find(MeshTransportSettings settings) {
    return find(settings, Long.MAX_VALUE);
  }

  /** Resolves the hosts, counting a name that is not resolved within {@code nanos} as unreached. */
  static DetectedLocalAddresses find(MeshTransportSettings settings, long nanos) {
    long begun = System.nanoTime();
    LongSupplier left = () -> nanos - (System.nanoTime() - begun);
    Optional<String> named = settings.host().filter(host -> literal(host).isEmpty());
    if (named.isPresent()) {
      return find(settings, named.stream(), Optional::of, left);
    }
    DetectedLocalAddresses toRelay =
        find(settings, settings.routeTo().stream(), LocalAddresses::towards, left);
    if (!toRelay.local.isEmpty()) {
      return toRelay;
    }
    Stream<String> peers = settings.peers().stream().map(Endpoint::host).distinct();
    DetectedLocalAddresses toPeers = find(settings, peers, LocalAddresses::towards, left);
    return new DetectedLocalAddresses(
        toPeers.local,
        Stream.concat(toRelay.unreached.stream(), toPeers.unreached.stream()).toList());
  }

  private static DetectedLocalAddresses find(
      MeshTransportSettings settings,
      Stream<String> hosts,
      Function<InetAddress, Optional<InetAddress>> toLocal,
      LongSupplier nanosLeft) {
    Map<String, CompletableFuture<List<InetAddress>>> lookups = new LinkedHashMap<>();
    hosts.forEach(host -> lookups.put(host, lookUp(settings, host)));
    List<InetAddress> local = new ArrayList<>();
    List<String> unreached = new ArrayList<>();
    lookups.forEach((host, lookup) ->
        await(lookup, nanosLeft.getAsLong()).stream()
            .flatMap(address -> toLocal.apply(address).stream())
            .findFirst()
            .ifPresentOrElse(local::add, () -> unreached.add(host)));
    local.sort(Comparator.comparing(InetAddress::isLoopbackAddress));
    return new DetectedLocalAddresses(local, unreached);
  }

  /**
   * Resolves a host asynchronously. Each name has its own thread, so that one slow name delays no
   * other.
   */
  private static CompletableFuture<List<InetAddress>> lookUp(
      MeshTransportSettings settings, String host) {
    return literal(host)
        .or(() ->
            Optional.of(InetAddress.getLoopbackAddress()).filter(_ -> host.equals("localhost")))
        .map(address -> CompletableFuture.completedFuture(List.of(address)))
        .orElseGet(() ->
            CompletableFuture.supplyAsync(
                () -> resolve(settings, host),
                task -> DaemonThreads.start("hotshot-mesh-resolver", task)));
  }

  private static List<InetAddress> resolve(MeshTransportSettings settings, String host) {
    try {
      return List.of(settings.resolver().resolve(host));
    } catch (UnknownHostException _) {
      return List.of();
    }
  }

  private static List<InetAddress> await(CompletableFuture<List<InetAddress>> lookup, long nanos) {
    try {
      return lookup.get(nanos, TimeUnit.NANOSECONDS);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return List.of();
    } catch (ExecutionException | TimeoutException _) {
      return List.of();
    }
  }

  /**
   * Parses a host that is an IP address literal, without DNS. Returns empty for a name or a scoped
   * IPv6 address.
   */
  static Optional<InetAddress> literal(String host) {
    return Optional.ofNullable(
        host.contains("%") ? null : NetUtil.createInetAddressFromIpAddressString(host));
  }

  /**
   * Returns the address to listen on at the start. While some hosts are unreached, the previous
   * address is preferred to loopback.
   *
   * @param before where the node listened in its last run, if the machine still has that address
   */
  InetAddress initial(Optional<InetAddress> before) {
    return best()
        .filter(best -> unreached.isEmpty() || !best.isLoopbackAddress())
        .or(() -> before)
        .or(this::best)
        .orElseGet(InetAddress::getLoopbackAddress);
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
        .filter(best ->
            !local.contains(current) || current.isLoopbackAddress() && !best.isLoopbackAddress())
        .filter(_ -> mayMove);
  }
}
