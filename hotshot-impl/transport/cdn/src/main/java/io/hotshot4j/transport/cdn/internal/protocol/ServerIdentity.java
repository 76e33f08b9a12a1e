package io.hotshot4j.transport.cdn.internal.protocol;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalReader;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.Signature;
import io.hotshot4j.api.types.SigningDomain;
import io.hotshot4j.api.types.Statement;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.spec.X509EncodedKeySpec;
import java.util.HexFormat;

/**
 * The server's first frame on a TLS connection: its key, and that key's signature on its TLS key.
 * The key is an Ed25519 key whatever the members use, so a client needs only the URL to verify it.
 */
public record ServerIdentity(PublicKey key, Signature signature) {
  /** The length of a server's key, in bytes. */
  public static final int KEY_BYTES = 32;

  private static final String TAG = "hotshot4j/cdn/tls-key";
  private static final String ALGORITHM = "Ed25519";

  /** The bytes that precede an Ed25519 key in its X.509 encoding (RFC 8410), in hex. */
  private static final String X509_PREFIX = "302a300506032b6570032100";

  /** Returns what a server signs for a TLS key. It names no network, which may not exist yet. */
  public static Statement statement(Hash tlsKey) {
    Hash subject = CanonicalWriter.tagged(TAG, Hash.LENGTH).hash(tlsKey).sha256();
    return Statement.transportBinding(SigningDomain.ofTransport(0), subject);
  }

  /** Returns whether the signature is the key's, for this TLS key. */
  public boolean hasSigned(Hash tlsKey) {
    if (key.encoded().length() != KEY_BYTES) {
      return false;
    }
    try {
      var encoded = new X509EncodedKeySpec(HexFormat.of().parseHex(X509_PREFIX + key));
      var verifier = java.security.Signature.getInstance(ALGORITHM);
      verifier.initVerify(KeyFactory.getInstance(ALGORITHM).generatePublic(encoded));
      verifier.update(statement(tlsKey).encoded().toByteArray());
      return verifier.verify(signature.encoded().toByteArray());
    } catch (GeneralSecurityException _) {
      return false; // The JDK throws for a malformed key or signature.
    }
  }

  public Bytes encoded() {
    return new CanonicalWriter(128).bytes(key.encoded()).bytes(signature.encoded()).toBytes();
  }

  public static ServerIdentity decode(Bytes body) throws DecodeException {
    CanonicalReader reader = new CanonicalReader(body);
    ServerIdentity identity =
        new ServerIdentity(
            ControlMessages.keyFrom(reader),
            new Signature(reader.bytes(Signature.MAX_LENGTH, "length of a signature")));
    reader.end();
    return identity;
  }
}
