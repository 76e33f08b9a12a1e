package io.hotshot4j.transport.nats.internal;

import io.hotshot4j.api.crypto.Signer;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Signature;
import io.hotshot4j.api.types.SigningDomain;
import java.security.SecureRandom;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.bouncycastle.math.ec.rfc7748.X25519;
import org.bouncycastle.math.ec.rfc8032.Ed25519;

/**
 * The secret session keys of this process, and its certificate. The curves are BouncyCastle's,
 * because it signs and derives shared keys faster than JDK 25.
 */
final class LocalSessionKeys {
  private final byte[] exchangeSecret;
  private final byte[] broadcastSecret;
  private final SessionCertificate certificate;
  private final SessionId session;

  private LocalSessionKeys(
      byte[] exchangeSecret, byte[] broadcastSecret, SessionCertificate certificate) {
    this.exchangeSecret = exchangeSecret;
    this.broadcastSecret = broadcastSecret;
    this.certificate = certificate;
    this.session = certificate.session();
  }

  /** Makes new session keys and asks the node's signer to sign them. */
  static CompletionStage<LocalSessionKeys> create(Signer signer, SigningDomain domain) {
    SecureRandom random = new SecureRandom();
    byte[] exchangeSecret = new byte[SessionCertificate.KEY_LENGTH];
    byte[] exchangeKey = new byte[SessionCertificate.KEY_LENGTH];
    X25519.generatePrivateKey(random, exchangeSecret);
    X25519.generatePublicKey(exchangeSecret, 0, exchangeKey, 0);
    byte[] broadcastSecret = new byte[SessionCertificate.KEY_LENGTH];
    byte[] broadcastKey = new byte[SessionCertificate.KEY_LENGTH];
    Ed25519.generatePrivateKey(random, broadcastSecret);
    Ed25519.generatePublicKey(broadcastSecret, 0, broadcastKey, 0);
    SessionCertificate unsigned =
        new SessionCertificate(
            signer.publicKey(),
            Bytes.wrap(exchangeKey),
            Bytes.wrap(broadcastKey),
            new Signature(Bytes.EMPTY));
    return signer
        .sign(unsigned.statement(domain))
        .thenApply(signature ->
            new LocalSessionKeys(
                exchangeSecret,
                broadcastSecret,
                new SessionCertificate(
                    unsigned.key(), unsigned.exchangeKey(), unsigned.broadcastKey(), signature)));
  }

  SessionCertificate certificate() {
    return certificate;
  }

  SessionId session() {
    return session;
  }

  /**
   * Derives the keys shared with a verified certificate; empty if its exchange key has small order.
   */
  Optional<VerifiedPeer> contact(SessionCertificate other) {
    byte[] shared = new byte[SessionCertificate.KEY_LENGTH];
    byte[] theirs = other.exchangeKey().toByteArray();
    return X25519.calculateAgreement(exchangeSecret, 0, theirs, 0, shared, 0)
        ? Optional.of(new VerifiedPeer(certificate, other, shared))
        : Optional.empty();
  }

  void sign(NatsEnvelope envelope, byte[] digest) {
    byte[] key = certificate.broadcastKey().toByteArray();
    Ed25519.sign(
        broadcastSecret,
        0,
        key,
        0,
        digest,
        0,
        digest.length,
        envelope.message(),
        envelope.signatureAt());
  }
}
