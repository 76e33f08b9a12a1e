package io.hotshot4j.program.internal.http;

import java.nio.file.Path;
import java.util.Optional;

/**
 * An API's settings for TLS and for authorizing submissions.
 *
 * @param tls absent for plain HTTP
 * @param submitTokens file with names and tokens of those who may submit; absent for everybody
 */
public record Access(Optional<Tls> tls, Optional<Path> submitTokens) {
  /** The settings for plain HTTP, with no token required to submit transactions. */
  public static final Access OPEN = new Access(Optional.empty(), Optional.empty());

  /**
   * The server's certificate chain and private key, as PEM files.
   *
   * @param certificate the server's certificate, followed by those of its issuers
   * @param key the private key of the server's certificate
   */
  public record Tls(Path certificate, Path key) {}
}
