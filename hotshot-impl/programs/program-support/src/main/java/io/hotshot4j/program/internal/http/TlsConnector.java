package io.hotshot4j.program.internal.http;

import io.hotshot4j.program.internal.ProgramException;
import io.hotshot4j.support.internal.text.FailureText;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import org.eclipse.jetty.http.HttpVersion;
import org.eclipse.jetty.server.Connector;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.HttpConnectionFactory;
import org.eclipse.jetty.server.SecureRequestCustomizer;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.server.SslConnectionFactory;
import org.eclipse.jetty.util.ssl.SslContextFactory;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Serves TLS, and reloads the certificate when its files change, so renewal needs no restart. */
public final class TlsConnector implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(TlsConnector.class);

  /** The key store's password. It is no secret, because the store never leaves this process. */
  private static final String PASSWORD = "in memory";

  private final SslContextFactory.Server tls = new SslContextFactory.Server();
  private final WatchedFiles files;
  private volatile ExpiryWarnings warnings = new ExpiryWarnings(Instant.EPOCH, Instant.EPOCH);

  /**
   * Loads the certificate and its key from their files, and reloads them whenever they change.
   *
   * @throws ProgramException if the files are unreadable or invalid
   */
  TlsConnector(Access.Tls named) {
    tls.setKeyStorePassword(PASSWORD);
    files =
        new WatchedFiles(
            List.of(named.certificate(), named.key()),
            new WatchedFiles.Use() {
              @Override
              public void take(List<String> contents) {
                use(PemPair.read(named, contents.get(0), contents.get(1)));
              }

              @Override
              public List<Path> secrets() {
                return List.of(named.key());
              }

              @Override
              public void afterLook() {
                warnOfExpiry();
              }
            });
  }

  private void use(PemPair pair) {
    X509Certificate own = pair.chain().getFirst();
    var store = pair.toKeyStore(PASSWORD);
    try {
      // Existing connections stay open.
      tls.reload(factory -> factory.setKeyStore(store));
    } catch (Exception e) {
      throw new IllegalArgumentException(
          "cannot use the certificate: " + FailureText.describe(e), e);
    }
    warnings = new ExpiryWarnings(own.getNotBefore().toInstant(), own.getNotAfter().toInstant());
    LOG.info(
        "the HTTP API uses the certificate of {}, valid until {}",
        own.getSubjectX500Principal(),
        expiry());
    warnOfExpiry();
  }

  private void warnOfExpiry() {
    Instant now = Clock.systemUTC().instant();
    if (!warnings.take(now)) {
      return;
    }
    if (now.isBefore(expiry())) {
      LOG.warn("the HTTP API's certificate expires on {}; renew it", expiry());
    } else {
      LOG.warn("the HTTP API's certificate expired on {}; renew it", expiry());
    }
  }

  /** Returns when the certificate in use expires. */
  public Instant expiry() {
    return warnings.expiry();
  }

  /** Creates the server's TLS connector. */
  public Connector listen(Server server, HttpConfiguration http, ApiSettings settings) {
    HttpConfiguration secure = new HttpConfiguration(http);
    // No SNI host check: clients verify the name, and a health check may connect by address.
    secure.addCustomizer(new SecureRequestCustomizer(false));
    ServerConnector connector =
        new ServerConnector(
            server,
            new TlsOrRefusal(new SslConnectionFactory(tls, HttpVersion.HTTP_1_1.asString())),
            new HttpConnectionFactory(secure));
    connector.setHost(settings.host());
    connector.setPort(settings.port());
    return connector;
  }

  /** Reloads the certificate now if its files have changed. */
  public void look() {
    files.look();
  }

  @Override
  public void close() {
    files.close();
  }
}
