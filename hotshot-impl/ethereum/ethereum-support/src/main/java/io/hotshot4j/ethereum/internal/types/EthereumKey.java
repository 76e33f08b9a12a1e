package io.hotshot4j.ethereum.internal.types;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import java.math.BigInteger;
import java.util.function.Function;
import org.bouncycastle.crypto.digests.SHA256Digest;
import org.bouncycastle.crypto.params.ECDomainParameters;
import org.bouncycastle.crypto.params.ECPrivateKeyParameters;
import org.bouncycastle.crypto.signers.ECDSASigner;
import org.bouncycastle.crypto.signers.HMacDSAKCalculator;
import org.bouncycastle.math.ec.ECMultiplier;
import org.bouncycastle.math.ec.ECPoint;
import org.bouncycastle.math.ec.FixedPointCombMultiplier;

/** An Ethereum private key. The secret is never exposed or printed. */
public final class EthereumKey {
  private static final ECDomainParameters DOMAIN = new ECDomainParameters(Secp256k1.CURVE);

  private final BigInteger secret;
  private final EthereumAddress address;

  private EthereumKey(BigInteger secret) {
    if (secret.signum() <= 0 || secret.compareTo(Secp256k1.ORDER) >= 0) {
      throw new IllegalArgumentException("the number is not a valid Ethereum private key");
    }
    this.secret = secret;
    this.address = Secp256k1.address(multiply(secret));
  }

  /**
   * Returns the key with this secret.
   *
   * @throws IllegalArgumentException if the secret is not a valid 32-byte key
   */
  public static EthereumKey of(Bytes secret) {
    if (secret.length() != 32) {
      throw new IllegalArgumentException(
          "an Ethereum private key must be 32 bytes, not " + secret.length());
    }
    return new EthereumKey(Words.number(secret));
  }

  /** Derives a member's Ethereum key from its consensus key, so that it needs only one key file. */
  public static EthereumKey ofMember(Function<String, byte[]> deriveSecret) {
    // The secret is out of the curve's range for only one in 2^128 keys.
    return of(Bytes.wrap(deriveSecret.apply("ethereum")));
  }

  /** Returns the key's address. */
  public EthereumAddress address() {
    return address;
  }

  /** Signs a hash deterministically. */
  public EthereumSignature sign(Hash hash) {
    PointKeepingSigner signer = new PointKeepingSigner();
    signer.init(true, new ECPrivateKeyParameters(secret, DOMAIN));
    BigInteger[] signature = signer.generateSignature(hash.toByteArray());
    BigInteger r = signature[0];
    BigInteger s = signature[1].min(Secp256k1.ORDER.subtract(signature[1]));
    boolean isNegated = !s.equals(signature[1]);
    return new EthereumSignature(r, s, signer.isOdd == isNegated ? 0 : 1);
  }

  /**
   * An ECDSA signer that records the y parity of the nonce's point, because finding the parity by
   * recovery costs more than signing.
   */
  private static final class PointKeepingSigner extends ECDSASigner {
    boolean isOdd;

    PointKeepingSigner() {
      super(new HMacDSAKCalculator(new SHA256Digest()));
    }

    @Override
    protected ECMultiplier createBasePointMultiplier() {
      return (_, nonce) -> {
        ECPoint point = multiply(nonce);
        isOdd = point.getAffineYCoord().testBitZero();
        return point;
      };
    }
  }

  /** Returns the curve's generator multiplied by a scalar. */
  static ECPoint multiply(BigInteger number) {
    return new FixedPointCombMultiplier().multiply(Secp256k1.CURVE.getG(), number).normalize();
  }

  /** Returns a description that contains only the address. */
  @Override
  public String toString() {
    return "key of " + address;
  }
}
