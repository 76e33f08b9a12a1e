package io.hotshot4j.crypto;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.Sha256;
import io.hotshot4j.api.types.Signature;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Optional;
import org.bouncycastle.asn1.ASN1Encoding;
import org.bouncycastle.asn1.DERBitString;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.sec.ECPrivateKey;
import org.bouncycastle.crypto.digests.SHA256Digest;
import org.bouncycastle.crypto.ec.CustomNamedCurves;
import org.bouncycastle.crypto.params.ECDomainParameters;
import org.bouncycastle.crypto.params.ECPrivateKeyParameters;
import org.bouncycastle.crypto.signers.ECDSASigner;
import org.bouncycastle.crypto.signers.HMacDSAKCalculator;
import org.bouncycastle.crypto.signers.PlainDSAEncoding;
import org.bouncycastle.math.ec.ECPoint;
import org.bouncycastle.math.ec.FixedPointCombMultiplier;
import org.bouncycastle.util.BigIntegers;

/**
 * A key pair of the {@link Secp256k1} suite. The private key can be exported only to a key file and
 * is never printed.
 */
public final class Secp256k1Key {
  static final int BYTES = 32;
  static final ECDomainParameters CURVE =
      new ECDomainParameters(CustomNamedCurves.getByName("secp256k1"));

  private final ECPrivateKeyParameters secret;
  private final ECPoint point;
  private final boolean isFromThisJvm;

  Secp256k1Key(BigInteger scalar) {
    this(scalar, false);
  }

  private Secp256k1Key(BigInteger scalar, boolean isFromThisJvm) {
    this.isFromThisJvm = isFromThisJvm;
    if (scalar.signum() <= 0 || scalar.compareTo(CURVE.getN()) >= 0) {
      throw new IllegalArgumentException(
          "a secp256k1 private key must be above 0 and below the order of the curve");
    }
    secret = new ECPrivateKeyParameters(scalar, CURVE);
    point = new FixedPointCombMultiplier().multiply(CURVE.getG(), scalar).normalize();
  }

  /** Generates a key pair with the platform's secure random number generator. */
  public static Secp256k1Key generate() {
    return new Secp256k1Key(
        BigIntegers.createRandomInRange(
            BigInteger.ONE, CURVE.getN().subtract(BigInteger.ONE), new SecureRandom()),
        true);
  }

  boolean isFromThisJvm() {
    return isFromThisJvm;
  }

  /**
   * Imports a private key of 32 big-endian bytes, as Ethereum clients store it. The caller should
   * wipe them.
   *
   * @throws IllegalArgumentException if they are not a private key
   */
  public static Secp256k1Key of(byte[] secret) {
    if (secret.length != BYTES) {
      throw new IllegalArgumentException(
          "a secp256k1 private key must have 32 bytes, not " + secret.length);
    }
    return new Secp256k1Key(new BigInteger(1, secret));
  }

  /**
   * Like {@link KeyFiles#read}, for a key on the named curve secp256k1. The file holds 64 hex
   * digits with {@code 0x} (Besu) or without (geth's node key), or PEM as OpenSSL writes it: SEC1
   * or PKCS#8. Only PKCS#8 may be encrypted.
   */
  public static Secp256k1Key read(Path file, Optional<char[]> password) throws KeyFileException {
    return KeyFiles.read(file, password, Secp256k1Formats::toPkcs8, Secp256k1Key::decode);
  }

  /** Like {@link KeyFiles#write}, for this key. */
  public void write(Path file, Optional<char[]> password) throws KeyFileException {
    KeyFiles.writeDer(file, this::encode, password);
  }

  /** Returns the 33-byte public key. */
  public PublicKey publicKey() {
    return new PublicKey(Bytes.wrap(point.getEncoded(true)));
  }

  Signature sign(Bytes message) {
    ECDSASigner signer = new ECDSASigner(new HMacDSAKCalculator(new SHA256Digest()));
    signer.init(true, secret);
    BigInteger[] parts = signer.generateSignature(Sha256.hash(message).toByteArray());
    BigInteger low = parts[1].min(CURVE.getN().subtract(parts[1]));
    return new Signature(Bytes.wrap(PlainDSAEncoding.INSTANCE.encode(CURVE.getN(), parts[0], low)));
  }

  byte[] encode() {
    try {
      var key =
          new ECPrivateKey(
              Byte.SIZE * BYTES, secret.getD(), new DERBitString(point.getEncoded(false)), null);
      return new PrivateKeyInfo(Pkcs8.SECP256K1, key).getEncoded(ASN1Encoding.DER);
    } catch (IOException e) {
      throw new IllegalStateException("cannot encode the private key", e);
    }
  }

  static Secp256k1Key decode(byte[] der) throws Pkcs8Exception {
    PrivateKeyInfo info = Pkcs8.parse(der);
    if (!info.getPrivateKeyAlgorithm().equals(Pkcs8.SECP256K1)) {
      throw new Pkcs8Exception(
          "its key is of another scheme, or does not name its curve; only the named curve secp256k1"
              + " is allowed");
    }
    try {
      ECPrivateKey stored = ECPrivateKey.getInstance(info.parsePrivateKey());
      Secp256k1Key key = new Secp256k1Key(stored.getKey());
      if (stored.getPublicKey() != null
          && !key.point.equals(CURVE.getCurve().decodePoint(stored.getPublicKey().getOctets()))) {
        throw new Pkcs8Exception("the public key in it does not belong to the private key");
      }
      return key;
    } catch (IOException | RuntimeException e) {
      // Failure policy: the parser reports malformed input by several unchecked exceptions.
      throw new Pkcs8Exception("the private key in it is damaged", e);
    }
  }

  /** Returns a description that contains only the public key. */
  @Override
  public String toString() {
    return "secp256k1 key pair of " + publicKey();
  }
}
