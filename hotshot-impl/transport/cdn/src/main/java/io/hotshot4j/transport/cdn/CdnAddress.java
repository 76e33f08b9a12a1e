package io.hotshot4j.transport.cdn;

import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.support.internal.transport.LocalAddresses;
import io.hotshot4j.transport.cdn.internal.protocol.ServerIdentity;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The address of a CDN server.
 *
 * @param host a host name, an IPv4 address, or an IPv6 address without brackets
 * @param port 1 to 65535
 * @param serverKey the Ed25519 key that the server must prove over TLS. If it is empty, the
 *     connection is neither encrypted nor authenticated, whatever the host.
 */
public record CdnAddress(String host, int port, Optional<PublicKey> serverKey) {
  private static final Pattern URL =
      Pattern.compile(
          "(?i)(?<scheme>tls|tcp|plaintext)://(?:(?:0x)?(?<key>[0-9a-f]{64})@)?"
              + "(?:\\[(?<literal>[0-9a-z:.%]+)]|(?<name>[^\\[\\]:/@?#\\s]+)):(?<port>\\d{1,5})/?");

  /**
   * Matches a URL that is safe to quote in an error: one with only a scheme, a host and a port. Any
   * other part may be a secret.
   */
  private static final Pattern WITHOUT_SECRETS = Pattern.compile("(?:[^/@?#]*:/+)?[^/@?#]*/?\\s*");

  /** Validates the host, the port and the key's length. */
  public CdnAddress {
    if (host.isBlank()) {
      throw new IllegalArgumentException("a CDN address needs a host");
    }
    if (port < 1 || port > 65_535) {
      throw new IllegalArgumentException("port " + port + " is not between 1 and 65535");
    }
    if (serverKey.filter(key -> key.encoded().length() != ServerIdentity.KEY_BYTES).isPresent()) {
      throw new IllegalArgumentException("a CDN server's key must be an Ed25519 key of 32 bytes");
    }
  }

  /**
   * Creates the address of a server on loopback, without TLS.
   *
   * @throws IllegalArgumentException for any other host
   */
  public CdnAddress(String host, int port) {
    this(host, port, Optional.empty());
    if (!LocalAddresses.isLoopback(host)) {
      String at = authority(host, port);
      throw new IllegalArgumentException(
          ("tcp://%s is not encrypted, so it is only for localhost: use the URL that the server"
                  + " logs, which begins with tls and names its key. To send everything"
                  + " unencrypted, write plaintext://%s")
              .formatted(at, at));
    }
  }

  /**
   * Parses {@code tls://KEY@host:port}, as the server prints it, or {@code tcp://localhost:port}.
   * The form {@code plaintext://host:port} connects to any host without TLS. An IPv6 address must
   * be in brackets.
   *
   * @throws IllegalArgumentException if the URL has any other form
   */
  public static CdnAddress parse(String url) {
    Matcher parts = URL.matcher(url.strip());
    if (!parts.matches()) {
      throw malformed(url);
    }
    String host = parts.group("literal") == null ? parts.group("name") : parts.group("literal");
    int port = Integer.parseInt(parts.group("port"));
    String scheme = parts.group("scheme").toLowerCase(Locale.ROOT);
    Optional<PublicKey> key = Optional.ofNullable(parts.group("key")).map(PublicKey::parse);
    if (key.isPresent() != scheme.equals("tls")) {
      throw malformed(url);
    }
    return scheme.equals("tcp") ? new CdnAddress(host, port) : new CdnAddress(host, port, key);
  }

  private static IllegalArgumentException malformed(String url) {
    String shown =
        WITHOUT_SECRETS.matcher(url).matches()
            ? "'" + url + "'"
            : "a URL with this user information, path or query";
    return new IllegalArgumentException(
        shown
            + " is not a CDN address such as tcp://localhost:50000, or tls://KEY@host:50000 with"
            + " the 64 hex digits of the server's key, as the server prints it");
  }

  private static String authority(String host, int port) {
    return (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
  }

  /** Returns the URL that {@link #parse} accepts. */
  @Override
  public String toString() {
    String plain = LocalAddresses.isLoopback(host) ? "tcp://" : "plaintext://";
    return serverKey.map(key -> "tls://" + key + "@").orElse(plain) + authority(host, port);
  }
}
