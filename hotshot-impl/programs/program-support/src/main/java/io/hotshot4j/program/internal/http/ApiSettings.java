package io.hotshot4j.program.internal.http;

/**
 * The settings of a node's HTTP API.
 *
 * @param host the address to listen on
 * @param port the port to listen on; 0 for any free one
 * @param trustedProxies the proxies whose forwarding headers are trusted
 * @param pageOrigins the origins whose web pages may read the API
 * @param access the settings for TLS and for the bearer tokens that authorize submissions
 * @param version the program's version
 */
public record ApiSettings(
    String host,
    int port,
    TrustedProxies trustedProxies,
    PageOrigins pageOrigins,
    Access access,
    String version) {
  /** The address that every HTTP server listens on by default. */
  public static final String LOOPBACK = "127.0.0.1";
}
