package io.hotshot4j.transport.nats.internal;

import io.hotshot4j.support.internal.text.SettingName;
import io.hotshot4j.support.internal.transport.LocalAddresses;
import java.util.List;
import java.util.stream.IntStream;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * How to reach a cluster and log in.
 *
 * @param context the TLS context, or null for the JVM's default
 * @param allowsPlainText whether a password or token may go to another machine without TLS
 */
public record ClusterAccessSettings(
    List<ServerUrl> servers, @Nullable SSLContext context, boolean allowsPlainText) {
  private static final SettingName ALLOW_PLAINTEXT =
      new SettingName("NATS_ALLOW_PLAINTEXT", "NatsOptions.withPlainTextLogin");

  /** Parses the URLs. One without a login takes the first login among the others. */
  public static ClusterAccessSettings of(List<String> urls) {
    if (urls.isEmpty()) {
      throw new IllegalArgumentException(
          "at least one NATS server URL is needed, such as nats://localhost:4222");
    }
    List<ServerUrl> servers =
        IntStream.range(0, urls.size()).mapToObj(i -> ServerUrl.parse(urls.get(i), i + 1)).toList();
    LoginCredentials shared =
        servers.stream()
            .map(ServerUrl::login)
            .filter(LoginCredentials::isGiven)
            .findFirst()
            .orElse(LoginCredentials.NONE);
    return new ClusterAccessSettings(
        servers.stream().map(each -> each.login().isGiven() ? each : each.with(shared)).toList(),
        null,
        false);
  }

  /** Returns a copy with this login for every server. */
  public ClusterAccessSettings with(LoginCredentials login) {
    return new ClusterAccessSettings(
        servers.stream().map(server -> server.with(login)).toList(), context, allowsPlainText);
  }

  /** Returns a copy that requires TLS. */
  public ClusterAccessSettings with(SSLContext other) {
    return new ClusterAccessSettings(servers, other, allowsPlainText);
  }

  /**
   * Returns these settings, unless they would expose a password or token.
   *
   * @throws IllegalArgumentException if one would go to another machine without TLS or consent
   */
  public ClusterAccessSettings requireSafeLogin() {
    for (ServerUrl server : servers) {
      if (server.login().sendsSecret()
          && !(requiresTls() || allowsPlainText || LocalAddresses.isLoopback(server.host()))) {
        throw new IllegalArgumentException(
            "the NATS password or token would travel unencrypted to %s: use tls:// or, on a network that you trust, %s"
                .formatted(server, ALLOW_PLAINTEXT));
      }
    }
    return this;
  }

  boolean requiresTls() {
    return context != null || servers.stream().anyMatch(ServerUrl::tls);
  }
}
