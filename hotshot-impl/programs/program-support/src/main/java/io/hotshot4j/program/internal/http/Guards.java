package io.hotshot4j.program.internal.http;

import io.hotshot4j.program.internal.ProgramException;
import java.util.Optional;

/**
 * An API's current TLS certificate and submit tokens, as loaded from their files.
 *
 * @param tls absent for plain HTTP
 * @param tokens absent if everybody may submit
 */
public record Guards(Optional<TlsConnector> tls, Optional<SubmitTokens> tokens)
    implements AutoCloseable {
  /**
   * Loads the TLS certificate, its key and the bearer tokens from the files that {@code access}
   * names, and watches those files for changes.
   *
   * @throws ProgramException if one of them cannot be used
   */
  public static Guards open(Access access) {
    Optional<TlsConnector> tls = access.tls().map(TlsConnector::new);
    try {
      return new Guards(tls, access.submitTokens().map(SubmitTokens::new));
    } catch (ProgramException e) {
      tls.ifPresent(TlsConnector::close);
      throw e;
    }
  }

  /**
   * Reloads the certificate and token files now if they have changed, which otherwise happens every
   * few seconds.
   */
  public void look() {
    tls.ifPresent(TlsConnector::look);
    tokens.ifPresent(SubmitTokens::look);
  }

  @Override
  public void close() {
    tls.ifPresent(TlsConnector::close);
    tokens.ifPresent(SubmitTokens::close);
  }
}
