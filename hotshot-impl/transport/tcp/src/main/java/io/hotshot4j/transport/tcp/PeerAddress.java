package io.hotshot4j.transport.tcp;

import io.hotshot4j.transport.tcp.internal.address.Endpoint;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Where a node listens for its peers.
 *
 * @param host a host name, an IPv4 address, or an IPv6 address without brackets
 * @param port 1 to 65535
 */
public record PeerAddress(String host, int port) {
  private static final Pattern TEXT =
      Pattern.compile("(?:\\[([0-9A-Za-z:.%]+)]|([0-9A-Za-z._-]+)):(\\d{1,5})");

  /** Matches text that is safe to quote in an error. Anything else may be a URL with a password. */
  private static final Pattern WITHOUT_SECRETS = Pattern.compile("[\\w\\[\\]:./ -]{0,300}");

  /** Validates the host and the port. */
  public PeerAddress {
    var _ = new Endpoint(host, port);
  }

  /**
   * Parses {@code host:port}. An IPv6 address must be in brackets.
   *
   * @throws IllegalArgumentException if the text has any other form
   */
  public static PeerAddress parse(String text) {
    Matcher matcher = TEXT.matcher(text.strip());
    if (!matcher.matches()) {
      throw new IllegalArgumentException(
          (WITHOUT_SECRETS.matcher(text).matches() ? "'" + text + "'" : "the value")
              + " is not a peer address such as node1.example:50100 or [::1]:50100");
    }
    String host = matcher.group(1) == null ? matcher.group(2) : matcher.group(1);
    return new PeerAddress(host, Integer.parseInt(matcher.group(3)));
  }

  Endpoint endpoint() {
    return new Endpoint(host, port);
  }

  /** Returns {@code host:port}. */
  @Override
  public String toString() {
    return endpoint().toString();
  }
}
