package io.hotshot4j.transport.tcp.internal.relay;

import io.hotshot4j.api.types.Bytes;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.spec.ECGenParameterSpec;
import java.security.spec.X509EncodedKeySpec;
import java.util.Optional;
import javax.crypto.KeyAgreement;

/** The key with which one process agrees on secrets with other members. Any thread. */
public final class DiffieHellmanKey {
  private final KeyPair pair;

  private DiffieHellmanKey(KeyPair pair) {
    this.pair = pair;
  }

  /** Generates a key on P-256, the curve that the mesh's TLS needs anyway. */
  public static DiffieHellmanKey generate() throws GeneralSecurityException {
    KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
    generator.initialize(new ECGenParameterSpec("secp256r1"));
    return new DiffieHellmanKey(generator.generateKeyPair());
  }

  /** Returns the public key as an X.509 {@code SubjectPublicKeyInfo}. */
  public Bytes encoded() {
    return Bytes.wrap(pair.getPublic().getEncoded());
  }

  /** Returns the shared secret, or nothing if the other key is not a point of the curve. */
  Optional<Bytes> agree(Bytes other) {
    try {
      X509EncodedKeySpec encoded = new X509EncodedKeySpec(other.toByteArray());
      KeyAgreement agreement = KeyAgreement.getInstance("ECDH");
      agreement.init(pair.getPrivate());
      agreement.doPhase(KeyFactory.getInstance("EC").generatePublic(encoded), true);
      return Optional.of(Bytes.wrap(agreement.generateSecret()));
    } catch (GeneralSecurityException | RuntimeException _) {
      // Treat unchecked exceptions as an invalid key too: some security providers reject keys that
      // way. Uncaught, one would close the connection to the member that merely relayed the key.
      return Optional.empty();
    }
  }
}
