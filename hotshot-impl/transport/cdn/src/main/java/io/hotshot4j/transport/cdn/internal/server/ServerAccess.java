package io.hotshot4j.transport.cdn.internal.server;

import io.hotshot4j.api.types.PublicKey;
import java.net.InetAddress;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Who may connect to a server, and how.
 *
 * @param tls the server's keys, if it offers TLS
 * @param allowsPlainText whether clients beyond loopback may connect without TLS
 * @param observers accepts the keys that the operator admits besides those of the network
 */
public record ServerAccess(
    Optional<ServerTls> tls, boolean allowsPlainText, Predicate<PublicKey> observers) {
  boolean allowsPlainTextFrom(InetAddress client) {
    return allowsPlainText || client.isLoopbackAddress();
  }
}
