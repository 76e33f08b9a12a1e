package io.hotshot4j.transport.netty.internal.tls;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Sha256;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.util.Arrays;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509ExtendedKeyManager;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;

/**
 * The TLS key of one process. TLS proves only that the peer holds the key in its certificate; the
 * peer's first frame proves whom that key belongs to. Thread-safe.
 */
public final class TlsContext {
  private final SSLContext context;
  private final Hash fingerprint;

  private TlsContext(SSLContext context, Hash fingerprint) {
    this.context = context;
    this.fingerprint = fingerprint;
  }

  /** Generates a new key. */
  public static TlsContext generate() throws GeneralSecurityException {
    KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
    generator.initialize(new ECGenParameterSpec("secp256r1"));
    KeyPair key = generator.generateKeyPair();
    X509Certificate certificate = SelfSignedCertificate.of(key);
    SSLContext context = SSLContext.getInstance("TLSv1.3");
    context.init(
        new KeyManager[] {new OneKey(key.getPrivate(), certificate)},
        new TrustManager[] {new AnyCertificate()},
        null);
    // Sessions are never resumed, and outsiders must not fill the caches. 0 would mean no limit.
    context.getServerSessionContext().setSessionCacheSize(1);
    context.getClientSessionContext().setSessionCacheSize(1);
    return new TlsContext(context, fingerprint(certificate));
  }

  /** Returns the hash of this process's public key. */
  public Hash fingerprint() {
    return fingerprint;
  }

  static Hash fingerprint(Certificate certificate) {
    return Sha256.hash(Bytes.wrap(certificate.getPublicKey().getEncoded()));
  }

  /** Returns the JDK's context, for clients that do not use Netty. */
  public SSLContext sslContext() {
    return context;
  }

  SSLEngine engine(boolean isClient) {
    SSLEngine engine = context.createSSLEngine();
    engine.setUseClientMode(isClient);
    engine.setNeedClientAuth(true);
    engine.setEnabledProtocols(new String[] {"TLSv1.3"});
    // The second suite is one of TLS 1.2, so it is never used. Conscrypt asks the key manager only
    // for the key types of such suites, and would otherwise have no certificate to present.
    engine.setEnabledCipherSuites(
        new String[] {"TLS_AES_128_GCM_SHA256", "TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256"});
    return engine;
  }

  private static final class OneKey extends X509ExtendedKeyManager {
    private static final String ALIAS = "node";

    private final PrivateKey key;
    private final X509Certificate certificate;

    OneKey(PrivateKey key, X509Certificate certificate) {
      this.key = key;
      this.certificate = certificate;
    }

    private @Nullable String aliasFor(String... types) {
      return Arrays.asList(types).contains(key.getAlgorithm()) ? ALIAS : null;
    }

    @Override
    public @Nullable String chooseEngineClientAlias(
        String[] types, Principal[] by, SSLEngine engine) {
      return aliasFor(types);
    }

    @Override
    public @Nullable String chooseEngineServerAlias(String type, Principal[] by, SSLEngine engine) {
      return aliasFor(type);
    }

    @Override
    public @Nullable String chooseClientAlias(String[] types, Principal[] by, Socket socket) {
      return aliasFor(types);
    }

    @Override
    public @Nullable String chooseServerAlias(String type, Principal[] by, Socket socket) {
      return aliasFor(type);
    }

    @Override
    public String[] getClientAliases(String type, Principal[] by) {
      return new String[] {ALIAS};
    }

    @Override
    public String[] getServerAliases(String type, Principal[] by) {
      return new String[] {ALIAS};
    }

    @Override
    public X509Certificate[] getCertificateChain(String alias) {
      return new X509Certificate[] {certificate};
    }

    @Override
    public PrivateKey getPrivateKey(String alias) {
      return key;
    }
  }

  /**
   * Accepts every certificate. Instead of a certificate authority, the peer's node key signs the
   * certificate's fingerprint.
   */
  private static final class AnyCertificate extends X509ExtendedTrustManager {
    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine) {}

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine) {}

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket) {}

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket) {}

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type) {}

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type) {}

    @Override
    public X509Certificate[] getAcceptedIssuers() {
      return new X509Certificate[0];
    }
  }
}
