package io.hotshot4j.ethereum.internal.types;

import io.hotshot4j.api.types.Bytes;
import java.math.BigInteger;
import org.bouncycastle.asn1.x9.X9ECParameters;
import org.bouncycastle.crypto.ec.CustomNamedCurves;
import org.bouncycastle.math.ec.ECPoint;
import org.bouncycastle.util.BigIntegers;
import org.jspecify.annotations.Nullable;

/** The curve of Ethereum's signatures. */
final class Secp256k1 {
  static final X9ECParameters CURVE = CustomNamedCurves.getByName("secp256k1");
  static final BigInteger ORDER = CURVE.getN();
  static final BigInteger HALF_ORDER = ORDER.shiftRight(1);

  private Secp256k1() {}

  /** The point with an x coordinate and a parity of y; null if the curve has none. */
  static @Nullable ECPoint pointAt(BigInteger x, int parity) {
    byte[] compressed = new byte[33];
    compressed[0] = (byte) (2 + parity);
    Words.word(x).write(compressed, 1);
    try {
      return CURVE.getCurve().decodePoint(compressed);
    } catch (IllegalArgumentException _) {
      return null;
    }
  }

  /**
   * Returns the inverse of a scalar modulo the curve order, for 0 &lt; scalar &lt; order. Not
   * constant-time, so only for public values.
   */
  static BigInteger inverse(BigInteger scalar) {
    return BigIntegers.modOddInverseVar(ORDER, scalar);
  }

  /** Normalizes a public point, without the random blinding that protects secret ones. */
  static ECPoint affine(ECPoint point) {
    ECPoint[] one = {point};
    CURVE.getCurve().normalizeAll(one);
    return one[0];
  }

  static EthereumAddress address(ECPoint publicKey) {
    return EthereumAddress.ofPublicKey(Bytes.wrap(publicKey.getEncoded(false), 1, 64));
  }
}
