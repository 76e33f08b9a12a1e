package io.hotshot4j.crypto;

import io.hotshot4j.api.crypto.CryptoSuite;
import io.hotshot4j.api.crypto.QuorumScheme;
import io.hotshot4j.api.crypto.SignatureList;
import io.hotshot4j.api.crypto.Signer;
import io.hotshot4j.api.crypto.Verifier;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.PublicKey;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.List;

/**
 * The Ed25519 suite. {@code doc/spec/protocol.md#ed25519-validation-rules} defines exactly which
 * signatures it accepts.
 */
public final class Ed25519 {
  private Ed25519() {}

  /** Generates a key pair with the platform's secure random number generator. */
  public static KeyPair generate() {
    byte[] seed = new byte[KeyPair.SEED_LENGTH];
    new SecureRandom().nextBytes(seed);
    KeyPair pair = KeyPair.ofNewSeed(seed);
    Arrays.fill(seed, (byte) 0);
    return pair;
  }

  /** Returns a deterministic key pair, for tests and examples only: anyone can compute it. */
  public static KeyPair insecureKeyPair(int seed) {
    return KeyPair.ofNewSeed(
        CanonicalWriter.tagged("hotshot4j/insecure-key", 4).i32(seed).sha256().toByteArray());
  }

  /** Returns the public keys of these key pairs, in the same order. */
  public static List<PublicKey> publicKeys(List<KeyPair> pairs) {
    return pairs.stream().map(KeyPair::publicKey).toList();
  }

  /** Returns the signer, verifier and quorum scheme for a node with this key. */
  public static CryptoSuite suite(KeyPair pair) {
    DecodedPublicKeyCache keys = new DecodedPublicKeyCache();
    return new CryptoSuite(signer(pair), new Ed25519Verifier(keys), quorumScheme(keys));
  }

  /** Returns a signer that signs synchronously on the calling thread. */
  public static Signer signer(KeyPair pair) {
    return new KeySigner(pair.publicKey(), pair.isFromThisJvm(), pair::sign);
  }

  /** Returns a new verifier. Reuse it, since it caches decoded keys and recent signatures. */
  public static Verifier verifier() {
    return new Ed25519Verifier(new DecodedPublicKeyCache());
  }

  /** Returns a scheme whose proofs are the 64-byte signatures in ascending member order. */
  public static QuorumScheme quorumScheme() {
    return quorumScheme(new DecodedPublicKeyCache());
  }

  private static QuorumScheme quorumScheme(DecodedPublicKeyCache keys) {
    return new SignatureList(Ed25519Verifier.SIGNATURE_LENGTH, new Ed25519Verifier(keys));
  }
}
