package io.hotshot4j.program.internal.http;

import java.util.Optional;

/**
 * The settings of a node's HTTP API.
 *
 * @param host the address to listen on; empty for all interfaces
 * @param port the port to listen on; 0 for any free one
 * @param trustedProxies the proxies whose forwarding headers are trusted
 * @param pageOrigins the origins whose web pages may read the API
 * @param access the settings for TLS and for the bearer tokens that authorize submissions
 * @param version the program's version
 */
public record ApiSettings(
    Optional<String> host,
    int port,
    TrustedProxies trustedProxies,
    PageOrigins pageOrigins,
    Access access,
    String version) {}
