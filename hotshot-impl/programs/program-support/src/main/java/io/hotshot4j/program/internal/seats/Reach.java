package io.hotshot4j.program.internal.seats;

import io.hotshot4j.support.internal.transport.LocalAddresses;
import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.UnknownHostException;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/**
 * The IP addresses at which this program may call a URL that a staker has registered on L1. Anyone
 * may have registered it, and must not be able to point this program at services that only its
 * machine or network can reach. Each constant includes those before it. All are also subject to
 * {@link LocalAddresses#mayDial}, the rule for addresses that peers announce.
 */
public enum Reach {
  PUBLIC,
  PRIVATE,
  LOOPBACK;

  /** Looks up the addresses of a host. */
  @FunctionalInterface
  interface Resolver {
    InetAddress[] resolve(String host) throws UnknownHostException;

    /** Returns the addresses of this machine. */
    default List<InetAddress> own() {
      return LocalAddresses.all();
    }
  }

  /**
   * Checks that a URL which a staker has registered leads only to allowed addresses, and returns
   * the URL to call. An HTTP URL gets the address that was checked in place of its host, because a
   * second lookup might give another. An HTTPS URL keeps its host: a server without a certificate
   * for that name never gets a request.
   *
   * @throws IOException if the URL must not be called, with the reason
   */
  URI check(String registered, Resolver resolver) throws IOException {
    try {
      URI url = new URI(registered);
      if (!registered.matches("https?://[!-~&&[^@?#]]+")
          || url.getHost() == null
          || url.getPort() == 0
          || url.getPort() > 0xffff
          || !url.getRawPath().matches("[\\w/.~-]*")) {
        throw new IOException("it is not a plain HTTP or HTTPS URL");
      }
      InetAddress[] addresses = resolver.resolve(url.getHost());
      if (!Arrays.stream(addresses).allMatch(it -> allows(it, resolver))) {
        throw new IOException("--stake-urls " + this + " does not allow its address");
      }
      String host =
          url.getScheme().equals("http") ? LocalAddresses.text(addresses[0]) : url.getHost();
      return new URI(url.getScheme(), null, host, url.getPort(), url.getPath(), null, null);
    } catch (URISyntaxException e) {
      throw new IOException("it is not a URL", e);
    } catch (UnknownHostException e) {
      throw new IOException("its host is unknown", e);
    }
  }

  private boolean allows(InetAddress address, Resolver resolver) {
    return LocalAddresses.mayDial(address, this == LOOPBACK)
        && (this != PUBLIC
            || (isPublic(address.getAddress()) && !resolver.own().contains(address)));
  }

  private static boolean isPublic(byte[] address) {
    int first = address[0] & 0xff;
    int second = address[1] & 0xff;
    int third = address[2] & 0xff;
    if (address.length > 4) {
      // Global unicast, without the ranges that are special or tunnel to IPv4: 2001::/23,
      // 2002::/16.
      return first >> 5 == 1 && !(first == 0x20 && (second == 2 || (second == 1 && third < 2)));
    }
    return !(first == 0
        || first == 10
        || first >= 240
        || (first == 100 && second >> 6 == 1)
        || (first == 172 && second >> 4 == 1)
        || (first == 192 && (second == 168 || (second == 0 && third == 0)))
        || (first == 198 && second >> 1 == 9));
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
