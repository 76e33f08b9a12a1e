package io.hotshot4j.program.internal.http;

import com.google.common.net.InetAddresses;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Arrays;

/**
 * A range of IP addresses with a common prefix, as in CIDR notation.
 *
 * @param first the lowest address
 * @param bits the length of the prefix
 */
public record AddressRange(InetAddress first, int bits) {
  private static final int IPV6_BYTES = 16;

  /**
   * The prefix length of the IPv6 addresses that count as one client. A subscriber has a whole /64
   * and can use any address in it.
   */
  private static final int IPV6_CLIENT_BITS = 64;

  /**
   * Returns the range that per-client limits treat as one client: the address itself for IPv4, or
   * its /64 for IPv6.
   */
  public static AddressRange ofClient(InetAddress address) {
    int bits = 8 * address.getAddress().length;
    return of(address, address.getAddress().length == IPV6_BYTES ? IPV6_CLIENT_BITS : bits);
  }

  /**
   * Reads {@code 10.0.0.0/8}, {@code fd00::/8} or a single address.
   *
   * @throws IllegalArgumentException if the text is something else
   */
  static AddressRange parse(String text) {
    String[] parts = text.trim().split("/", 2);
    InetAddress address = address(parts[0]);
    int most = 8 * address.getAddress().length;
    if (parts.length == 1) {
      return new AddressRange(address, most);
    }
    if (!parts[1].matches("[0-9]{1,3}") || Integer.parseInt(parts[1]) > most) {
      throw new IllegalArgumentException("'" + text + "' needs a prefix length of 0 to " + most);
    }
    return of(address, Integer.parseInt(parts[1]));
  }

  /**
   * Parses a literal IP address, without any DNS look-up.
   *
   * @throws IllegalArgumentException if the text is something else
   */
  public static InetAddress address(String text) {
    // Guava also accepts the digits of other scripts, and zones, whose interface it looks up.
    if (!text.matches("[0-9a-fA-F:.]+") || !InetAddresses.isInetAddress(text)) {
      throw new IllegalArgumentException("'" + text + "' is not an IP address");
    }
    return InetAddresses.forString(text);
  }

  public boolean contains(InetAddress address) {
    return address.getAddress().length == first.getAddress().length
        && of(address, bits).equals(this);
  }

  private static AddressRange of(InetAddress address, int bits) {
    byte[] bytes = address.getAddress();
    if (bits % 8 > 0) {
      bytes[bits / 8] &= (byte) (0xff00 >> bits % 8);
    }
    Arrays.fill(bytes, (bits + 7) / 8, bytes.length, (byte) 0);
    try {
      return new AddressRange(InetAddress.getByAddress(bytes), bits);
    } catch (UnknownHostException e) {
      throw new IllegalStateException("an IP address must have 4 or 16 bytes", e);
    }
  }
}
