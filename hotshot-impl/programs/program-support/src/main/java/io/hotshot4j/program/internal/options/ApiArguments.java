package io.hotshot4j.program.internal.options;

import io.hotshot4j.program.internal.cli.AccessArguments;
import io.hotshot4j.program.internal.cli.Converters;
import io.hotshot4j.program.internal.cli.Version;
import io.hotshot4j.program.internal.http.ApiSettings;
import io.hotshot4j.program.internal.http.PageOrigins;
import io.hotshot4j.program.internal.http.TrustedProxies;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options that say who may use a node's HTTP API, and how. */
public final class ApiArguments {
  @Option(
      names = "--trusted-proxies",
      paramLabel = "ADDRESSES",
      converter = Converters.Proxies.class,
      description =
          "Reverse proxies whose Forwarded and X-Forwarded-For headers are trusted, so that"
              + " per-client limits apply to the real clients: addresses and ranges such as"
              + " 127.0.0.1,10.0.0.0/8. With one, an API on loopback answers for any host name."
              + " [default: none]")
  private TrustedProxies trustedProxies = TrustedProxies.NONE;

  @Option(
      names = "--page-origins",
      paramLabel = "ORIGINS",
      converter = Converters.Origins.class,
      description =
          "Origins whose web pages may read the HTTP API from a browser (CORS), such as"
              + " https://explorer.example,http://localhost:3000, or '*' for all. These pages"
              + " cannot submit transactions. [default: only the node's own origin]")
  private PageOrigins pageOrigins = PageOrigins.OWN;

  @Mixin private AccessArguments access = new AccessArguments();

  /** Returns the settings of an HTTP API that uses these options and listens on a host and port. */
  public ApiSettings at(String host, int port) {
    return new ApiSettings(
        host, port, trustedProxies, pageOrigins, access.get(), Version.current());
  }
}
