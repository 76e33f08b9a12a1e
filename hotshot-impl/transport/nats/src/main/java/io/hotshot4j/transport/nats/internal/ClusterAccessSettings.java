package io.hotshot4j.transport.nats.internal;

import java.util.List;
import java.util.stream.IntStream;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * How to reach a cluster and log in.
 *
 * @param context the TLS context, or null for the JVM's default
 */
public record ClusterAccessSettings(List<ServerUrl> servers, @Nullable SSLContext context) {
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
        null);
  }

  /** Returns a copy with this login for every server. */
  public ClusterAccessSettings with(LoginCredentials login) {
    return new ClusterAccessSettings(
        servers.stream().map(server -> server.with(login)).toList(), context);
  }

  /** Returns a copy that requires TLS. */
  public ClusterAccessSettings with(SSLContext other) {
    return new ClusterAccessSettings(servers, other);
  }

  boolean requiresTls() {
    return context != null || servers.stream().anyMatch(ServerUrl::tls);
  }
}
