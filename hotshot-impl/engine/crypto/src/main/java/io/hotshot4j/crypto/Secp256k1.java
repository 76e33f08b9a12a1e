package io.hotshot4j.crypto;

import io.hotshot4j.api.crypto.CryptoSuite;
import io.hotshot4j.api.crypto.QuorumScheme;
import io.hotshot4j.api.crypto.SignatureList;
import io.hotshot4j.api.crypto.Signer;
import io.hotshot4j.api.crypto.Verifier;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.PublicKey;
import org.bouncycastle.math.ec.ECPoint;
import org.bouncycastle.util.Arrays;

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
    return new KeySigner(key.publicKey(), key.isFromThisJvm(), key::sign);
  }

  /**
   * Converts a public key to the 33 bytes that this suite uses. It may be compressed already, or
   * have 64 bytes as Ethereum clients print it, or 65 with the prefix {@code 04}. For hex digits,
   * pass {@link Bytes#ofHex}.
   *
   * @throws IllegalArgumentException if it has another length, or is not a point on the curve
   */
  public static PublicKey publicKey(Bytes encoded) {
    int length = encoded.length();
    if (length != 33 && length != 64 && length != 65) {
      // The message omits the bytes, in case they are a private key.
      throw new IllegalArgumentException(
          "a secp256k1 public key must have 33, 64 or 65 bytes, not "
              + length
              + (length == 20 ? "; an address cannot be converted to its key" : ""));
    }
    byte[] bytes = encoded.toByteArray();
    try {
      ECPoint point =
          Secp256k1Key.CURVE
              .getCurve()
              .decodePoint(length == 64 ? Arrays.prepend(bytes, (byte) 4) : bytes);
      return new PublicKey(Bytes.wrap(point.getEncoded(true)));
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(
          "the public key is not a point on the curve secp256k1; copy it again", e);
    }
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
