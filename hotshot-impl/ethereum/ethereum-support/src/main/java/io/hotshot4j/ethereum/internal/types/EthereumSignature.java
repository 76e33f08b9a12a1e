package io.hotshot4j.ethereum.internal.types;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalReader;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Hash;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.bouncycastle.math.ec.ECAlgorithms;
import org.bouncycastle.math.ec.ECPoint;

/**
 * A recoverable secp256k1 signature. Only the low-{@code s} form is valid, which prevents
 * malleability.
 *
 * @param r from 1 to the curve order, exclusive
 * @param s from 1 to half the curve order
 * @param parity the y parity, 0 or 1, of the point with x coordinate r
 */
public record EthereumSignature(BigInteger r, BigInteger s, int parity) {
  /** The length of the encoding, in bytes. */
  public static final int LENGTH = 65;

  /** Creates a signature; throws {@link IllegalArgumentException} if a value is out of range. */
  public EthereumSignature {
    if (r.signum() <= 0 || r.compareTo(Secp256k1.ORDER) >= 0) {
      throw new IllegalArgumentException("the signature's r is out of range");
    }
    if (s.signum() <= 0 || s.compareTo(Secp256k1.HALF_ORDER) > 0) {
      throw new IllegalArgumentException(
          "the signature's s must be between 1 and half the curve order");
    }
    if (parity != 0 && parity != 1) {
      throw new IllegalArgumentException("the signature's parity is " + parity + ", not 0 or 1");
    }
  }

  /** Returns the form that contracts read: r (32 bytes), s (32 bytes), then 27 or 28. */
  public Bytes encoded() {
    return new CanonicalWriter(LENGTH)
        .hash(Words.word(r))
        .hash(Words.word(s))
        .u8(27 + parity)
        .toBytes();
  }

  /** Decodes the result of {@link #encoded}. */
  public static EthereumSignature decode(Bytes encoded) throws DecodeException {
    if (encoded.length() != LENGTH) {
      throw new DecodeException("a signature must be 65 bytes, not " + encoded.length());
    }
    int last = encoded.get(LENGTH - 1);
    if (last != 27 && last != 28) {
      throw new DecodeException("a signature must end with 27 or 28, not " + (last & 0xff));
    }
    try {
      return new EthereumSignature(
          Words.number(encoded.slice(0, 32)), Words.number(encoded.slice(32, 32)), last - 27);
    } catch (IllegalArgumentException e) {
      throw new DecodeException(String.valueOf(e.getMessage()));
    }
  }

  /** Recovers the address that signed the hash; empty if there is none. */
  public Optional<EthereumAddress> signer(Hash hash) {
    return key(hash).map(Secp256k1::address);
  }

  Optional<ECPoint> key(Hash hash) {
    ECPoint point = Secp256k1.pointAt(r, parity);
    if (point == null) {
      return Optional.empty();
    }
    BigInteger inverse = Secp256k1.inverse(r);
    BigInteger ofHash = Words.number(hash).negate().multiply(inverse).mod(Secp256k1.ORDER);
    BigInteger ofPoint = s.multiply(inverse).mod(Secp256k1.ORDER);
    ECPoint key = ECAlgorithms.sumOfTwoMultiplies(Secp256k1.CURVE.getG(), ofHash, point, ofPoint);
    return key.isInfinity() ? Optional.empty() : Optional.of(Secp256k1.affine(key));
  }

  /** Writes a count and the signatures. */
  public static CanonicalWriter writeAll(
      CanonicalWriter writer, List<EthereumSignature> signatures) {
    writer.i32(signatures.size());
    signatures.forEach(signature -> writer.raw(signature.encoded()));
    return writer;
  }

  /** Reads a list that {@link #writeAll} wrote, of at most {@link Committee#MAX_MEMBERS} items. */
  public static List<EthereumSignature> readAll(CanonicalReader reader) throws DecodeException {
    List<EthereumSignature> signatures = new ArrayList<>();
    for (int left = reader.count(Committee.MAX_MEMBERS, "number of signatures"); left > 0; left--) {
      signatures.add(decode(reader.raw(LENGTH)));
    }
    return signatures;
  }
}
