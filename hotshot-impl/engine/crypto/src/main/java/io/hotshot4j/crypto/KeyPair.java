package io.hotshot4j.crypto;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.Signature;
import org.bouncycastle.crypto.digests.SHA256Digest;
import org.bouncycastle.crypto.macs.HMac;
import org.bouncycastle.crypto.params.KeyParameter;
import org.bouncycastle.math.ec.rfc8032.Ed25519;

/** An Ed25519 key pair. The private key can be exported only to a key file and is never printed. */
public final class KeyPair {
  static final int SEED_LENGTH = Ed25519.SECRET_KEY_SIZE;

  private final byte[] seed;
  private final byte[] encodedPublicKey = new byte[Ed25519.PUBLIC_KEY_SIZE];
  private final PublicKey publicKey;
  private final boolean isFromThisJvm;

  private KeyPair(byte[] seed, boolean isFromThisJvm) {
    this.seed = seed;
    this.isFromThisJvm = isFromThisJvm;
    Ed25519.generatePublicKey(seed, 0, encodedPublicKey, 0);
    this.publicKey = new PublicKey(Bytes.wrap(encodedPublicKey));
  }

  /** Returns the key pair for an RFC 8032 private key, and copies the array. */
  static KeyPair ofSeed(byte[] seed) {
    if (seed.length != SEED_LENGTH) {
      throw new IllegalArgumentException(
          "an Ed25519 private key must have " + SEED_LENGTH + " bytes, not " + seed.length);
    }
    return new KeyPair(seed.clone(), false);
  }

  /** Like {@link #ofSeed}, for a private key that was not stored anywhere. */
  static KeyPair ofNewSeed(byte[] seed) {
    return new KeyPair(seed.clone(), true);
  }

  boolean isFromThisJvm() {
    return isFromThisJvm;
  }

  /** Returns the 32-byte public key. */
  public PublicKey publicKey() {
    return publicKey;
  }

  Signature sign(Bytes message) {
    byte[] bytes = message.toByteArray();
    byte[] signature = new byte[Ed25519.SIGNATURE_SIZE];
    Ed25519.sign(seed, 0, encodedPublicKey, 0, bytes, 0, bytes.length, signature, 0);
    return new Signature(Bytes.wrap(signature));
  }

  /**
   * Derives a 32-byte secret from the private key, for example a key for another scheme that then
   * needs no file of its own. The result is deterministic and differs for each purpose. It reveals
   * nothing about the private key or about the secrets for other purposes.
   */
  public byte[] deriveSecret(String purpose) {
    Bytes message =
        CanonicalWriter.tagged("hotshot4j/derived-secret", 32).raw(Bytes.ofUtf8(purpose)).toBytes();
    HMac mac = new HMac(new SHA256Digest());
    mac.init(new KeyParameter(seed));
    mac.update(message.toByteArray(), 0, message.length());
    byte[] secret = new byte[mac.getMacSize()];
    mac.doFinal(secret, 0);
    return secret;
  }

  /** Returns a copy of the private key for a key file. The caller wipes it. */
  byte[] copyOfSeed() {
    return seed.clone();
  }

  /** Returns a description that contains only the public key. */
  @Override
  public String toString() {
    return "key pair of " + publicKey;
  }
}
