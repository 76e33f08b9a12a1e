package io.hotshot4j.support.internal.transport;

import java.io.UncheckedIOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** The addresses of this machine. */
public final class LocalAddresses {
  private static final int DISCARD_PORT = 9;

  private LocalAddresses() {}

  /** Returns the local address from which the routing table reaches a host. Sends nothing. */
  public static Optional<InetAddress> towards(InetAddress remote) {
    try (DatagramSocket probe = new DatagramSocket(null)) {
      probe.connect(new InetSocketAddress(remote, DISCARD_PORT));
      return Optional.of(probe.getLocalAddress()).filter(local -> !local.isAnyLocalAddress());
    } catch (SocketException | UncheckedIOException _) {
      return Optional.empty();
    }
  }

  /** Returns the addresses at which a socket on all interfaces may be reached, loopback last. */
  public static List<InetAddress> all() {
    try {
      return NetworkInterface.networkInterfaces()
          .flatMap(NetworkInterface::inetAddresses)
          .filter(address -> !address.isLinkLocalAddress())
          .sorted(Comparator.comparing(InetAddress::isLoopbackAddress))
          .toList();
    } catch (SocketException _) {
      return List.of(InetAddress.getLoopbackAddress());
    }
  }

  /**
   * Returns whether a host is {@code localhost} or a loopback address. Resolves nothing. A name
   * below {@code localhost} does not count, because it may go to a name server or a proxy.
   */
  public static boolean isLoopback(String host) {
    if (host.equalsIgnoreCase("localhost")) {
      return true;
    }
    try {
      return InetAddress.ofLiteral(host).isLoopbackAddress();
    } catch (IllegalArgumentException _) {
      return false;
    }
  }

  /** Returns an address as text, without the scope, which means nothing on another machine. */
  public static String text(InetAddress address) {
    return address.getHostAddress().replaceFirst("%.*", "");
  }

  /**
   * Returns whether to connect to an address that a peer has announced. A peer must not be able to
   * point a node at services that only its own machine or link can reach.
   */
  public static boolean mayDial(InetAddress announced, boolean listensOnLoopback) {
    InetAddress address;
    try {
      // This turns an IPv4-mapped address into the IPv4 address that a socket would connect to.
      address = InetAddress.getByAddress(announced.getAddress());
    } catch (UnknownHostException _) {
      return false;
    }
    return !address.isAnyLocalAddress()
        && !address.isMulticastAddress()
        && !address.isLinkLocalAddress()
        && (listensOnLoopback || !address.isLoopbackAddress());
  }
}
