package io.hotshot4j.crypto;

import io.hotshot4j.api.crypto.CryptoSuite;
import io.hotshot4j.api.crypto.QuorumScheme;
import io.hotshot4j.api.crypto.SignatureList;
import io.hotshot4j.api.crypto.Signer;
import io.hotshot4j.api.crypto.Verifier;

/**
 * The secp256k1 suite: ECDSA over the SHA-256 hash of a statement, with the nonces of RFC 6979. A
 * public key is a compressed point of 33 bytes. A signature is r and s in 32 bytes each, and s must
 * be in the lower half of its range, so that nobody else can alter it.
 */
public final class Secp256k1 {
  private Secp256k1() {}

  /** Returns the signer, verifier and quorum scheme for a node with this key. */
  public static CryptoSuite suite(Secp256k1Key key) {
    return new CryptoSuite(signer(key), verifier(), quorumScheme());
  }

  /** Returns a signer that signs synchronously on the calling thread. */
  public static Signer signer(Secp256k1Key key) {
    return new KeySigner(key.publicKey(), key::sign);
  }

  /** Returns a new verifier. Reuse it, since it caches decoded keys. */
  public static Verifier verifier() {
    return new Secp256k1Verifier();
  }

  /** Returns a scheme whose proofs are the 64-byte signatures in ascending member order. */
  public static QuorumScheme quorumScheme() {
    return new SignatureList(2 * Secp256k1Key.BYTES, new Secp256k1Verifier());
  }
}
