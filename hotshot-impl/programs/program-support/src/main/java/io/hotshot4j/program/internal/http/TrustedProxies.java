package io.hotshot4j.program.internal.http;

import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * The reverse proxies that are trusted to name a request's client. Each appends the address that it
 * has seen to {@code Forwarded} or {@code X-Forwarded-For}. Read from the right, the first
 * untrusted address is the client. Anything left of it was written by that client, and is ignored.
 *
 * @param ranges the proxies' addresses
 */
public record TrustedProxies(List<AddressRange> ranges) {
  /** Trusts no proxy, so the client is always the connection's peer. */
  public static final TrustedProxies NONE = new TrustedProxies(List.of());

  /** Copies the list. */
  public TrustedProxies {
    ranges = List.copyOf(ranges);
  }

  /**
   * Reads addresses and ranges with commas between them, such as {@code 127.0.0.1,10.0.0.0/8}.
   *
   * @throws IllegalArgumentException if one of them is something else
   */
  public static TrustedProxies parse(String text) {
    List<AddressRange> ranges = new ArrayList<>();
    for (String each : text.split(",", -1)) {
      ranges.add(AddressRange.parse(each));
    }
    return new TrustedProxies(ranges);
  }

  boolean trust(InetAddress address) {
    return ranges.stream().anyMatch(range -> range.contains(address));
  }

  /**
   * Returns the address of a request's client, as named by trusted proxies in {@code Forwarded} or
   * {@code X-Forwarded-For}. A proxy writes one of the two headers, and passes on whatever a client
   * puts in the other. So if both are present and name different clients, the request counts as the
   * proxy's.
   *
   * @param peer the connection's remote address
   * @param forwarded values of {@code Forwarded}, from left to right
   * @param xForwardedFor values of {@code X-Forwarded-For}
   */
  public InetAddress client(InetAddress peer, List<String> forwarded, List<String> xForwardedFor) {
    if (!trust(peer) || forwarded.isEmpty() && xForwardedFor.isEmpty()) {
      return peer;
    }
    InetAddress first = client(peer, String.join(",", forwarded));
    InetAddress second = client(peer, String.join(",", xForwardedFor));
    if (forwarded.isEmpty()) {
      return second;
    }
    return xForwardedFor.isEmpty() || first.equals(second) ? first : peer;
  }

  /**
   * Returns the first address that is not a trusted proxy, starting with {@code peer} and
   * continuing from the right of {@code hops}, the value of a forwarding header.
   */
  private InetAddress client(InetAddress peer, String hops) {
    InetAddress client = peer;
    int end = hops.length();
    while (end > 0 && trust(client)) {
      int comma = lastComma(hops, end);
      try {
        client = address(hops.substring(comma + 1, end));
      } catch (IllegalArgumentException _) {
        return client; // The proxy names no valid address, so it counts as the client.
      }
      end = comma;
    }
    return client;
  }

  /**
   * Returns the index of the last unquoted comma before {@code end}, or -1. It scans from the
   * right, because a client may have left an open quote further left.
   */
  private static int lastComma(String hops, int end) {
    boolean quoted = false;
    for (int i = end - 1; i >= 0; i--) {
      if (hops.charAt(i) == '"') {
        quoted = !quoted;
      } else if (hops.charAt(i) == ',' && !quoted) {
        return i;
      }
    }
    return -1;
  }

  /**
   * Parses the address in {@code for="[2001:db8::1]:4711";proto=https}, or a plain address with an
   * optional port.
   */
  private static InetAddress address(String hop) {
    String node = hop.trim();
    for (String pair : hop.split(";", -1)) {
      if (pair.trim().toLowerCase(Locale.ROOT).startsWith("for=")) {
        node = pair.trim().substring("for=".length()).replace("\"", "");
      }
    }
    if (node.startsWith("[")) {
      return AddressRange.address(node.substring(1, Math.max(1, node.indexOf(']'))));
    }
    boolean hasPort = node.indexOf(':') >= 0 && node.indexOf(':') == node.lastIndexOf(':');
    return AddressRange.address(hasPort ? node.substring(0, node.indexOf(':')) : node);
  }
}
