package io.hotshot4j.transport.nats.internal;

import java.net.URI;
import java.net.URISyntaxException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Locale;

/**
 * A server's URL. The login is kept apart, because jnats quotes URLs in its exceptions.
 *
 * @param host a name or an address; an IPv6 address has brackets
 */
public record ServerUrl(boolean tls, String host, int port, LoginCredentials login) {
  private static final int DEFAULT_PORT = 4222;

  /** Parses a URL. Errors give its position and never its text, any of which may be a secret. */
  static ServerUrl parse(String url, int position) {
    try {
      URI uri = new URI(url.contains("://") ? url.strip() : "nats://" + url.strip());
      String scheme = String.valueOf(uri.getScheme()).toLowerCase(Locale.ROOT);
      int port = uri.getPort() < 0 ? DEFAULT_PORT : uri.getPort();
      if (scheme.matches("nats|tls")
          && uri.getHost() != null
          && port >= 1
          && port <= 65_535
          && uri.getRawPath().matches("/?")
          && uri.getRawQuery() == null
          && uri.getRawFragment() == null) {
        String info = uri.getRawUserInfo();
        return new ServerUrl(
            scheme.equals("tls"),
            uri.getHost(),
            port,
            info == null ? LoginCredentials.NONE : login(info));
      }
    } catch (URISyntaxException | IllegalArgumentException _) {
      // Discard the exception: its message quotes the URL, which may hold a secret.
    }
    throw new IllegalArgumentException(
        "NATS server URL number "
            + position
            + " is malformed; use nats://HOST[:PORT] or tls://HOST[:PORT], and percent-encode"
            + " special characters in a password or token before the host");
  }

  private static LoginCredentials login(String userInfo) {
    String[] parts = userInfo.split(":", 2);
    return parts.length == 1
        ? LoginCredentials.ofToken(decoded(parts[0]))
        : LoginCredentials.ofUser(decoded(parts[0]), decoded(parts[1]));
  }

  private static String decoded(String text) {
    return URLDecoder.decode(text.replace("+", "%2B"), StandardCharsets.UTF_8);
  }

  ServerUrl with(LoginCredentials other) {
    return new ServerUrl(tls, host, port, other);
  }

  @Override
  public String toString() {
    return (tls ? "tls://" : "nats://") + host + ":" + port;
  }
}
